using Growr.Features.Texts;
using static Growr.Actors.Common.TypedText;

namespace Growr.Features.Accounts.Delivery;

/// <summary>What somebody is told, in a language of his own. It holds a code: never stored, never logged.</summary>
internal sealed record Letter(string Subject, string Text)
{
    public const int SmsLengthMax = 160;

    private const int AmountLengthMax = 24;

    /// <summary>An invitation, as it is said by mail or in one text message.</summary>
    public static Letter Invitation(Channel channel, string locale, Sender organization, string person, string code) => channel switch
    {
        Channel.Email => Mail(organization,
            Language.Of(locale).InvitedMail(OneLine(organization.Name), OneLine(person), code)),
        _ when organization.DialCode is not null =>
            new("", PhoneTexts.Of(locale).Message("sms.invite", organization, [("otp", code)])),
        _ => Sms(organization, Language.Of(locale).Invited(code)),
    };

    /// <summary>Tells somebody who is invited, and nobody else, that the contact belongs to an account with another organization.</summary>
    public static Letter TakenContact(Channel channel, string locale, Sender organization, string person) => channel switch
    {
        Channel.Email => Mail(organization, Language.Of(locale).TakenMail(OneLine(organization.Name), OneLine(person))),
        _ => Sms(organization, Language.Of(locale).Taken),
    };

    /// <summary>Asks a borrower, in one text message, whether somebody may apply for a loan in her name.</summary>
    public static Letter Agreement(string locale, Sender organization, string amount, string project, string code) =>
        Sms(organization, Language.Of(locale).Agreement(Short(amount, AmountLengthMax), Short(project, 30), code));

    /// <summary>Confirms cash that a borrower hands over.</summary>
    public static Letter CashPaid(string locale, Sender organization, string amount, string code) => Sms(organization, Language.Of(locale).CashPaid(Short(amount, AmountLengthMax), code));

    /// <summary>Confirms cash that a borrower is handed.</summary>
    public static Letter CashReceived(string locale, Sender organization, string amount, string code) => Sms(organization, Language.Of(locale).CashReceived(Short(amount, AmountLengthMax), code));

    /// <summary>Confirms goods or a service.</summary>
    public static Letter Service(string locale, Sender organization, string item, string code) => Sms(organization, Language.Of(locale).Service(Short(item, 40), code));

    /// <summary>With this a borrower takes up a credential with a wallet of her own.</summary>
    public static Letter Credential(string locale, Sender organization, string code) => Sms(organization, Language.Of(locale).Credential(code));

    /// <summary>With this somebody who forgot the PIN, or by mail the password, chooses another one.</summary>
    public static Letter NewSecret(Channel channel, string locale, Sender organization, string code) => channel == Channel.Email ? Mail(organization, Language.Of(locale).NewPasswordMail(code)) : Sms(organization, Language.Of(locale).NewPin(code));

    /// <summary>With this somebody takes the number or address it goes to for her own.</summary>
    public static Letter NewContact(Channel channel, string locale, Sender organization, string code) =>
        channel == Channel.Email
            ? Mail(organization, Language.Of(locale).NewAddressMail(OneLine(organization.Name), code))
            : Sms(organization, Language.Of(locale).NewNumber(code));

    /// <summary>Warns who still reads a contact that is to be replaced.</summary>
    public static Letter FormerContact(Channel channel, string locale, Sender organization) =>
        channel == Channel.Email ? Mail(organization, Language.Of(locale).FormerAddressMail(OneLine(organization.Name)))
            : Sms(organization, Language.Of(locale).FormerNumber);

    /// <summary>With this somebody signs in who knows the PIN.</summary>
    public static Letter SignIn(string locale, Sender organization, string code) => Sms(organization, Language.Of(locale).SignIn(code));

    /// <summary>That something waits behind the sign-in, or that there is none for a while.</summary>
    public static Letter Of(Notice notice, string locale, Sender organization) => notice == Notice.AccessPaused ? Sms(organization, Language.Of(locale).Paused) : Mail(organization, Language.Of(locale).Mail(notice, OneLine(organization.Name)));

    public override string ToString() => "letter";

    private static string Short(string text, int length) => Gsm.Plain(text, length);

    private static Letter Mail(Sender organization, Letter letter) =>
        organization.IsSandbox ? new Letter(Sender.Mark + letter.Subject, Sender.Mark + letter.Text) : letter;

    private static Letter Sms(Sender organization, string rest)
    {
        var name = (organization.IsSandbox ? Sender.Mark : "") + Gsm.Plain(organization.Name);
        return new Letter("", name[..Math.Min(name.Length, SmsLengthMax - rest.Length)] + rest);
    }
}
