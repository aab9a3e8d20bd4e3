using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Node.Outbound;

[Slow]
public sealed class OperatorHttpTests
{
    [Fact]
    public async Task Places_of_the_operator_are_asked_by_the_proxy_that_the_environment_names()
    {
        using var folder = new TestFolder();
        using var proxy = new TcpListener(IPAddress.Loopback, 0);
        proxy.Start();
        var providers = Path.Combine(folder.Path, "social.json");
        await File.WriteAllTextAsync(
            providers,
            JsonSerializer.Serialize(
                new[]
                {
                    new
                    {
                        name = "far",
                        issuer = "https://id.invalid",
                        clientId = "growr",
                        clientSecret = "secret",
                        redirectUris = new[] { "https://app.invalid/signed-in" },
                    },
                }
            )
        );
        await using var growr = GrowrProcess.StartWith(
            new Dictionary<string, string> { ["HTTPS_PROXY"] = $"http://{proxy.LocalEndpoint}" },
            [
                "run",
                "--data",
                Path.Combine(folder.Path, "data"),
                "--listen",
                "127.0.0.1:0",
                "--http",
                "127.0.0.1:0",
                "--social",
                providers,
                "--json",
            ]
        );
        var client = new ApiClient(new Uri((await growr.JsonAsync()).GetProperty("http").GetString()!));
        var begun = client.CodeAsync(
            """mutation { beginSocialLogin(commandId: "b1", provider: "far", redirectUri: "https://app.invalid/signed-in") { url } }"""
        );
        using (
            var asked = await proxy
                .AcceptTcpClientAsync(TestContext.Current.CancellationToken)
                .AsTask()
                .WaitAsync(TimeSpan.FromSeconds(60))
        )
        {
            using var lines = new StreamReader(asked.GetStream());
            Assert.Equal(
                "CONNECT id.invalid:443 HTTP/1.1",
                await lines.ReadLineAsync(TestContext.Current.CancellationToken)
            );
        }
        proxy.Stop();
        Assert.Equal("RAIL_UNAVAILABLE", await begun);
        await growr.SignalAsync("TERM");
        await growr.EndAsync();
    }
}
