using System.Net;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;
using Microsoft.AspNetCore.Connections;

namespace Growr.Host.Tests.Web.Http;

public sealed class KnownProxiesTests
{
    [Theory]
    [InlineData(true, "10.73.49.0/24", "172.17.0.2", "192.168.1.7", "127.0.0.1", "fd00::/64")]
    [InlineData(false)]
    [InlineData(false, "192.0.2.7")]
    [InlineData(false, "10.0.0.2", "192.0.2.7")]
    [InlineData(false, "0.0.0.0/0")]
    [InlineData(false, "10.0.0.0/7")]
    [InlineData(false, "::/0")]
    public void Without_tls_a_proxy_is_in_the_network_of_the_node(bool isNear, params string[] proxies) =>
        Assert.Equal(isNear, proxies.Select(KnownProxies.Parse).ToList().AreNear());

    [Theory]
    [InlineData("10.73.49.2", true)]
    [InlineData("::ffff:10.73.49.2", true)]
    [InlineData("127.0.0.1", true)]
    [InlineData("::ffff:127.0.0.1", true)]
    [InlineData("10.73.50.2", false)]
    public async Task Without_tls_nobody_else_is_let_in(string from, bool isLetIn)
    {
        var isIn = false;
        await KnownProxies.Only([KnownProxies.Parse("10.73.49.0/24")])(_ =>
        {
            isIn = true;
            return Task.CompletedTask;
        })(new DefaultConnectionContext { RemoteEndPoint = new IPEndPoint(IPAddress.Parse(from), 4711) });
        Assert.Equal(isLetIn, isIn);
    }

    [Theory]
    [InlineData("not the address of a proxy", "10.73.49.0/33")]
    [InlineData("not the address of a proxy", "proxy")]
    [InlineData("HTTP without TLS is allowed on loopback only", "192.0.2.7")]
    public async Task Another_proxy_is_refused(string told, string proxy)
    {
        using var folder = new TestFolder();
        var refused = await InProcess.RunAsync(
            "run",
            "--data",
            folder.Path,
            "--http",
            "0.0.0.0:8080",
            "--http-proxy",
            proxy
        );
        Assert.Contains(told, refused.Error(UserError.Usage), StringComparison.Ordinal);
    }

    /// <summary>In a network of its own, where addresses are nobody else's.</summary>
    [Fact, Requires(Need.Root, Need.Tools)]
    public async Task A_node_without_tls_answers_its_proxy_and_nobody_else()
    {
        using var folder = new TestFolder();
        var program = Path.Combine(AppContext.BaseDirectory, "growr");
        const string alone = """unshare --map-root-user --net bash -euo pipefail -c "$script" """;
        await Bash.RunAsync(
            alone,
            folder.Path,
            ("program", program),
            (
                "script",
                """
                ip link set lo up
                ip address add 10.73.49.2/32 dev lo
                ip address add 10.73.50.2/32 dev lo
                "$program" run --data data --listen 127.0.0.1:0 --http 0.0.0.0:8080 --http-proxy 10.73.49.0/24 \
                  --backup-to backups >said 2>&1 &
                trap 'kill -TERM $!; wait' EXIT
                until curl -sf http://127.0.0.1:8080/health/ready; do kill -0 $! || { cat said; exit 1; }; sleep 0.2; done
                curl -sf --interface 10.73.49.2 http://10.73.49.2:8080/health/live
                if curl -s --interface 10.73.50.2 http://10.73.49.2:8080/health/live; then exit 1; fi
                """
            )
        );
    }
}
