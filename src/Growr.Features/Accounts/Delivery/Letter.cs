using Growr.Features.Core.Wording;
using Growr.Features.Texts;
using static Growr.Actors.Common.TypedText;

namespace Growr.Features.Accounts.Delivery;

/// <summary>What somebody is told, in a language of his own. It holds a code: never stored, never logged.</summary>
internal sealed record Letter(string Subject, string Text)
{
    public const int SmsLengthMax = 160;

    private const int AmountLengthMax = 24;

    /// <summary>A longer address would leave an invitation by text message no room for the organization.</summary>
    private const int SiteLengthMax = 40;

    private const string JoinPage = "join", SignInPage = "sign-in?by=email";

    /// <summary>
    /// The files under <c>Letters/</c>. A text message follows the name of the organization and leaves room for it. It
    /// is written in letters of seven bits, without accents.
    /// </summary>
    public static readonly Catalog Catalog = new(typeof(Letter).Assembly, "letters/");

    /// <summary>Whether it is about a loan. Codes and warnings about the account can have another sender.</summary>
    public bool IsNews { get; init; }

    /// <summary>The organization's own SMS sender or mail name; null for the node's.</summary>
    public string? From { get; init; }

    /// <summary>An invitation, as it is said by mail or in one text message.</summary>
    public static Letter Invitation(Channel channel, string locale, Sender organization, string person, string code) => channel switch
    {
        Channel.Email =>
            Mail("mail.invited", JoinPage, locale, organization, ("person", OneLine(person)), ("code", code)),
        _ when organization.DialCode is not null =>
            new("", PhoneTexts.Of(locale).Message("sms.invite", organization, [("otp", code)])),
        _ when organization.Site is { Length: <= SiteLengthMax } site && Gsm.Plain(site) == site =>
            Sms("sms.invitedAt", locale, organization, ("site", $"{site}/{JoinPage}"), ("code", code)),
        _ => Sms("sms.invited", locale, organization, ("code", code)),
    };

    /// <summary>Tells somebody who is invited, and nobody else, that the contact belongs to an account with another organization.</summary>
    public static Letter TakenContact(Channel channel, string locale, Sender organization, string person) => channel switch
    {
        Channel.Email => Mail("mail.taken", SignInPage, locale, organization, ("person", OneLine(person))),
        _ => Sms("sms.taken", locale, organization),
    };

    /// <summary>Asks a borrower, in one text message, whether somebody may apply for a loan in her name.</summary>
    public static Letter Agreement(string locale, Sender organization, string amount, string project, string code) =>
        Sms("sms.agreement", locale, organization, Amount(amount), ("project", Gsm.Plain(project, 30)), ("code", code));

    /// <summary>Confirms cash that a borrower hands over.</summary>
    public static Letter CashPaid(string locale, Sender organization, string amount, string code) =>
        Sms("sms.cashPaid", locale, organization, Amount(amount), ("code", code));

    /// <summary>Confirms cash that a borrower is handed.</summary>
    public static Letter CashReceived(string locale, Sender organization, string amount, string code) =>
        Sms("sms.cashReceived", locale, organization, Amount(amount), ("code", code));

    /// <summary>Confirms goods or a service.</summary>
    public static Letter Service(string locale, Sender organization, string item, string code) =>
        Sms("sms.service", locale, organization, ("item", Gsm.Plain(item, 40)), ("code", code));

    /// <summary>With this a borrower takes up a credential with a wallet of her own.</summary>
    public static Letter Credential(string locale, Sender organization, string code) =>
        Sms("sms.credential", locale, organization, ("code", code));

    /// <summary>With this somebody who forgot the PIN, or by mail the password, chooses another one.</summary>
    public static Letter NewSecret(Channel channel, string locale, Sender organization, string code) =>
        channel == Channel.Email
            ? Mail("mail.newPassword", "forgot", locale, organization, ("code", code))
            : Sms("sms.newPin", locale, organization, ("code", code));

    /// <summary>With this somebody takes the number or address it goes to for her own.</summary>
    public static Letter NewContact(Channel channel, string locale, Sender organization, string code) =>
        channel == Channel.Email
            ? Mail("mail.newAddress", SignInPage, locale, organization, ("code", code))
            : Sms("sms.newNumber", locale, organization, ("code", code));

    /// <summary>Warns who still reads a contact that is to be replaced.</summary>
    public static Letter FormerContact(Channel channel, string locale, Sender organization) =>
        channel == Channel.Email ? Mail("mail.formerAddress", SignInPage, locale, organization)
            : Sms("sms.formerNumber", locale, organization);

    /// <summary>With this somebody signs in who knows the PIN.</summary>
    public static Letter SignIn(string locale, Sender organization, string code) =>
        Sms("sms.signIn", locale, organization, ("code", code));

    /// <summary>That something waits behind the sign-in, or that there is none for a while.</summary>
    public static Letter Of(Notice notice, string locale, Sender organization) => notice == Notice.AccessPaused
        ? Sms("sms.paused", locale, organization)
        : Mail($"notice.{notice}", SignInPage, locale, organization);

    /// <summary>The operator's test, which fits both channels.</summary>
    public static Letter Test(string locale) => new("Growr", Catalog.In(locale).Say("test"));

    /// <summary>With a further paragraph, if there is one.</summary>
    public Letter Adding(string? paragraph) =>
        paragraph is null or "" ? this : this with { Text = $"{Text}\n\n{paragraph}" };

    public override string ToString() => "letter";

    private static (string, string) Amount(string amount) => ("amount", Gsm.Plain(amount, AmountLengthMax));

    private static Letter Mail(
        string id, string page, string locale, Sender organization, params (string, string)[] values)
    {
        var (texts, mark) = (Catalog.In(locale), organization.IsSandbox ? Sender.Mark : "");
        values = [("organization", OneLine(organization.Name)), .. values];
        return new Letter(mark + texts.Say($"{id}.subject", values), mark + texts.Say(id, values))
            .Adding(organization.Site is { } site ? $"{site}/{page}" : null);
    }

    private static Letter Sms(string id, string locale, Sender organization, params (string, string)[] values)
    {
        var rest = Catalog.In(locale).Say(id, values);
        var name = (organization.IsSandbox ? Sender.Mark : "") + Gsm.Plain(organization.Name);
        return new Letter("", name[..Math.Min(name.Length, SmsLengthMax - rest.Length)] + rest);
    }
}
