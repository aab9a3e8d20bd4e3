using PhoneNumbers;

namespace Growr.Features.Core;

/// <summary>Phone numbers as people type them: with spaces or dashes, with 00 for the plus, or as they are dialled within a country.</summary>
internal static class TypedPhone
{
    /// <summary>The number in E.164 form, such as +254711100003.</summary>
    /// <param name="text">As it was typed.</param>
    /// <param name="country">ISO 3166-1 code of the country whose national numbers are meant; null when it is not known.</param>
    /// <returns>Null for what cannot be a number, or is a national one of an unknown country.</returns>
    public static string? Read(string text, string? country)
    {
        var typed = Plain(text);
        if (typed.StartsWith("00", StringComparison.Ordinal))
            typed = $"+{typed[2..]}";
        // The library reads letters as on a telephone's keys.
        if (typed.Length > LengthMax || typed.Any(char.IsLetter))
            return null;
        try
        {
            // It drops a zero that belongs to national numbers alone, and knows where there is none: Italy keeps its zero.
            var number = Numbers.Parse(typed, country);
            return !number.HasExtension && Numbers.IsPossibleNumber(number)
                ? Numbers.Format(number, PhoneNumberFormat.E164)
                : null;
        }
        catch (NumberParseException)
        {
            return null;
        }
    }

    /// <summary>
    /// Whether its country gives such numbers to mobile phones. Only new numbers must be: people who are stored with
    /// another one still sign in and are found by it.
    /// </summary>
    /// <param name="number">From <see cref="Read"/>.</param>
    public static bool IsMobile(string number) => Numbers.GetNumberType(Numbers.Parse(number, null))
        is PhoneNumberType.MOBILE or PhoneNumberType.FIXED_LINE_OR_MOBILE;

    /// <summary>A number from <see cref="Read"/> as people write it, such as +254 711 100003.</summary>
    public static string Spaced(string number) =>
        Numbers.Format(Numbers.Parse(number, null), PhoneNumberFormat.INTERNATIONAL);

    /// <summary>The refusal of a number that is not <see cref="IsMobile"/>.</summary>
    public static string NotMobile(string typed, string? country) =>
        $"{TypedText.Quoted(typed)} is not a mobile number. Check whether a digit is missing, wrong or too many. "
        + $"Write it like {Example(country)}.";

    /// <summary>
    /// Under what somebody may be stored: earlier releases took a plus and digits as they were typed, also numbers that cannot be, and ones with a zero after
    /// the country code. What was typed now comes first.
    /// </summary>
    /// <param name="text">As it was typed.</param>
    /// <param name="number">From <see cref="Read"/>.</param>
    public static IEnumerable<string> StoredForms(string text, string? number)
    {
        var typed = text.Trim();
        if (
            typed != number
            && typed.Length is >= StoredLengthMin and <= StoredLengthMax
            && typed[0] == '+'
            && typed.AsSpan(1).IndexOfAnyExceptInRange('0', '9') < 0
        )
            yield return typed;
        if (number is null)
            yield break;
        yield return number;
        var code = $"+{Numbers.Parse(number, null).CountryCode}";
        if (
            $"{code}0{number[code.Length..]}" is var withZero
            && withZero != typed
            && withZero.Length <= StoredLengthMax
        )
            yield return withZero;
    }

    /// <summary>A number that would be taken: a national one where the country is known.</summary>
    public static string Example(string? country) =>
        country is not null && Numbers.GetExampleNumberForType(country, PhoneNumberType.MOBILE) is { } example
            ? $"{Numbers.Format(example, PhoneNumberFormat.INTERNATIONAL)} or {Numbers.Format(example, PhoneNumberFormat.NATIONAL)}"
            : "+254 712 123456";

    private static string Plain(string text) => TypedText.WithPlainDigits(TypedText.Visible(text)).Trim();

    private static PhoneNumberUtil Numbers => PhoneNumberUtil.GetInstance();

    private const int LengthMax = 40;
    private const int StoredLengthMin = 8;
    private const int StoredLengthMax = 16;
}
