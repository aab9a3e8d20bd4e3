using System.Net;
using Microsoft.AspNetCore.Connections;

namespace Growr.Web.Http;

/// <summary>Proxies in front of this node, by their addresses or by the network in which containers get one.</summary>
internal static class KnownProxies
{
    /// <exception cref="UserError">Neither an address nor a network.</exception>
    public static IPNetwork Parse(string text) => Parse(text, "a proxy");

    /// <inheritdoc cref="Parse(string)"/>
    public static IPNetwork Parse(string text, string whose)
    {
        if (IPNetwork.TryParse(text, out var network))
            return network;
        if (IPAddress.TryParse(text, out var one))
            return new IPNetwork(one, one.GetAddressBytes().Length * 8);
        throw new UserError(
            $"\"{text}\" is not the address of {whose}. Write an IP address, such as 10.0.0.2, or "
                + "a network, such as 10.73.49.0/24.",
            UserError.Usage
        );
    }

    public static bool Include(this IReadOnlyList<IPNetwork> proxies, IPAddress address)
    {
        var plain = Plain(address);
        return proxies.Any(proxy => proxy.Contains(plain));
    }

    /// <summary>Whether there are any, and all of them in networks that nobody outside reaches.</summary>
    public static bool AreNear(this IReadOnlyList<IPNetwork> proxies) =>
        proxies.Count > 0
        && proxies.All(proxy =>
            Near.Any(near => near.PrefixLength <= proxy.PrefixLength && near.Contains(proxy.BaseAddress))
        );

    /// <summary>
    /// Lets in proxies and this machine, before a byte is read. Anybody else would show passwords on the way, as these
    /// connections are not encrypted.
    /// </summary>
    public static Func<ConnectionDelegate, ConnectionDelegate> Only(IReadOnlyList<IPNetwork> proxies) =>
        next =>
            connection =>
                connection.RemoteEndPoint is IPEndPoint { Address: var from }
                && (IPAddress.IsLoopback(Plain(from)) || proxies.Include(from))
                    ? next(connection)
                    : Task.CompletedTask; // who returns without asking the next one ends the connection

    private static IPAddress Plain(IPAddress address) => address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;

    private static readonly IPNetwork[] Near =
    [
        IPNetwork.Parse("10.0.0.0/8"),
        IPNetwork.Parse("172.16.0.0/12"),
        IPNetwork.Parse("192.168.0.0/16"),
        IPNetwork.Parse("127.0.0.0/8"),
        IPNetwork.Parse("::1/128"),
        IPNetwork.Parse("fc00::/7"),
    ];
}
