namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>The Bitcoin node that the operator has named.</summary>
/// <param name="Rpc">Its JSON-RPC address; null if the rail is off.</param>
/// <param name="Network">The network that it must be on.</param>
/// <param name="Auth">USER:PASSWORD; null if it asks for none.</param>
internal sealed record BitcoinSettings(Uri? Rpc = null, BitcoinNetwork Network = default, string? Auth = null)
{
    /// <summary>How long a request waits for the search for a wallet's coins.</summary>
    public TimeSpan ScanWithin { get; init; } = TimeSpan.FromSeconds(20);

    // The path of a hosted node's address is a secret, too.
    public override string ToString() => $"{Network} at {Rpc?.Host}";
}
