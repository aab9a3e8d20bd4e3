using NBitcoin;

namespace Growr.Features.Rails.Providers.Bitcoin;

internal enum BitcoinNetwork
{
    Main,
    Test,
    Signet,
    Regtest,
}

internal static class BitcoinNetworks
{
    /// <summary>Signet has the addresses and keys of the test network.</summary>
    public static NBitcoin.Network Rules(this BitcoinNetwork network) => network switch
    {
        BitcoinNetwork.Main => NBitcoin.Network.Main,
        BitcoinNetwork.Regtest => NBitcoin.Network.RegTest,
        _ => NBitcoin.Network.TestNet,
    };

    /// <summary>Null for a script without an address.</summary>
    public static string? AddressOf(this BitcoinNetwork network, Script script) =>
        script.GetDestinationAddress(network.Rules())?.ToString();

    /// <summary>The same for a script in hex.</summary>
    public static string? AddressIn(this BitcoinNetwork network, string hex) =>
        Malformed.AsNull(() => network.AddressOf(Script.FromHex(hex)));

    public static Script ScriptOf(this BitcoinNetwork network, string address) =>
        BitcoinAddress.Create(address, network.Rules()).ScriptPubKey;

    /// <summary>An address as blocks are matched against it; null if it is not one of this network.</summary>
    public static string? Canonical(this BitcoinNetwork network, string typed) => typed.Length > AddressCharsMax
        ? null
        : Malformed.AsNull(() => network.AddressOf(network.ScriptOf(typed.Trim())));

    /// <summary>The same for an address or a bitcoin: link (BIP-21), whose amount is ignored.</summary>
    public static string? TargetIn(this BitcoinNetwork network, string typed)
    {
        const string Scheme = "bitcoin:";
        if (!typed.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase)) return network.Canonical(typed);
        var parts = typed[Scheme.Length..].Split('?', '&');
        // Such a parameter forbids paying the link without understanding it.
        return parts.Any(part => part.StartsWith("req-", StringComparison.OrdinalIgnoreCase))
            ? null
            : network.Canonical(parts[0]);
    }

    private const int AddressCharsMax = 140;
}
