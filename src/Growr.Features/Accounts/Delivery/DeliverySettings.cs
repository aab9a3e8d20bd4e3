using Growr.Features.Accounts.Delivery.Gateways;

namespace Growr.Features.Accounts.Delivery;

/// <summary>How this node reaches people; what is null it does not use.</summary>
public sealed record DeliverySettings(SmtpSettings? Smtp, SmsSettings? Sms)
{
    public static readonly DeliverySettings None = new(null, null);

    /// <summary>What people dial, for text messages that say so.</summary>
    public string? DialCode { get; init; }
}

/// <summary>A mail server.</summary>
/// <param name="Host">Name or address.</param>
/// <param name="Port">Where it listens.</param>
/// <param name="IsTls">Whether TLS begins at once.</param>
/// <param name="User">Null for a server that asks nobody.</param>
/// <param name="Password">The user's.</param>
/// <param name="From">Whom mails are from.</param>
public sealed record SmtpSettings(string Host, int Port, bool IsTls, string? User, string? Password, string From)
{
    /// <summary>Whether the server's certificate must be known not to be revoked.</summary>
    public RevocationCheck Revocation { get; init; }

    /// <summary>Null for a server that takes the password itself. With it, the password is the client secret.</summary>
    public SmtpOAuth? OAuth { get; init; }

    public bool IsLoopback => Host == "localhost" || System.Net.IPAddress.TryParse(Host, out var address) && System.Net.IPAddress.IsLoopback(address);

    public override string ToString() => $"mail server {Host}:{Port}";
}

/// <summary>An application of Microsoft Entra that may send mail.</summary>
/// <param name="TokenUrl">Where it gets access tokens.</param>
/// <param name="ClientId">Its ID.</param>
public sealed record SmtpOAuth(Uri TokenUrl, string ClientId);

/// <summary>A gateway of text messages.</summary>
/// <param name="Url">Takes messages by POST; for a named gateway, where its API begins.</param>
/// <param name="Token">Shown to it; null when it asks for none.</param>
public sealed record SmsSettings(Uri Url, string? Token)
{
    /// <summary>Whether borrowers get receipts, decisions and reminders, besides codes.</summary>
    public bool SendsNews { get; init; }

    /// <summary>The end of the address to which the gateway passes replies; null where it passes none.</summary>
    public string? ReplySecret { get; init; }

    /// <summary>What replies begin with on a shared short code.</summary>
    internal string? Keyword { get; init; }

    /// <summary>Null for a gateway that takes the node's own JSON.</summary>
    internal ISmsGateway? Gateway { get; init; }
    internal string? Account { get; init; }
    internal string? From { get; init; }

    /// <summary>The sender of codes, where it is not <see cref="From"/>.</summary>
    internal string? CodesFrom { get; init; }

    /// <summary>What to reply, as values for the texts that mention it.</summary>
    internal (string, object?)[] ReplyWords =>
        [("stop", $"{Keyword} STOP".TrimStart()), ("start", $"{Keyword} START".TrimStart())];

    /// <summary>Whether a text has one of the <see cref="ReplyWords"/>.</summary>
    internal static bool AsksForReply(string text) => text.Split(' ').Any(word => word is "STOP" or "START");

    internal IPost Open(string? publicUrl) =>
        Gateway is null ? new SmsPost(this) : new GatewayPost(Gateway, this, ReportsTo(publicUrl));

    /// <summary>Null for a node with a local name: Twilio would refuse every message for that address.</summary>
    internal string? ReportsTo(string? publicUrl) =>
        ReplySecret is not null && Uri.TryCreate(publicUrl, UriKind.Absolute, out var url)
        && url is { Scheme: "https", IsLoopback: false } && url.Host.Split('.') is [_, .., not "local"]
            ? $"{publicUrl.TrimEnd('/')}{CallbackPath}/{ReplySecret}"
            : null;

    internal const string CallbackPath = "/sms";

    public override string ToString() => $"SMS gateway {Url.Host}";
}

/// <summary>Whether it is asked if a certificate was revoked.</summary>
public enum RevocationCheck
{
    /// <summary>It is asked, and one that was revoked is refused; where nobody can be asked the certificate counts.</summary>
    WhenReachable,

    /// <summary>It is asked, and nothing is sent where nobody can be.</summary>
    Required,

    /// <summary>Nobody is asked.</summary>
    Off,
}
