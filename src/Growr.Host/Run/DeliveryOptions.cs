using System.CommandLine;
using System.Net.Mail;
using Growr.Features.Accounts.Delivery;
using Growr.Host.Cli;
using Growr.Node.Running;

namespace Growr.Host.Run;

/// <summary>By what a node sends invitations. Secrets come from the environment: arguments are seen by everybody on a machine.</summary>
internal sealed class DeliveryOptions
{
    public const string SmtpPasswordVariable = "GROWR_SMTP_PASSWORD";

    private readonly Option<string?> _smtp = new("--smtp")
    {
        Description = "With --http: the mail server for invitations and codes, smtp://[USER@]HOST:PORT (STARTTLS) or "
            + $"smtps://...; its password is read from {SmtpPasswordVariable}.",
        HelpName = "URL",
    };
    private readonly Option<string?> _from = new("--smtp-from")
    {
        Description = "With --smtp: the sender address of e-mails.",
        HelpName = "ADDRESS",
    };
    private readonly Option<string?> _revocation = new("--smtp-revocation")
    {
        Description = "With --smtp: whether the mail server's certificate is checked for revocation. when-reachable "
            + "(default) refuses a revoked certificate, and sends mail if the check cannot be made; required then "
            + "sends nothing; off never checks.",
        HelpName = "when-reachable|required|off",
    };
    private readonly Option<string?> _tokenUrl = new("--smtp-token-url")
    {
        Description = "With --smtp: signs in to Microsoft 365 by OAuth, with tokens from this address. "
            + $"{SmtpPasswordVariable} then has the client secret.",
        HelpName = "URL",
    };
    private readonly Option<string?> _clientId = new("--smtp-client-id")
    {
        Description = "With --smtp-token-url: the ID of the application that may send mail.",
        HelpName = "ID",
    };

    private readonly Option<bool> _onlyCodes = new("--sms-only-codes")
    {
        Description = "With --sms: borrowers get codes, but no receipts, decisions or reminders.",
    };
    private readonly Option<string?> _keyword = new("--sms-keyword")
    {
        Description = "With --sms-replies: the word that replies begin with on a shared short code.",
        HelpName = "WORD",
    };

    public void AddTo(Command command)
    {
        command.Options.Add(_smtp);
        command.Options.Add(_from);
        command.Options.Add(_revocation);
        command.Options.Add(_tokenUrl);
        command.Options.Add(_clientId);
        SmsOptions.AddTo(command);
        command.Options.Add(_onlyCodes);
        command.Options.Add(_keyword);
    }

    /// <exception cref="UserError">What was given is no address, or would send secrets in plain.</exception>
    public DeliverySettings Read(ParseResult arguments)
    {
        var (smtp, from, sms) = (arguments.GetValue(_smtp), arguments.GetValue(_from), SmsOptions.Read(arguments));
        if ((smtp is null) != (from is null))
            throw new UserError("--smtp and --smtp-from need each other. Give both, such as --smtp "
                + "smtps://mail.example.org:465 --smtp-from node@example.org.", UserError.Usage);
        var revocation = arguments.GetValue(_revocation);
        if (smtp is null && revocation is not null)
            throw new UserError("--smtp-revocation works only with --smtp. Add the mail server, such as --smtp "
                + "smtps://mail.example.org:465.", UserError.Usage);
        var (onlyCodes, keyword) = (arguments.GetValue(_onlyCodes), arguments.GetValue(_keyword));
        if (sms is null && onlyCodes)
            throw SmsOptions.NoGateway;
        if (keyword is not null && (sms?.ReplySecret is null || keyword.Length is 0 or > KeywordLengthMax
            || !keyword.All(char.IsAsciiLetterOrDigit)))
            throw new UserError($"--sms-keyword needs --sms-replies, and one word of at most {KeywordLengthMax} "
                + "letters and digits.", UserError.Usage);
        var server = smtp is null ? null : Smtp(smtp, from!) with { Revocation = Revocation(revocation) };
        return new DeliverySettings(
            WithOAuth(server, arguments.GetValue(_tokenUrl), arguments.GetValue(_clientId)),
            sms is null ? null : sms with { SendsNews = !onlyCodes, Keyword = keyword?.ToUpperInvariant() });
    }

    internal static SmtpSettings Smtp(string text, string from)
    {
        if (!Uri.TryCreate(text, UriKind.Absolute, out var url) || url.Scheme is not ("smtp" or "smtps") || url.Host.Length == 0 || url.AbsolutePath is not ("" or "/"))
            throw new UserError("--smtp does not name a mail server. Write smtp://HOST:PORT or smtps://HOST:PORT, such "
                + "as smtps://mail.example.org:465.", UserError.Usage);
        if (url.UserInfo.Contains(':', StringComparison.Ordinal))
            throw new UserError("--smtp must not contain a password, because other people on this machine can see it. "
                + $"Put it into {SmtpPasswordVariable}.", UserError.Usage);
        if (!MailAddress.TryCreate(from, out var sender))
            throw new UserError($"\"{from}\" is not an e-mail address. Write one such as node@example.org.",
                UserError.Usage);
        var user = Uri.UnescapeDataString(url.UserInfo);
        var port = url.Port > 0 ? url.Port : url.Scheme == "smtps" ? 465 : 587;
        return new SmtpSettings(url.Host, port, url.Scheme == "smtps", user.Length == 0 ? null : user, SecretVariable.Read(SmtpPasswordVariable), sender.Address);
    }

    internal static SmtpSettings? WithOAuth(SmtpSettings? server, string? tokenUrl, string? clientId)
    {
        if (tokenUrl is null && clientId is null)
            return server;
        if (server is not { Password.Length: > 0 } || tokenUrl is null || clientId is null)
            throw new UserError("OAuth needs --smtp, --smtp-token-url, --smtp-client-id, and the client secret in "
                + $"{SmtpPasswordVariable}.", UserError.Usage);
        var url = SmsOptions.SafeUrl(tokenUrl) ?? throw new UserError("--smtp-token-url needs an address with HTTPS, "
            + "such as https://login.microsoftonline.com/TENANT_ID/oauth2/v2.0/token.", UserError.Usage);
        return server with { OAuth = new(url, clientId) };
    }

    internal static RevocationCheck Revocation(string? text) => text switch
    {
        null or "when-reachable" => RevocationCheck.WhenReachable,
        "required" => RevocationCheck.Required,
        "off" => RevocationCheck.Off,
        _ => throw new UserError($"--smtp-revocation \"{text}\" is not known. Write when-reachable, required or off.", UserError.Usage),
    };

    // The texts that mention it have room for so many.
    private const int KeywordLengthMax = 15;
}
