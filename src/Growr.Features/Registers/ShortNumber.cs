using Growr.Features.Accounts;

namespace Growr.Features.Registers;

/// <summary>
/// The number by which people know a loan, a member or a movement of money, such as 3FA8-5F64. It is the beginning of
/// the key, so nothing stores it, and no restore gives it to something else. <see cref="SearchText"/> finds it.
/// </summary>
/// <remarks>LIMIT: one in about 20 organizations with 20,000 loans has a pair with one number; a search shows both.
/// So money is booked by this number only if it fits nothing else.</remarks>
internal static class ShortNumber
{
    // A counter would be shorter and ordered. But after a restore it would repeat numbers that are on printed receipts,
    // and a cluster would have to agree on it.

    public static string Of(string key) => (key.Length < 8 ? key : $"{key[..4]}-{key[4..8]}").ToUpperInvariant();

    /// <summary>How the keys with a number begin, in capitals; null if the text cannot be such a number.</summary>
    public static string? KeyStartOf(string text) =>
        Reference.Canonical(text) is { Length: 8 } number && number.All(char.IsAsciiHexDigit) ? $"{number}-" : null;

    /// <summary>The number that the organization has given a member, or else this one.</summary>
    public static string Of(User member) => member.Membership?.Number ?? Of(member.Id.Value);
}
