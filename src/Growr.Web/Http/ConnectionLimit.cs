using System.Collections.Concurrent;
using System.Net;
using Microsoft.AspNetCore.Connections;

namespace Growr.Web.Http;

/// <summary>
/// So many connections at once from one network, before a byte of them is read: one host alone cannot take all there are. This machine and known proxies stand for many clients
/// and are not counted.
/// </summary>
internal sealed class ConnectionLimit(IReadOnlyList<IPNetwork> proxies)
{
    /// <summary>A tenth of all. A village behind one address of its phone company has fewer open at a time.</summary>
    public const int OfOneNetworkMax = 200;

    private readonly ConcurrentDictionary<string, int> _open = [];

    public ConnectionDelegate Before(ConnectionDelegate next) => async connection =>
    {
        var address = (connection.RemoteEndPoint as IPEndPoint)?.Address;
        if (CallerReader.FromOf(address) is not { } network || proxies.Include(address!))
        {
            await next(connection);
            return;
        }
        try
        {
            // Who returns without asking the next one ends the connection.
            if (_open.AddOrUpdate(network, 1, (_, open) => open + 1) <= OfOneNetworkMax) await next(connection);
        }
        finally
        {
            if (_open.AddOrUpdate(network, 0, (_, open) => open - 1) == 0) _open.TryRemove(KeyValuePair.Create(network, 0));
        }
    };
}
