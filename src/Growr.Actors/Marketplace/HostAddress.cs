using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace Growr.Actors.Marketplace;

/// <summary>Addresses of nodes, written HOST:PORT with a name or an IP address.</summary>
public static class HostAddress
{
    public static bool TryParse(string? text, [NotNullWhen(true)] out DnsEndPoint? address)
    {
        address = null;
        if (text?.LastIndexOf(':') is not (> 0 and <= HostCharsMax and var colon)
            || !ushort.TryParse(text.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var port))
            return false;
        var host = text[..colon];
        if (port == 0 || !System.Text.Ascii.IsValid(host) || Uri.CheckHostName(host) == UriHostNameType.Unknown
            || (host.Contains(':') && host[0] != '['))
            return false;
        address = new DnsEndPoint(host.Trim('[', ']'), port);
        return true;
    }

    public static string Format(DnsEndPoint address) =>
        address.Host.Contains(':') ? $"[{address.Host}]:{address.Port}" : $"{address.Host}:{address.Port}";

    /// <summary>Names the block around an address. IPv6 takes twice the bits, so a /24 stands beside a /48.</summary>
    /// <param name="address">Any address.</param>
    /// <param name="bits">16, 24 or 32.</param>
    public static string BlockOf(IPAddress address, int bits)
    {
        var plain = address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
        var bytes = plain.AddressFamily == AddressFamily.InterNetwork ? bits / 8 : bits / 4;
        return Convert.ToHexStringLower(plain.GetAddressBytes(), 0, bytes);
    }

    private const int HostCharsMax = 253;
}
