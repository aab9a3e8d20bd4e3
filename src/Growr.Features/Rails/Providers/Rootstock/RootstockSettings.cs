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
}
