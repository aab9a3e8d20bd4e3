using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Akka.Event;
using Akka.Remote.Hosting;
using Growr.Node.Running;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Clustering;

/// <summary>What a member shows to other members, and by what it knows them, as files in PEM.</summary>
/// <param name="Own">The member's certificate, for servers and clients, and its key.</param>
/// <param name="Authority">Who signs certificates of members, and signs for nobody else.</param>
public sealed record MemberTlsFiles(TlsFiles Own, string Authority);

/// <summary>
/// TLS between members: whoever shows a certificate of their authority is one of them, whatever its name. A renewed
/// certificate counts without a restart, another authority after one.
/// </summary>
/// <exception cref="UserError">A file cannot be used.</exception>
internal sealed class MemberTls(MemberTlsFiles files, TimeProvider clock, ILogger log)
{
    private readonly RenewedCertificate _own = new(files.Own, clock, log);
    private readonly X509Certificate2Collection _authority = Read(files.Authority);

    /// <summary>For a connection that another member opens.</summary>
    public SslServerAuthenticationOptions AsServer() =>
        new()
        {
            ServerCertificateContext = _own.Current,
            ClientCertificateRequired = true,
            CertificateChainPolicy = Policy(),
        };

    /// <summary>For all connections to other members.</summary>
    public SslClientAuthenticationOptions AsClient() =>
        new()
        {
            LocalCertificateSelectionCallback = (_, _, _, _, _) => _own.Current.TargetCertificate,
            CertificateChainPolicy = Policy(),
            RemoteCertificateValidationCallback = (_, _, _, wrong) =>
                (wrong & ~SslPolicyErrors.RemoteCertificateNameMismatch) == SslPolicyErrors.None,
        };

    /// <summary>For the actors of members, in both directions. They keep the certificate that they started with.</summary>
    public SslOptions AsActors() =>
        new()
        {
            X509Certificate = _own.Current.TargetCertificate,
            SuppressValidation = false,
            RequireMutualAuthentication = true,
            CustomValidator = (shown, _, peer, _, actors) =>
            {
                if (IsMember(shown))
                    return true;
                actors.Error("{0} was refused: its certificate is not of the members' authority.", peer);
                return false;
            },
        };

    private bool IsMember(X509Certificate2? shown)
    {
        if (shown is null)
            return false;
        using var chain = new X509Chain { ChainPolicy = Policy() };
        return chain.Build(shown);
    }

    private X509ChainPolicy Policy()
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        policy.CustomTrustStore.AddRange(_authority);
        return policy;
    }

    private static X509Certificate2Collection Read(string path)
    {
        var read = new X509Certificate2Collection();
        try
        {
            read.ImportFromPemFile(path);
        }
        catch (Exception wrong) when (wrong is CryptographicException or IOException or UnauthorizedAccessException) { }
        return read.Count > 0
            ? read
            : throw new UserError(
                $"{path} cannot be read, or has no certificate in PEM. Name the file with the certificate of the "
                    + "authority that signs for the members, such as members-ca.pem."
            );
    }
}
