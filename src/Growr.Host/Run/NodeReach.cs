using System.Net;
using Growr.Web.Http;

namespace Growr.Host.Run;

/// <summary>Tells a node that is in service from a trial on its own machine.</summary>
internal static class NodeReach
{
    /// <summary>
    /// Whether people on other machines can use the node. It does not matter which organizations it has at its start,
    /// because an operator can add a real one at any time. Peers do not count, because they enter no money.
    /// </summary>
    public static bool IsPublic(string publicUrl, IPEndPoint? api, HttpSettings http)
    {
        var hasPublicUrl = !new Uri(publicUrl).IsLoopback;
        var listensForOthers = api is not null && !IPAddress.IsLoopback(api.Address);
        var isBehindProxy = http.Proxies.Count > 0;
        return hasPublicUrl || listensForOthers || isBehindProxy;
    }
}
