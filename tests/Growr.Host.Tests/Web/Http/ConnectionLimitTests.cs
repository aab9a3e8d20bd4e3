using System.Net;
using Growr.Web.Http;
using Microsoft.AspNetCore.Connections;

namespace Growr.Host.Tests.Web.Http;

public sealed class ConnectionLimitTests
{
    private readonly TaskCompletionSource _closed = new();
    private readonly ConnectionDelegate _limited;
    private int _let;

    public ConnectionLimitTests() => _limited = new ConnectionLimit([IPNetwork.Parse("198.51.100.7/32")]).Before(_ =>
    {
        _let++;
        return _closed.Task;
    });

    [Fact]
    public async Task One_network_has_so_many_connections_at_once_while_others_come_in()
    {
        var open = Enumerable.Range(0, ConnectionLimit.OfOneNetworkMax).Select(_ => FromAsync("2001:db8::1")).ToList();
        Assert.True(FromAsync("2001:db8::2").IsCompleted);      // the same household: ended at once
        open.Add(FromAsync("2001:db8:0:1::1"));
        Assert.Equal(open.Count, _let);
        _closed.SetResult();
        await Task.WhenAll(open);
        await FromAsync("2001:db8::2");
        Assert.Equal(open.Count + 1, _let);
    }

    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("198.51.100.7")]
    [InlineData("::ffff:198.51.100.7")]
    public void This_machine_and_known_proxies_stand_for_many(string address)
    {
        for (var i = 0; i <= ConnectionLimit.OfOneNetworkMax; i++) Assert.False(FromAsync(address).IsCompleted);
    }

    private Task FromAsync(string address) => _limited(new DefaultConnectionContext { RemoteEndPoint = new IPEndPoint(IPAddress.Parse(address), 4711) });
}
