using Growr.Actors.Investing;

namespace Growr.Features.Rails.Providers.Rootstock;

/// <summary>What the operator has said about Rootstock.</summary>
/// <param name="Rpc">The chain node; null if the rail is off. Its path can hold a key, so it is never shown.</param>
/// <param name="Chain">The ID that the chain node must have.</param>
/// <param name="Tokens">All that count, with different names and contracts.</param>
internal sealed record RootstockSettings(Uri? Rpc, int Chain, IReadOnlyList<DollarToken> Tokens)
{
    public static RootstockSettings Off { get; } = new(null, RootstockAddress.MainChain, []);

    /// <summary>How long one answer may take.</summary>
    public TimeSpan Within { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>How long all organizations share one answer about the newest block.</summary>
    public TimeSpan TipKeptFor { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>Tokens that payers may send by mistake. They count only if an admin assigns them.</summary>
    public IReadOnlyList<DollarToken> OtherTokens { get; init; } =
        Chain == RootstockAddress.MainChain ? DollarToken.OthersOfMainChain : [];

    /// <summary>All tokens whose transfers are read.</summary>
    public List<DollarToken> WatchedTokens() =>
        [.. Tokens.Concat(OtherTokens).DistinctBy(token => token.Contract).DistinctBy(token => token.Name)];

    public override string ToString() => $"chain {Chain}";
}

/// <summary>A token of which one counts as a US dollar. Only its contract, in lower case, identifies it.</summary>
internal sealed record DollarToken(string Name, string Contract, int Digits)
{
    public static IReadOnlyList<DollarToken> OfMainChain { get; } =
    [
        new("USDT0", "0x779ded0c9e1022225f8e0630b35a9b54be713736", 6),
        new("DOC", "0xe700691da7b9851f2f35f8b8182c69c53ccad9db", 18),
        new("USDRIF", "0x3a15461d8ae0f0fb5fa2629e9da7d66a794a6e37", 18),
    ];

    /// <remarks>Source: rsksmart/rsk-contract-metadata, contract-map.json.</remarks>
    public static IReadOnlyList<DollarToken> OthersOfMainChain { get; } =
    [
        new("USDT", "0xaf368c91793cb22739386dfcbbb2f1a9e4bcbebf", 6),
        new("RUSDT", "0xef213441a85df4d7acbdae0cf78004e1e486bb96", 18),
        new("USDCE", "0x74c9f2b00581f1b11aa7ff05aa9f608b7389de67", 6),
        new("RUSDC", "0x1bda44fda023f2af8280a16fd1b01d1a493ba6c4", 18),
        new("USDCB", "0xaa5dc2ea0e056fc962f48ab25547d66d3586ee8a", 18),
        new("RDAI", "0x6b1a73d547f4009a26b8485b63d7015d248ad406", 18),
        new("RDOC", "0x2d919f19d4892381d58edebeca66d5642cef1a1f", 18),
        new("XUSD", "0xb5999795be0ebb5bab23144aa5fd6a02d080299f", 18),
        new("DLLR", "0xc1411567d2670e24d9c4daaa7cda95686e1250aa", 18),
    ];
}
