using Growr.Actors.Common;

namespace Growr.Actors.Tenancy;

/// <summary>Where a lender is and how to reach it, as its admin has entered it for everybody to read.</summary>
/// <param name="Town">The town or address of its office, in up to 120 characters.</param>
/// <param name="Phone">The phone number of its office.</param>
/// <param name="Email">The e-mail address of its office, in up to 120 characters.</param>
/// <param name="Purpose">Whom it serves and why, in up to 300 characters.</param>
public sealed record PublicProfile(
    string? Town = null, string? Phone = null, string? Email = null, string? Purpose = null)
{
    public const int ContactLengthMax = 120;
    public const int PurposeLengthMax = 300;

    /// <summary>Town, phone and e-mail address on one line; null without any of them.</summary>
    public string? ContactLine() =>
        string.Join(" · ", new[] { Town, Phone, Email }.OfType<string>()) is [_, ..] line ? line : null;

    /// <summary>Each text on one line, without those that are blank or too long; null if none is left.</summary>
    public PublicProfile? Cleaned()
    {
        var cleaned = new PublicProfile(Line(Town), Line(Phone), Line(Email), Line(Purpose, PurposeLengthMax));
        return cleaned == new PublicProfile() ? null : cleaned;

        static string? Line(string? text, int lengthMax = ContactLengthMax) =>
            TypedText.OneLine(text ?? "") is [_, ..] line && line.Length <= lengthMax ? line : null;
    }
}
