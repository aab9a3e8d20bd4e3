using System.Net;
using System.Net.Mail;
using System.Net.Sockets;
using Growr.Node.Outbound;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace Growr.Features.Accounts.Delivery;

/// <summary>
/// A mail server. Its connection is encrypted, by TLS from the start (<c>smtps</c>) or by STARTTLS (<c>smtp</c>, where a server without it is refused);
/// only on this machine itself it need not be.
/// </summary>
/// <param name="settings">The server.</param>
/// <param name="patience">How long it is waited for.</param>
internal sealed class SmtpPost(SmtpSettings settings, SmtpPatience patience) : IPost
{
    private readonly SmtpTokens? _tokens =
        settings.OAuth is { } application ? new(application, settings.Password ?? "") : null;

    public Channel Channel => Channel.Email;

    public async Task<string?> SendAsync(Contact to, Letter letter, string id, CancellationToken stop)
    {
        using var message = MessageOf(to, letter, id);
        using var server = new CheckedSmtpClient(settings.Revocation) { Timeout = (int)patience.Answer.TotalMilliseconds };
        try
        {
            await server.ConnectAsync(await ReachAsync(stop), settings.Host, settings.Port, Security, stop);
            await SignInAsync(server, stop);
            await server.SendAsync(message, stop, new DataBegun(() => server.Timeout = (int)patience.Taken.TotalMilliseconds));
        }
        catch (SmtpCommandException refused)
        {
            // The server's words can name the person, so only its code is passed on.
            throw new UndeliveredException(
                $"the mail server answered {(int)refused.StatusCode}", MailboxRefusal.Matches(refused), refused);
        }
        catch (Exception fault) when (fault is SocketException or IOException or TimeoutException or ProtocolException or AuthenticationException or ServiceNotAuthenticatedException or SslHandshakeException
            or NotSupportedException || fault is OperationCanceledException && !stop.IsCancellationRequested)
        {
            throw new UndeliveredException(WhyOf(fault), isFinal: false, fault);
        }
        await LeaveAsync(server, stop);
        return null;
    }

    public void Dispose() => _tokens?.Dispose();

    private async Task SignInAsync(CheckedSmtpClient server, CancellationToken stop)
    {
        if (_tokens is not null)
        {
            var token = new SaslMechanismOAuth2(settings.User ?? settings.From, await _tokens.GetAsync(stop));
            try { await server.AuthenticateAsync(token, stop); }
            catch (AuthenticationException refused)
            {
                _tokens.Forget();
                throw new UndeliveredException("the mail server refused this node's token; let the application send "
                    + "from the mailbox, and turn on its authenticated SMTP", isFinal: false, refused);
            }
        }
        else if (settings.User is { } user) await server.AuthenticateAsync(user, settings.Password ?? "", stop);
    }

    private MimeMessage MessageOf(Contact to, Letter letter, string id)
    {
        var message = new MimeMessage { MessageId = $"{id}@{new MailAddress(settings.From).Host}", Subject = letter.Subject, Body = new TextPart("plain") { Text = letter.Text } };
        var ofNode = MailboxAddress.Parse(settings.From);
        message.From.Add(letter.From is { } name ? new MailboxAddress(name, ofNode.Address) : ofNode);
        message.To.Add(new MailboxAddress("", to.Value));
        // So that nobody's absence is answered (RFC 3834).
        message.Headers.Add(HeaderId.AutoSubmitted, "auto-generated");
        return message;
    }

    private async Task<Socket> ReachAsync(CancellationToken stop)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(patience.Connection);
        return await HostConnection.OpenAsync(await Dns.GetHostAddressesAsync(settings.Host, limit.Token), settings.Port, limit.Token);
    }

    /// <summary>The letter is taken: whatever goes wrong now, it must not be sent again.</summary>
    private async Task LeaveAsync(CheckedSmtpClient server, CancellationToken stop)
    {
        server.Timeout = (int)patience.Farewell.TotalMilliseconds;
        await server.DisconnectAsync(quit: true, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>What the operator can put right.</summary>
    private static string WhyOf(Exception fault) => fault switch
    {
        SslHandshakeException => "the mail server's certificate is not trusted or was revoked, or --smtp-revocation "
            + "required could not check it",
        NotSupportedException => $"the mail server cannot be used ({fault.Message.TrimEnd('.')})",
        AuthenticationException or ServiceNotAuthenticatedException =>
            "the mail server refused this node's user name and password; Microsoft 365 needs --smtp-token-url",
        _ => $"the mail server could not be reached ({fault.GetType().Name})",
    };

    private SecureSocketOptions Security =>
        settings.IsTls ? SecureSocketOptions.SslOnConnect : settings.IsLoopback ? SecureSocketOptions.None : SecureSocketOptions.StartTls;

    /// <summary>Hears that the letter itself is on its way.</summary>
    private sealed class DataBegun(Action begun) : ITransferProgress
    {
        public void Report(long bytesTransferred, long totalSize) => begun();

        public void Report(long bytesTransferred) => begun();
    }
}
