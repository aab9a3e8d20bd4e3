using System.Net;
using Growr.Host.Tests.Backup;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Web.Api;

[Slow]
public sealed class StoredTokenTests : IDisposable
{
    private const string Operator = $"""email: "operator@node.example", password: "{ApiClient.Password}" """;
    private readonly DemoClock _clock = new(new(2026, 1, 12, 9, 0, 0, TimeSpan.Zero));
    private readonly TestFolder _folder = new();
    private ApiClient _first = null!;

    [Fact]
    public async Task A_restart_changes_neither_the_idle_limit_nor_the_lifetime()
    {
        ApiClient idle = null!;
        await RunAsync("data", async (node, anybody) =>
        {
            idle = await anybody.SignedInAsync("loginByEmail", Operator);
            _clock.Advance(TimeSpan.FromMinutes(8));
            Assert.True(await _first.IsInAsync());
            var id = ResumedSessionStories.TokenOf(_first).Session;
            await Wait.UntilAsync(
                async () => (await node.Sessions.Stored!.FindAsync(id))!.UsedAt == _clock.GetUtcNow());
        });
        _clock.Advance(TimeSpan.FromMinutes(4));
        await RunAsync("data", async (_, anybody) =>
        {
            Assert.False(await anybody.With(idle.Token).IsInAsync());
            Assert.True(await anybody.With(_first.Token).IsInAsync());
            _clock.Advance(TimeSpan.FromMinutes(3));
            Assert.False(await anybody.With(_first.Token).IsInAsync());
        });
    }

    [Fact]
    public async Task A_restore_brings_back_no_token_that_was_revoked_after_the_backup()
    {
        await RunAsync("data", async (_, _) =>
        {
            TestBackup.Of(At("data")).Restore(At("new"));
            await _first.DataAsync("mutation { logout }");
        });
        await RunAsync("new", async (_, anybody) => Assert.False(await anybody.With(_first.Token).IsInAsync()));
    }

    public void Dispose() => _folder.Dispose();

    private string At(string name) => Path.Combine(_folder.Path, name);

    private async Task RunAsync(string folder, Func<GrowrNode, ApiClient, Task> story)
    {
        var at = new IPEndPoint(IPAddress.Loopback, 0);
        await using var node = await OwnNode.StartAsync(new() { DataFolder = At(folder), Http = at, Clock = _clock });
        await using var api = await ApiServer.StartAsync(node, at);
        var anybody = new ApiClient(api.Endpoint);
        if (api.SetupCode is { } code)
            _first = await anybody.SignedInAsync("registerOperator", $"""setupCode: "{code}", name: "O", {Operator}""");
        await story(node, anybody);
    }
}
