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

    private const int AddressCharsMax = 140;
}
