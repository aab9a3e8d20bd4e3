using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Growr.Node.Running;

namespace Growr.Node.Clustering;

/// <summary>A certificate with its chain, and its key, as files in PEM.</summary>
public sealed record TlsFiles(string Certificate, string Key)
{
    /// <exception cref="UserError">A file is missing or holds no certificate, or the key is another's.</exception>
    internal SslStreamCertificateContext Read()
    {
        try
        {
            var chain = new X509Certificate2Collection();
            chain.ImportFromPemFile(Certificate);
            using var read = X509Certificate2.CreateFromPemFile(Certificate, Key);
            // TLS of Windows takes no key that is in the memory of this process alone, as one read from PEM is.
            return SslStreamCertificateContext.Create(X509CertificateLoader.LoadPkcs12(read.Export(X509ContentType.Pkcs12), null), chain);
        }
        catch (Exception wrong) when (wrong is CryptographicException or IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new UserError($"{Certificate} and {Key} cannot be read, or are not a certificate and its private key "
                + "in PEM.");
        }
    }
}
