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
    // Postfix
    [InlineData("550 5.1.1 <a@node.example>: Recipient address rejected: User unknown in relay recipient table")]
    [InlineData("550 5.1.1 <sender@node.example>: Recipient address rejected: User unknown in local recipient table")]
    // Exim
    [InlineData("550 Unrouteable address")]
    [InlineData("550 Unknown user")]
    [InlineData("550 No Such User Here")]
    // Gmail
    [InlineData("550-5.1.1 The email account that you tried to reach does not exist. Please try\r\n550 5.1.1 again.")]
    [InlineData("550 5.2.1 The email account that you tried to reach is disabled.")]
    [InlineData("552 5.2.2 The email account that you tried to reach is over quota.")]
    [InlineData("553 5.1.2 The recipient address <a@node.example> is not a valid RFC-5321 address.")]
    // Microsoft 365
    [InlineData("501 5.1.3 Invalid address")]
    [InlineData("550 5.1.10 RESOLVER.ADR.RecipientNotFound; Recipient not found by SMTP address lookup")]
    [InlineData("550 5.4.1 Recipient address rejected: Access denied. AS(201806281)")]
    // Amazon SES
    [InlineData("501 Invalid RCPT TO address provided")]
    public async Task A_refusal_of_the_recipients_mailbox_is_final(string answer) =>
        Assert.True(await IsFinalAsync("RCPT", answer));

    [Theory]
    [InlineData("", "554 no service here")]
    [InlineData("", "421 too busy")]
    [InlineData("MAIL", "550 who are you?")]
    [InlineData("MAIL", "530 authentication required")]
    [InlineData("RCPT", "450 greylisted")]
    [InlineData("RCPT", "550 5.7.1 No such user may send from here")]
    [InlineData("DATA", "554 5.7.1 not from this address")]
    [InlineData(".", "451 try later")]
    [InlineData(".", "554 this is spam")]
    // Postfix, which reports faults of the sender at RCPT
    [InlineData("RCPT", "554 5.7.1 <a@node.example>: Relay access denied")]
    [InlineData("RCPT", "554 5.7.1 <a@node.example>: Recipient address rejected: Access denied")]
    [InlineData("RCPT", "553 5.7.1 <node@growr.example>: Sender address rejected: not owned by user node")]
    [InlineData("RCPT", "550 5.1.0 <node@growr.example>: Sender address rejected: User unknown in local table")]
    [InlineData("RCPT", "450 4.1.1 <a@node.example>: Recipient address rejected: User unknown in local table")]
    // Exim, which does so too
    [InlineData("RCPT", "550 relay not permitted")]
    [InlineData("RCPT", "550-Verification failed for <n@x>\r\n550-Unrouteable address\r\n550 Sender verify failed")]
    // Gmail
    [InlineData("MAIL", "550 5.7.0 Mail relay denied")]
    [InlineData(".", "550 5.4.5 Daily user sending limit exceeded.")]
    [InlineData(".", "550 5.7.1 This message violates growr.example email policy.")]
    // Microsoft 365. The full mailbox is the sender's.
    [InlineData("RCPT", "550 5.1.8 Access denied, bad outbound sender")]
    [InlineData("RCPT", "554 5.2.122 The recipient has exceeded their limit for the number of messages per hour.")]
    [InlineData(".", "550 5.7.60 SMTP; Client does not have permissions to send as this sender")]
    [InlineData(".", "554 5.2.0 STOREDRV.Submission.Exception:SendAsDeniedException.MapiExceptionSendAsDenied")]
    [InlineData(".", "554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException")]
    // Amazon SES
    [InlineData(".", "554 Message rejected: Email address is not verified.")]
    public async Task Any_other_refusal_is_tried_again(string command, string answer) =>
        Assert.False(await IsFinalAsync(command, answer));

    [Fact]
    public async Task Programs_that_answer_mail_leave_ours_alone_and_its_id_has_our_domain()
    {
        await using var inbox = new MailInbox();
        await SendAsync(inbox);
        var mail = await inbox.NextAsync();
        Assert.Contains("Auto-Submitted: auto-generated", mail, StringComparison.Ordinal);
        Assert.Contains("Message-Id: <id-1@growr.example>", mail, StringComparison.OrdinalIgnoreCase);
    }

    private static async Task<bool> IsFinalAsync(string command, string answer)
    {
        await using var inbox = new MailInbox { Answers = { [command] = answer } };
        var undelivered = await Assert.ThrowsAsync<UndeliveredException>(() => SendAsync(inbox));
        // The server's words can name the person.
        Assert.DoesNotContain("@", undelivered.Message, StringComparison.Ordinal);
        return undelivered.IsFinal;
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
