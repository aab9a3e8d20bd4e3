using System.Text.RegularExpressions;
using MailKit.Net.Smtp;

namespace Growr.Features.Accounts.Delivery;

/// <summary>
/// Recognizes that a mail server refuses the recipient's mailbox, which no further try changes. Any other refusal may
/// come from a setting that the operator can fix, so an answer in unknown words does not count.
/// </summary>
internal static partial class MailboxRefusal
{
    public static bool Matches(SmtpCommandException refused)
    {
        // After DATA, Microsoft 365 says "5.2.2 mailbox full" of the sender's mailbox.
        if (refused.ErrorCode != SmtpErrorCode.RecipientNotAccepted || (int)refused.StatusCode < 500)
            return false;
        var answer = QuotedAddress().Replace(refused.Message, "");
        return !PolicyOrSender().IsMatch(answer) && (MailboxCode().IsMatch(answer) || MailboxWords().IsMatch(answer));
    }

    [GeneratedRegex(@"[^\s@]+@\S+")]
    private static partial Regex QuotedAddress();

    /// <summary>Postfix and Exim refuse an unknown sender at RCPT, in the words for an unknown recipient.</summary>
    [GeneratedRegex(@"^5\.7\.|\bsender\b", RegexOptions.IgnoreCase)]
    private static partial Regex PolicyOrSender();

    /// <summary>The address is unknown, invalid or has moved, or the mailbox is disabled or full.</summary>
    /// <remarks>Source: RFC 3463, 3.2 and 3.3. Microsoft 365 also uses 5.1.10 and 5.4.1.</remarks>
    [GeneratedRegex(@"^5\.(1\.(1|2|3|6|10)|2\.[12]|4\.1 .*Recipient address rejected)\b")]
    private static partial Regex MailboxCode();

    /// <summary>Exim and Amazon SES send no enhanced status codes.</summary>
    [GeneratedRegex("unknown user|user unknown|no such user|unrouteable address|invalid rcpt", RegexOptions.IgnoreCase)]
    private static partial Regex MailboxWords();
}
