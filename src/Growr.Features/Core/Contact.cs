using System.Net.Mail;

namespace Growr.Features.Core;

/// <summary>How a person is reached and known: a phone number in E.164 form, or an e-mail address. Personal data: never logged.</summary>
public sealed record Contact
{
    private Contact(bool isPhone, string value) => (IsPhone, Value) = (isPhone, value);

    /// <summary>Also true for a card number, which takes the place of a phone number.</summary>
    public bool IsPhone { get; }

    /// <summary>No message can reach a card number.</summary>
    public bool IsCard => IsPhone && Value.StartsWith(CardNumber.Letter);

    public string Value { get; }

    /// <summary>Where messages go. Numbers that earlier releases stored may have a zero after the country code.</summary>
    internal string Reached => IsPhone ? TypedPhone.Read(Value, null) ?? Value : Value;

    /// <param name="text">As somebody typed it.</param>
    /// <param name="country">ISO 3166-1 code of the country whose national numbers are meant; null when it is not known.</param>
    /// <returns>Null for what cannot be a phone number, or is a national one of an unknown country.</returns>
    public static Contact? Phone(string text, string? country = null) => TypedPhone.Read(text, country) is { } number ? new Contact(true, number) : null;

    /// <returns>Null for what is not a card number.</returns>
    public static Contact? Card(string text) => CardNumber.Read(text) is { } number ? new Contact(true, number) : null;

    /// <summary>Addresses that differ in case only are one.</summary>
    /// <returns>Null for what is not a plain address, or has a character in it that nobody sees: mail to it would go elsewhere.</returns>
    public static Contact? Email(string text)
    {
        var address = text.Trim().ToLowerInvariant();
        return address.Length <= EmailLengthMax && TypedText.Visible(address) == address && MailAddress.TryCreate(address, out var read) && read.Address == address ? new Contact(false, address) : null;
    }

    /// <summary>A contact as an account has it. It is found and its doors are known by exactly this text, whatever is accepted today.</summary>
    internal static Contact Stored(string value) => new(!value.Contains('@', StringComparison.Ordinal), value);

    public override string ToString() => IsPhone ? "phone" : "e-mail";

    private const int EmailLengthMax = 254;
}
