using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using MailKit.Net.Smtp;

namespace Growr.Features.Accounts.Delivery;

/// <summary>A client that checks as told whether the mail server's certificate was revoked. By itself MailKit sends nothing where that cannot be found out.</summary>
internal sealed class CheckedSmtpClient(RevocationCheck check) : SmtpClient
{
    protected override SslClientAuthenticationOptions GetSslClientAuthenticationOptions(
        string host,
        RemoteCertificateValidationCallback remoteCertificateValidationCallback
    )
    {
        var options = base.GetSslClientAuthenticationOptions(host, remoteCertificateValidationCallback);
        options.CertificateChainPolicy = PolicyOf(check);
        return options;
    }

    /// <summary>What is asked of a certificate beside being valid.</summary>
    internal static X509ChainPolicy PolicyOf(RevocationCheck check) =>
        new()
        {
            RevocationMode = check == RevocationCheck.Off ? X509RevocationMode.NoCheck : X509RevocationMode.Online,
            RevocationFlag = X509RevocationFlag.ExcludeRoot,
            VerificationFlags =
                check == RevocationCheck.Required
                    ? X509VerificationFlags.NoFlag
                    : X509VerificationFlags.IgnoreEndRevocationUnknown
                        | X509VerificationFlags.IgnoreCertificateAuthorityRevocationUnknown
                        | X509VerificationFlags.IgnoreRootRevocationUnknown,
            UrlRetrievalTimeout = TimeSpan.FromSeconds(10),
        };
}
