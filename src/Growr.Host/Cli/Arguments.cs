using System.CommandLine.Parsing;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;

namespace Growr.Host.Cli;

/// <summary>Reading what people type; a mistake is a usage error that says what was expected.</summary>
public static class Arguments
{
    public static CoreKey Key(string text) => CoreKey.TryParse(text, out var key)
        ? key
        : throw new UserError($"\"{text}\" is not a book key. A key has 52 characters (z-base-32) or 64 (hex); growr demo prints some.", UserError.Usage);

    /// <summary>Where a peer is.</summary>
    public static IPEndPoint Peer(string text) => Endpoint(text, portMin: 1) ?? throw new UserError(
        $"\"{text}\" is not the address of a peer. Write HOST:PORT with an IP address or localhost, such as "
            + "127.0.0.1:49737.", UserError.Usage);

    /// <summary>Where to listen; port 0 takes any free one.</summary>
    public static IPEndPoint Listen(string text) => Endpoint(text, portMin: 0) ?? throw new UserError(
        $"\"{text}\" is not an address to listen on. Write HOST:PORT with an IP address or localhost, such as "
            + "127.0.0.1:49737; port 0 takes a free port.",
        UserError.Usage);

    /// <summary>Where to take datagrams, which the DHT does over IPv4 only; port 0 takes any free one.</summary>
    public static IPEndPoint Datagrams(string text) => Endpoint4(text, portMin: 0) ?? throw new UserError(
        $"\"{text}\" is not an address to listen on for the DHT. Write HOST:PORT with an IPv4 address or localhost, "
            + "such as 127.0.0.1:49737; port 0 takes a free port.",
        UserError.Usage);

    /// <summary>Where others reach a node of the DHT.</summary>
    public static IPEndPoint Reached(string text) => Endpoint4(text, portMin: 1) is { } address && !address.Address.Equals(IPAddress.Any)
        ? address
        : throw new UserError($"\"{text}\" is not an address that others can reach. Write HOST:PORT with the IPv4 "
            + "address that they see, such as 203.0.113.7:49737.", UserError.Usage);

    /// <summary>A whole number from 0.</summary>
    public static ulong? Count(ArgumentResult typed)
    {
        var text = typed.Tokens[0].Value;
        if (ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var count)) return count;
        typed.AddError($"\"{text}\" is not a count. Write a whole number without a sign, such as 10.");
        return null;
    }

    /// <summary>Where others reach the API: https, or http on this machine alone; without a slash at the end.</summary>
    public static string? PublicUrl(ArgumentResult typed)
    {
        var text = typed.Tokens[0].Value.TrimEnd('/');
        if (Uri.TryCreate(text, UriKind.Absolute, out var url) && (url.Scheme == Uri.UriSchemeHttps || (url.Scheme == Uri.UriSchemeHttp && url.IsLoopback))
            && url is { Query: "", Fragment: "", UserInfo: "" }) return text;
        typed.AddError($"\"{text}\" is not an address that others can reach. Write https://HOST, with a path if there "
            + "is one, such as https://loans.example.org.");
        return null;
    }

    private static IPEndPoint? Endpoint4(string text, int portMin) =>
        Endpoint(text, portMin) is { AddressFamily: AddressFamily.InterNetwork } address ? address : null;

    private static IPEndPoint? Endpoint(string text, int portMin)
    {
        var colon = text.LastIndexOf(':');
        if (colon > 0 && int.TryParse(text[(colon + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out var port) && port >= portMin && port <= IPEndPoint.MaxPort)
        {
            var host = text[..colon].Trim('[', ']');
            if (host == "localhost") return new IPEndPoint(IPAddress.Loopback, port);
            if (IPAddress.TryParse(host, out var address)) return new IPEndPoint(address, port);
        }
        return null;
    }
}
