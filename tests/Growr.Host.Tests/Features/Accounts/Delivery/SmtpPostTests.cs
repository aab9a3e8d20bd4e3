using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Accounts.Delivery;

public sealed class SmtpPostTests
{
    private static readonly SmtpPatience Usual = new(
        TimeSpan.FromSeconds(30),
        TimeSpan.FromSeconds(30),
        TimeSpan.FromSeconds(60),
        TimeSpan.FromMilliseconds(100)
    );

    [Fact]
    public async Task A_server_that_looks_through_a_letter_before_it_takes_it_is_waited_for()
    {
        var hasty = Usual with { Answer = TimeSpan.FromSeconds(2) };
        await using var inbox = new MailInbox { BeforeTaken = () => Task.Delay(hasty.Answer * 1.5) };
        await SendAsync(inbox, hasty);
        Assert.Contains("a text", await inbox.NextAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_letter_that_was_taken_is_not_sent_again_because_the_server_says_no_farewell()
    {
        await using var inbox = new MailInbox { IsSilentAtTheEnd = true };
        await SendAsync(inbox);
        await inbox.NextAsync();
    }

    [Theory]
    [InlineData("", "554 no service here", false)]
    [InlineData("", "421 too busy", false)]
    [InlineData("MAIL", "550 who are you?", false)]
    [InlineData("MAIL", "530 authentication required", false)]
    [InlineData("RCPT", "450 greylisted", false)]
    [InlineData("RCPT", "550 nobody by that name", true)]
    [InlineData(".", "451 try later", false)]
    [InlineData(".", "554 this is spam", true)]
    public async Task Only_what_a_server_says_of_the_person_or_the_letter_is_for_good(
        string command,
        string answer,
        bool isFinal
    )
    {
        await using var inbox = new MailInbox { Answers = { [command] = answer } };
        var undelivered = await Assert.ThrowsAsync<UndeliveredException>(() => SendAsync(inbox));
        Assert.Equal(isFinal, undelivered.IsFinal);
        Assert.DoesNotContain("a@node.example", undelivered.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Programs_that_answer_mail_leave_ours_alone_and_its_id_has_our_domain()
    {
        await using var inbox = new MailInbox();
        await SendAsync(inbox);
        var mail = await inbox.NextAsync();
        Assert.Contains("Auto-Submitted: auto-generated", mail, StringComparison.Ordinal);
        Assert.Contains("Message-Id: <id-1@growr.example>", mail, StringComparison.OrdinalIgnoreCase);
    }

    private static async Task SendAsync(MailInbox inbox, SmtpPatience? patience = null)
    {
        using var post = new SmtpPost(inbox.Settings, patience ?? Usual);
        await post.SendAsync(
            Contact.Email("a@node.example")!,
            new Letter("A subject", "a text"),
            "id-1",
            TestContext.Current.CancellationToken
        );
    }
}
