using System.Text.RegularExpressions;
using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>
/// Currencies as statements write them: by their codes, and as people call them, such as Ksh and FCFA.
/// </summary>
public static partial class CurrencyNames
{
    /// <summary>The currency that a text names; false when there is none, or several that it can be.</summary>
    /// <param name="name">A code, a sign or an abbreviation.</param>
    /// <param name="usual">Of the organization: its own dollars, shillings and francs are meant.</param>
    /// <param name="currency">The one.</param>
    public static bool TryParse(string name, Currency usual, out Currency currency)
    {
        currency = usual;
        var plain = TypedText.WithPlainDigits(TypedText.Visible(name)).Trim().TrimEnd('.').ToUpperInvariant();
        if (Currency.TryParse(plain, out var byCode))
            return (currency = byCode) is not null;
        if (
            !Names.TryGetValue(
                plain.Replace(" ", "", StringComparison.Ordinal).Replace(".", "", StringComparison.Ordinal),
                out var codes
            )
        )
            return false;
        if (codes.Contains(usual.Code))
            return true;
        return codes.Length == 1 && Currency.TryParse(codes[0], out currency);
    }

    /// <summary>The code and all names of an organization's own currency, in capitals.</summary>
    public static IEnumerable<string> Of(Currency usual) =>
        Names.Keys.Where(name => TryParse(name, usual, out var named) && named == usual).Prepend(usual.Code);

    /// <summary>The currency in a heading such as "Montant (XAF)" or "Amount in KES"; null for none.</summary>
    public static Currency? In(string heading, Currency usual)
    {
        foreach (Match word in Word().Matches(heading))
            if (IsName(word.Value) && TryParse(word.Value, usual, out var currency))
                return currency;
        return null;
    }

    /// <summary>A heading without the currency in it.</summary>
    public static string Without(string heading) =>
        Word().Replace(heading, word => IsName(word.Value) ? " " : word.Value);

    /// <summary>In a heading only capitals and signs count: "All" is no lek, and "Top" no paʻanga.</summary>
    private static bool IsName(string word) =>
        word.Any(char.IsLetter)
            ? (
                word.Length == 3
                && word.All(char.IsAsciiLetterUpper)
                && Currency.TryParse(word, out _)
                && word is not ("ALL" or "TOP" or "CUP" or "MOP" or "COP" or "PEN" or "DOC")
            ) || Spelled().IsMatch(word)
            : Names.ContainsKey(word);

    private static readonly Dictionary<string, string[]> Names = new()
    {
        ["KSH"] = ["KES"],
        ["KSHS"] = ["KES"],
        ["TSH"] = ["TZS"],
        ["TSHS"] = ["TZS"],
        ["USH"] = ["UGX"],
        ["USHS"] = ["UGX"],
        ["SH"] = ["KES", "TZS", "UGX", "SOS"],
        ["SHS"] = ["KES", "TZS", "UGX", "SOS"],
        ["SHILLING"] = ["KES", "TZS", "UGX", "SOS"],
        ["SHILLINGS"] = ["KES", "TZS", "UGX", "SOS"],
        ["CFA"] = ["XOF", "XAF"],
        ["FCFA"] = ["XOF", "XAF"],
        ["FRW"] = ["RWF"],
        ["RF"] = ["RWF"],
        ["FBU"] = ["BIF"],
        ["FC"] = ["CDF"],
        ["GHC"] = ["GHS"],
        ["GH₵"] = ["GHS"],
        ["GH¢"] = ["GHS"],
        ["₵"] = ["GHS"],
        ["₦"] = ["NGN"],
        ["NAIRA"] = ["NGN"],
        ["BIRR"] = ["ETB"],
        ["BR"] = ["ETB"],
        ["ZK"] = ["ZMW"],
        ["MK"] = ["MWK"],
        ["MT"] = ["MZN"],
        ["MTN"] = ["MZN"],
        ["AR"] = ["MGA"],
        ["KZ"] = ["AOA"],
        ["R"] = ["ZAR"],
        ["RS"] = ["INR", "PKR", "NPR", "LKR", "MUR"],
        ["₹"] = ["INR"],
        ["৳"] = ["BDT"],
        ["₱"] = ["PHP"],
        ["RP"] = ["IDR"],
        ["S/"] = ["PEN"],
        ["R$"] = ["BRL"],
        ["BS"] = ["BOB"],
        ["EURO"] = ["EUR"],
        ["EUROS"] = ["EUR"],
        ["€"] = ["EUR"],
        ["£"] = ["GBP", "EGP"],
        ["$"] = ["USD", "MXN", "COP", "ARS", "CLP", "CAD", "AUD", "ZWG", "LRD", "NAD"],
        ["US$"] = ["USD"],
        ["DOLLARS"] = ["USD"],
    };

    [GeneratedRegex(@"[\p{L}]+|\p{Sc}")]
    private static partial Regex Word();

    [GeneratedRegex("^(?:[KTU][Ss][Hh][Ss]?|F?CFA|[Ee]uros?)$")]
    private static partial Regex Spelled();
}
