using System.Buffers.Binary;

namespace Growr.Features.Core;

/// <summary>
/// The number by which a member without a phone signs in: G and ten digits, of which the last is a Luhn check digit.
/// </summary>
internal static class CardNumber
{
    // A card number is stored and locked like a phone number, but gets no messages. Its member has an account and a
    // PIN, so applications, signatures and codes need no weaker procedure on paper. No phone proves that the member
    // exists, so only admins make cards, and an admin confirms each payout.

    public const char Letter = 'G';

    /// <param name="random">At least eight bytes that look random.</param>
    public static string Of(ReadOnlySpan<byte> random)
    {
        var digits = $"{BinaryPrimitives.ReadUInt64BigEndian(random) % 1_000_000_000:D9}";
        return $"{Letter}{digits}{CheckDigitOf(digits)}";
    }

    /// <summary>Whether a text is meant as a card number, even if it is mistyped.</summary>
    public static bool IsMeant(string text) =>
        Plain(text) is [Letter, _, ..] typed && typed.Skip(1).All(char.IsAsciiDigit);

    /// <summary>Reads it in either case, and with any spaces or dashes. Null unless the check digit fits.</summary>
    public static string? Read(string text) =>
        IsMeant(text) && Plain(text) is { Length: Length } typed && typed[^1] == CheckDigitOf(typed[1..^1])
            ? typed
            : null;

    /// <summary>In groups, as a card shows it: G 123 456 7897.</summary>
    public static string Spaced(string number) => $"{Letter} {number[1..4]} {number[4..7]} {number[7..]}";

    private static string Plain(string text) => string.Concat(TypedText.WithPlainDigits(TypedText.Visible(text))
        .Where(c => !char.IsWhiteSpace(c) && c != '-')).ToUpperInvariant();

    private static char CheckDigitOf(string digits)
    {
        var sum = digits.Select((digit, at) => (digit - '0') * (at % 2 == 0 ? 2 : 1)).Sum(one => one / 10 + one % 10);
        return (char)('0' + (10 - sum % 10) % 10);
    }

    private const int Length = 11;
}
