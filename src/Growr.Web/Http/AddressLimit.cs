using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Http;

/// <summary>So many requests from one address, before anything of a request is read. Of IPv6 the network counts, as a household has one.</summary>
internal sealed class AddressLimit(int requestsPerSecond) : IDisposable
{
    private const int NetworkBytes = 8;

    private readonly RequestLimit _limit = new(requestsPerSecond, "Too many requests from your address. Wait a second.");

    /// <exception cref="HttpProblem">429: too many came from there.</exception>
    public void Take(HttpContext http) => _limit.Take(http, NetworkOf(http.Connection.RemoteIpAddress ?? IPAddress.None).ToString());

    public void Dispose() => _limit.Dispose();

    internal static IPAddress NetworkOf(IPAddress address)
    {
        if (address.IsIPv4MappedToIPv6) return address.MapToIPv4();
        if (address.AddressFamily != AddressFamily.InterNetworkV6) return address;
        var bytes = address.GetAddressBytes();
        bytes.AsSpan(NetworkBytes).Clear();
        return new IPAddress(bytes);
    }
}
