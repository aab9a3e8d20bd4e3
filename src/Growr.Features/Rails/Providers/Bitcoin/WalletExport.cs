using System.Text.Json;
using System.Text.RegularExpressions;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>Finds the account in what a wallet exports. A form may have removed the line ends. Pure.</summary>
/// <remarks>Sources: Sparrow, io/Descriptor.java; Coldcard, its page on the generic wallet export.</remarks>
internal static partial class WalletExport
{
    /// <summary>Returns the account as one descriptor, without the other keys that the export may contain.</summary>
    /// <exception cref="RefusedError">VALIDATION of the field.</exception>
    public static string DescriptorIn(string pasted, BitcoinNetwork network, string field)
    {
        var text = pasted.Length > CharsMax ? "" : pasted;
        if (Descriptor.HasPrivateKey(text))
            throw RefusedError.Invalid(field, Descriptor.PrivateKeyFault);
        var accounts = Candidates(text).DefaultIfEmpty(text)
            .Select(one => Descriptor.Read(one, network, out var fault) ?? throw RefusedError.Invalid(field, fault!));
        return accounts.DistinctBy(one => one.Id).ToList() is [var only]
            ? only.WithCheckedPaths(field).TextOf(Descriptor.Receiving)
            : throw RefusedError.Invalid(field, "This text has several accounts. Copy the descriptor of only one.");
    }

    private static IEnumerable<string> Candidates(string text) => OfColdcard(text) is { } descriptor
        ? [descriptor]
        : Listed().Matches(text).Select(one => one.Value).Where(one => !one.Contains("/1/*", StringComparison.Ordinal));

    private static string? OfColdcard(string text)
    {
        try
        {
            var export = JsonElement.Parse(text);
            var account = export.Field("bip84");
            // Older firmware writes no descriptor.
            return account.TextOf("desc") ?? (account.TextOf("deriv") is ['m', .. var path]
                ? $"wpkh([{export.TextOf("xfp")}{path}]{account.TextOf("xpub")}/0/*)"
                : null);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    // Inside sh(…), the same text stands for other addresses.
    [GeneratedRegex(@"(?<!\(\s*)(wpkh\([^()]*\)|wsh\(sortedmulti\([^()]*\)\))(#\w{1,8})?")]
    private static partial Regex Listed();

    private const int CharsMax = 20_000;
}
