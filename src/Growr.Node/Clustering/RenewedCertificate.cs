using System.Net.Security;
using Growr.Node.Running;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Clustering;

/// <summary>
/// The API's certificate as its files have it: they are looked at once a minute when somebody connects, so that a renewed certificate counts without a restart. While the files do not fit
/// together, as in the middle of a renewal, the one before is used.
/// </summary>
/// <param name="files">Read when this is made.</param>
/// <param name="clock">For the minute.</param>
/// <param name="log">Hears of files that cannot be used.</param>
/// <exception cref="UserError">The files are no certificate and its key.</exception>
internal sealed class RenewedCertificate(TlsFiles files, TimeProvider clock, ILogger log)
{
    private readonly Lock _turn = new();
    private (byte[] Certificate, byte[] Key)? _seen = Contents(files);
    private SslStreamCertificateContext _current = files.Read();
    private DateTimeOffset _nextLook = clock.GetUtcNow() + Pause;

    public SslStreamCertificateContext Current
    {
        get
        {
            lock (_turn)
            {
                if (clock.GetUtcNow() < _nextLook)
                    return _current;
                _nextLook = clock.GetUtcNow() + Pause;
                if (
                    Contents(files) is not { } now
                    || _seen is { } seen
                        && now.Certificate.AsSpan().SequenceEqual(seen.Certificate)
                        && now.Key.AsSpan().SequenceEqual(seen.Key)
                )
                    return _current;
                try
                {
                    (_current, _seen) = (files.Read(), now);
                }
                catch (UserError wrong)
                {
                    log.LogWarning("{Reason} The previous certificate stays in use.", wrong.Message);
                }
                return _current;
            }
        }
    }

    private static (byte[] Certificate, byte[] Key)? Contents(TlsFiles files)
    {
        try
        {
            return (File.ReadAllBytes(files.Certificate), File.ReadAllBytes(files.Key));
        }
        catch (Exception away) when (away is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static readonly TimeSpan Pause = TimeSpan.FromMinutes(1);
}
