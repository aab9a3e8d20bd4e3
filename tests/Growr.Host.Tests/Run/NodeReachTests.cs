using System.Net;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Run;

/// <summary>Which nodes need backups. These tests listen on no address.</summary>
public sealed class NodeReachTests
{
    [Theory]
    [InlineData(NodeSettings.PublicUrlDefault, null, null, false)]
    [InlineData(NodeSettings.PublicUrlDefault, "127.0.0.1:8080", null, false)]
    [InlineData("http://127.0.0.1:8080", "127.0.0.1:8080", null, false)]
    [InlineData("http://[::1]:8080", "[::1]:8080", null, false)]
    [InlineData("https://loans.example.org", "127.0.0.1:8080", null, true)]
    [InlineData("https://loans.example.org", null, null, true)]
    [InlineData("https://umbrel.local:4974", "127.0.0.1:8080", null, true)]
    [InlineData(NodeSettings.PublicUrlDefault, "0.0.0.0:443", null, true)]
    [InlineData(NodeSettings.PublicUrlDefault, "127.0.0.1:8080", "127.0.0.1", true)]
    public void A_node_is_public_by_its_URL_its_address_or_a_proxy(
        string publicUrl, string? api, string? proxy, bool isPublic)
    {
        var http = new HttpSettings(null, 0) { Proxies = proxy is null ? [] : [KnownProxies.Parse(proxy)] };

        Assert.Equal(isPublic, NodeReach.IsPublic(publicUrl, api is null ? null : IPEndPoint.Parse(api), http));
    }

    [Theory, InlineData("--json"), InlineData("--require-backups=false")]
    public async Task A_public_node_without_backups_says_what_to_set_and_writes_nothing(string option)
    {
        using var folder = new TestFolder();

        var refused = await InProcess.RunAsync("run", "--data", folder.Path, "--listen", "127.0.0.1:0",
            "--public-url", "https://loans.example.org", option);

        refused.Fails("--backup-to or GROWR_BACKUP_TO", UserError.Usage);
        Assert.Empty(Directory.GetFileSystemEntries(folder.Path));
    }
}
