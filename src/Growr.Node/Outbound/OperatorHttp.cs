using System.Net;
using System.Net.Sockets;

namespace Growr.Node.Outbound;

/// <summary>Asks places that the operator named at the start, such as an identity provider or an SMS gateway. What others name goes by <see cref="OutsideWeb"/>.</summary>
internal static class OperatorHttp
{
    /// <summary>A client for one place. It follows no redirects, since requests carry secrets.</summary>
    /// <param name="place">The place, or another one of the same owner.</param>
    /// <param name="within">How long an answer may take.</param>
    public static HttpClient To(Uri place, TimeSpan within) =>
        new(
            new SocketsHttpHandler
            {
                AllowAutoRedirect = false,
                UseCookies = false,
                // As HTTPS_PROXY and NO_PROXY say, or the system; what is on this machine never leaves it.
                UseProxy = !place.IsLoopback,
                // Whoever says nothing about codings may get any (RFC 9110, 12.5.3).
                AutomaticDecompression = DecompressionMethods.All,
                // A name may lead to another address by then.
                PooledConnectionLifetime = TimeSpan.FromMinutes(5),
                ConnectCallback = async (wanted, stop) =>
                    new NetworkStream(
                        await HostConnection.OpenAsync(
                            await Dns.GetHostAddressesAsync(wanted.DnsEndPoint.Host, stop),
                            wanted.DnsEndPoint.Port,
                            stop
                        ),
                        ownsSocket: true
                    ),
            }
        )
        {
            Timeout = within,
            MaxResponseContentBufferSize = BytesMax,
            DefaultRequestHeaders = { { "User-Agent", UserAgent } },
        };

    /// <summary>Some places answer nobody who does not say who he is (RFC 9110, 10.1.5).</summary>
    public const string UserAgent = "Growr";

    private const int BytesMax = 256 * 1024;
}
