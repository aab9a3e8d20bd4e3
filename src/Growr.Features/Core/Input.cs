using System.Runtime.CompilerServices;
using Growr.Actors.Tenancy;

namespace Growr.Features.Core;

/// <summary>
/// Checks texts that people typed. Each throws <see cref="RefusedError"/>, which names the argument: by default the
/// property that was passed. What cannot be a code or a PIN uses up no try.
/// </summary>
internal static class Input
{
    /// <summary>Letters and digits of a recovery code.</summary>
    public const int RecoveryCodeLength = 12;

    public static string Required(string? text, [CallerArgumentExpression(nameof(text))] string name = "") =>
        text ?? throw Invalid(name, $"{FieldOf(name)} is required here.");

    public static string Id(string text, [CallerArgumentExpression(nameof(text))] string name = "") =>
        Ids.IsValid(text) ? text : throw Invalid(name, NotAnId(text));

    public static string NotAnId(string text) =>
        $"{TypedText.Quoted(text)} is not an ID. An ID has 1 to 64 letters, digits, '-', '_', '.' or ':'.";

    /// <summary>A reason, a note: something for others to read.</summary>
    public static string Words(string text, [CallerArgumentExpression(nameof(text))] string name = "") =>
        text.Trim() is { Length: > 0 and <= WordsLengthMax } words
            ? words
            : throw Invalid(name, $"{FieldOf(name)} needs 1 to {WordsLengthMax} characters.");

    /// <summary>The same for words that can be left out.</summary>
    public static string? OptionalWords(string? text, [CallerArgumentExpression(nameof(text))] string name = "") =>
        text is null ? null : Words(text, name);

    /// <summary>Refuses a name that could show as something else than it is, or begin a line; null passes.</summary>
    public static void Plain(string? text, [CallerArgumentExpression(nameof(text))] string name = "")
    {
        if (text is not null && text.Any(TypedText.IsControl))
            throw Invalid(name, $"{TypedText.Quoted(text)} has a line break or a hidden control character in it. "
                + "Type it on one line instead of pasting it.");
    }

    /// <summary>Refuses what is not a country code; null passes.</summary>
    public static void Country(string? text, string argument)
    {
        if (text is not null && (text.Length != 2 || !text.All(char.IsAsciiLetterUpper)))
            throw RefusedError.Invalid(argument, $"{TypedText.Quoted(text)} is not a country code. Write "
                + "the two capital letters of ISO 3166-1, such as KE.");
    }

    /// <summary>A code of six digits that was sent to somebody.</summary>
    public static string Code(
        string text, string wrong = Codes.OtpInvalid, [CallerArgumentExpression(nameof(text))] string name = "") =>
        OneTimeCodes.Read(text) ?? throw Mistyped(name, wrong, "A code has six digits, such as 042917.");

    /// <summary>A code of an authenticator, or a recovery code; null when none was given.</summary>
    public static string? Factor(
        string? text, string wrong, [CallerArgumentExpression(nameof(text))] string name = "") =>
        text is null ? null
        : OneTimeCodes.Read(text) ?? (text.Count(char.IsAsciiLetterOrDigit) == RecoveryCodeLength
            ? text
            : throw Mistyped(name, wrong, "A code of the authenticator has six digits, a recovery code "
                + $"{RecoveryCodeLength} letters and digits."));

    /// <summary>A PIN that somebody chooses; phones write digits of their own language.</summary>
    public static string NewPin(string text) => TypedText.WithPlainDigits(TypedText.Visible(text)).Trim();

    /// <summary>The PIN of somebody who has one.</summary>
    public static string Pin(string text, [CallerArgumentExpression(nameof(text))] string name = "") =>
        NewPin(text) is { Length: >= SecretRules.PinDigitsMin and <= SecretRules.PinDigitsMax } pin
        && pin.All(char.IsAsciiDigit)
            ? pin
            : throw Mistyped(name, Codes.PinInvalid,
                $"A PIN has {SecretRules.PinDigitsMin} to {SecretRules.PinDigitsMax} digits.");

    public static Contact Email(string? text, [CallerArgumentExpression(nameof(text))] string name = "") =>
        Contact.Email(text ?? "") ?? throw Invalid(name, text is not null && TypedText.Visible(text) != text
            ? "This e-mail address has an invisible character in it. Type it instead of pasting it."
            : "An e-mail address is needed, such as amina@example.com.");

    /// <param name="text">As typed.</param>
    /// <param name="country">Whose national numbers are taken; null where that is not known.</param>
    /// <param name="name">Of the argument.</param>
    public static Contact Phone(
        string? text, string? country, [CallerArgumentExpression(nameof(text))] string name = "") =>
        Contact.Phone(text ?? "", country) ?? throw Invalid(name, country is null
            ? $"Write the phone number with + and the country code, such as {TypedPhone.Example(null)}."
            : $"Not a phone number. Write it like {TypedPhone.Example(country)}.");

    public static Contact Card(string text, [CallerArgumentExpression(nameof(text))] string name = "") =>
        Contact.Card(text) ?? throw Invalid(
            name, "This card number is mistyped. Compare it with the card: it has a G and ten digits.");

    /// <summary>A number that somebody is to be reached by from now on.</summary>
    /// <inheritdoc cref="Phone"/>
    public static Contact NewPhone(
        string? text, string? country, [CallerArgumentExpression(nameof(text))] string name = "") =>
        Phone(text, country, name) is var phone && TypedPhone.IsMobile(phone.Value)
            ? phone
            : throw Invalid(name, TypedPhone.NotMobile(text!, country));

    /// <summary>Of two arguments exactly one must be given.</summary>
    public static void Either(
        object? one, object? other, [CallerArgumentExpression(nameof(one))] string name = "",
        [CallerArgumentExpression(nameof(other))] string otherName = "")
    {
        if (one is null == other is null)
            throw Invalid(name, $"Give either `{FieldOf(name)}` or `{FieldOf(otherName)}`.");
    }

    private static RefusedError Invalid(string name, Phrase message) => RefusedError.Invalid(FieldOf(name), message);

    private static RefusedError Mistyped(string name, string code, Phrase message) =>
        new(code, $"{message} This did not count as a try.", FieldOf(name));

    private static string FieldOf(string name) => char.ToLowerInvariant(name[0]) + name[1..].TrimEnd('!');

    private const int WordsLengthMax = 500;
}
