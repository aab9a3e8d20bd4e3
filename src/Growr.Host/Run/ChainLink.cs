using System.Net;
using System.Net.Sockets;
using Growr.Node.Outbound;
using Growr.Node.Running;

namespace Growr.Host.Run;

/// <summary>Growr believes its chain nodes, so somebody on the way to one could invent payments.</summary>
internal static class ChainLink
{
    /// <exception cref="UserError">The address is reached over the internet without TLS.</exception>
    public static void RequireSafe(Uri url, string option)
    {
        if (url.Scheme == Uri.UriSchemeHttp && AddressesOf(url) is [_, ..] addresses && addresses.All(PublicAddress.Is))
            throw new UserError(
                $"{option} would cross the internet unencrypted. Use https, or a private link.", UserError.Usage);
    }

    private static IPAddress[] AddressesOf(Uri url)
    {
        if (IPAddress.TryParse(url.IdnHost, out var address))
            return [address];
        try { return Dns.GetHostAddresses(url.IdnHost); }
        // The name of a container is unknown until that has started.
        catch (SocketException) { return []; }
    }
}
