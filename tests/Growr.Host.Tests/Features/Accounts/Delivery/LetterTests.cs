using Growr.Features.Accounts.Delivery;
using Growr.Features.Texts;

namespace Growr.Host.Tests.Features.Accounts.Delivery;

public sealed class LetterTests
{
    private static readonly string[] Names = ["Ahero", new string('w', 120), "Caisse d'Épargne 🌾\r\nBcc: all"];

    public static TheoryData<string> Locales => ["en", "fr", "es", "sw"];

    [Theory]
    [MemberData(nameof(Locales))]
    public void Codes_and_what_they_are_for_fit_into_one_text_message_whatever_names_are(string locale)
    {
        foreach (var name in Names)
        {
            Letter[] letters =
            [
                Letter.Invitation(Channel.Sms, locale, name, "Some One", "123456"), Letter.Agreement(locale, name, "UGX 20000000000000", name, "123456"), Letter.CashPaid(locale, name, "UGX 20000000000000", "123456"),
                Letter.CashReceived(locale, name, "UGX 20000000000000", "123456"), Letter.Service(locale, name, name, "123456"), Letter.NewSecret(Channel.Sms, locale, name, "123456"), Letter.SignIn(locale, name, "123456"),
                Letter.Credential(locale, name, "123456"), Letter.NewContact(Channel.Sms, locale, name, "123456"),
            ];
            Assert.All(letters, letter => Assert.Contains("123456", letter.Text, StringComparison.Ordinal));
            Assert.Distinct(letters.Select(letter => letter.Text));
            foreach (var text in letters.Append(Letter.TakenContact(Channel.Sms, locale, name, "Some One")).Append(Letter.FormerContact(Channel.Sms, locale, name)).Append(Letter.Of(Notice.AccessPaused, locale, name)).Select(letter => letter.Text))
            {
                Assert.InRange(text.Length, 1, Letter.SmsLengthMax);
                Assert.StartsWith(name[..5], text, StringComparison.Ordinal);
                Assert.DoesNotContain(text, c => c is < ' ' or > 'z');
            }
        }
    }

    [Theory]
    [MemberData(nameof(Locales))]
    public void Every_mail_is_written_in_every_language(string locale)
    {
        var mails = Enum.GetValues<Notice>().Where(notice => notice != Notice.AccessPaused).Select(notice => Letter.Of(notice, locale, "Ahero"))
            .Append(Letter.Invitation(Channel.Email, locale, "Ahero", "Some One", "123456")).Append(Letter.TakenContact(Channel.Email, locale, "Ahero", "Some One")).Append(Letter.NewSecret(Channel.Email, locale, "Ahero", "123456"))
            .Append(Letter.NewContact(Channel.Email, locale, "Ahero", "123456")).Append(Letter.FormerContact(Channel.Email, locale, "Ahero")).ToList();
        Assert.All(mails, mail => Assert.True(mail.Subject.Length > 0 && mail.Text.Length > 20));
        if (locale != "en") Assert.Empty(mails.Select(mail => mail.Text).Intersect(Enum.GetValues<Notice>().Where(notice => notice != Notice.AccessPaused).Select(notice => Letter.Of(notice, "en", "Ahero").Text)));
    }

    [Theory]
    [MemberData(nameof(Locales))]
    public void Each_mail_and_invitation_has_the_web_address_of_its_next_step(string locale)
    {
        var site = $"https://{new string('w', 24)}.example";
        var ahero = new Sender("Ahero Growers") { Site = site };
        Letter[] toSignIn =
        [
            .. Enum.GetValues<Notice>().Except([Notice.AccessPaused]).Select(one => Letter.Of(one, locale, ahero)),
            Letter.TakenContact(Channel.Email, locale, ahero, "Ruth"),
            Letter.NewContact(Channel.Email, locale, ahero, "123456"),
            Letter.FormerContact(Channel.Email, locale, ahero),
        ];
        Assert.All(toSignIn, mail => Assert.EndsWith($"\n{site}/sign-in?by=email", mail.Text));
        Assert.EndsWith($"\n{site}/forgot", Letter.NewSecret(Channel.Email, locale, ahero, "123456").Text);
        Assert.EndsWith($"\n{site}/join", Letter.Invitation(Channel.Email, locale, ahero, "Ruth", "123456").Text);

        var text = Letter.Invitation(Channel.Sms, locale, ahero, "Ruth", "123456").Text;
        Assert.All(["Ahero Growers ", $" {site}/join ", "123456"], part => Assert.Contains(part, text));
        var tooLong = ahero with { Site = $"https://{new string('w', 150)}.example" };
        Assert.All([text, Letter.Invitation(Channel.Sms, locale, tooLong, "Ruth", "123456").Text],
            one => Assert.Equal(1, Gsm.PartsOf(one)));
    }

    [Theory]
    [MemberData(nameof(Locales))]
    public void What_a_sandbox_sends_begins_with_a_mark(string locale)
    {
        var sandbox = new Sender(new string('w', 120), IsSandbox: true);
        Letter[] letters =
        [
            .. Enum.GetValues<Notice>().Select(notice => Letter.Of(notice, locale, sandbox)),
            .. Enum.GetValues<Channel>().SelectMany(channel => (Letter[])
            [
                Letter.Invitation(channel, locale, sandbox, "Some One", "123456"), Letter.TakenContact(channel, locale, sandbox, "Some One"), Letter.NewSecret(channel, locale, sandbox, "123456"),
                Letter.NewContact(channel, locale, sandbox, "123456"), Letter.FormerContact(channel, locale, sandbox),
            ]),
            Letter.Agreement(locale, sandbox, "UGX 20000000000000", new string('g', 40), "123456"), Letter.CashPaid(locale, sandbox, "UGX 20000000000000", "123456"),
            Letter.CashReceived(locale, sandbox, "UGX 20000000000000", "123456"), Letter.Service(locale, sandbox, new string('g', 60), "123456"), Letter.Credential(locale, sandbox, "123456"), Letter.SignIn(locale, sandbox, "123456"),
        ];
        Assert.All(letters, letter => Assert.StartsWith("TEST: ", letter.Text, StringComparison.Ordinal));
        foreach (var mail in letters.Where(letter => letter.Subject.Length > 0)) Assert.StartsWith("TEST: ", mail.Subject, StringComparison.Ordinal);
        foreach (var message in letters.Where(letter => letter.Subject.Length == 0)) Assert.InRange(message.Text.Length, 1, Letter.SmsLengthMax);
    }

    [Theory]
    [InlineData("Ñandú Crédit", "Nandu Credit")]
    [InlineData("N\u0303andu\u0301 Cre\u0301dit", "Nandu Credit")]
    [InlineData("Cœur d’Afrique", "Coeur d'Afrique")]
    public void Names_with_accents_can_be_read_in_a_text_message(string organization, string shown) =>
        Assert.StartsWith(shown, Letter.SignIn("en", organization, "123456").Text, StringComparison.Ordinal);

    [Theory]
    [InlineData("sw-KE", "sw")]
    [InlineData("FR", "fr")]
    [InlineData("lg", "en")]
    [InlineData("", "en")]
    public void A_language_is_known_by_its_first_part_and_english_stands_for_those_nobody_translated(string locale, string language) =>
        Assert.Equal(Letter.SignIn(language, "Ahero", "123456"), Letter.SignIn(locale, "Ahero", "123456"));

    [Fact]
    public void A_name_adds_no_line_to_a_mail()
    {
        var letter = Letter.Invitation(Channel.Email, "en", "Ahero\r\nBcc: all@node.example", "Some\nOne", "123456");
        Assert.Equal("Ahero  Bcc: all@node.example invites you", letter.Subject);
        Assert.Contains("Hello Some One,", letter.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("123456", $"{letter}", StringComparison.Ordinal);
    }
}
