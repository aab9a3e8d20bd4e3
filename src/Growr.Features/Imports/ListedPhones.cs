using System.Text.RegularExpressions;

namespace Growr.Features.Imports;

/// <summary>Reads a cell that can have several phone numbers.</summary>
internal static partial class ListedPhones
{
    /// <returns>In their order; none if the cell has no phone number.</returns>
    public static List<Contact> In(string cell, string? country)
    {
        return PhoneOf(cell) is { } only ? [only] : [.. Between().Split(cell).SelectMany(InPart).Distinct()];

        // Spaces stand inside a number too.
        IEnumerable<Contact> InPart(string part) => PhoneOf(part) is { } phone
            ? [phone]
            : part.Split(' ').Select(PhoneOf).OfType<Contact>();

        Contact? PhoneOf(string text) => Contact.Phone(MemberList.Plain(text.Trim()), country);
    }

    /// <summary>Null unless a cell has more than the number that is kept.</summary>
    public static string? WarningOf(string cell, string? kept, string? country) =>
        kept is not null && In(cell, country) is not [] && Contact.Phone(MemberList.Plain(cell), country) is null
            ? $"{TypedText.Quoted(cell)} has several numbers. Only {kept} is kept."
            : null;

    [GeneratedRegex(@"[/,;&|\r\n]|\s(?:or|and|ou|et|o|y|au|na)\s", RegexOptions.IgnoreCase)]
    private static partial Regex Between();
}
