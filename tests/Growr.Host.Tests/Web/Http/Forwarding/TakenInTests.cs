using System.Net;
using Growr.Web.Http.Forwarding;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Tests.Web.Http.Forwarding;

public sealed class TakenInTests
{
    [Theory]
    [InlineData("192.0.2.7", "https", "growr.example")]
    [InlineData("2001:db8::7", "https", "[2001:db8::1]:8443")]
    [InlineData("::ffff:192.0.2.7", "http", "localhost:8080")]
    public void The_home_sees_a_request_as_the_first_member_did(string address, string scheme, string host)
    {
        var first = new DefaultHttpContext { TraceIdentifier = "t-1" };
        first.Connection.RemoteIpAddress = IPAddress.Parse(address);
        (first.Request.Scheme, first.Request.Host) = (scheme, new HostString(host));
        using var onward = new HttpRequestMessage();
        // As its client wrote them, and as they are copied.
        foreach (var name in (string[])["X-Forwarded-For", "X-Forwarded-Proto", "X-Forwarded-Host", "X-Request-Id"])
            onward.Headers.TryAddWithoutValidation(name, ["203.0.113.9", "forged"]);
        TakenIn.Write(first, onward);

        var home = new DefaultHttpContext();
        foreach (var (name, values) in onward.Headers)
            home.Request.Headers[name] = values.ToArray();
        Assert.Equal("t-1", TakenIn.Read(home));
        Assert.Equal(IPAddress.Parse(address), home.Connection.RemoteIpAddress);
        Assert.Equal((scheme, host), (home.Request.Scheme, home.Request.Host.Value));
    }
}
