using System.Text.Json;
using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Features.Core;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>Finds what only a programmer understands: names of the API, codes, UUIDs and JSON.</summary>
internal static partial class Jargon
{
    private static readonly HashSet<string> EnumValues =
    [
        .. from layer in new[] { typeof(Money).Assembly, typeof(Database).Assembly, typeof(UseCase).Assembly }
           from type in layer.GetTypes()
           where type.IsEnum
           from name in Enum.GetNames(type)
           where name.Length > 3 && name is not ("Ussd" or "Iban" or "Jpeg")
           select JsonNamingPolicy.SnakeCaseUpper.ConvertName(name),
        .. typeof(Codes).GetFields().Select(code => $"{code.GetValue(null)}"),
    ];

    public static IEnumerable<string> In(string text) => Shapes().Matches(text).Select(found => found.Value)
        .Concat(Capitals().Matches(text).Select(found => found.Value).Where(EnumValues.Contains)).Distinct();

    // Pages put a no-break space between an amount and its currency, and the API a plain one. The random end of a
    // DID, which tells lenders of one name apart, can look like a field.
    [GeneratedRegex("""
        (?<!…)\b[a-z]{2,}[A-Z]\w* | \b[A-Za-z]+_\w+ | `\w+` | \b[0-9a-f]{8}-[0-9a-f-]{27}(?!@) | [{\[]" | \{\d\}
        | \d\.\d\d\ [A-Z]{3}\b | \bkyc\b | community-membership | financial-data | under\ reasons | \w\("
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Shapes();

    [GeneratedRegex(@"\b[A-Z]{4,}\b")]
    private static partial Regex Capitals();
}
