using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Features.Rails.Providers.Rootstock;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Integrations;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Tests.Features.Rails.Rootstock;

/// <summary>The watcher alone, behind a proxy that counts its questions to anvil and can change the answers.</summary>
public abstract class ChainBench(Anvil anvil) : IClassFixture<Anvil>, IAsyncLifetime
{
    private RootstockChain? _chain;

    internal Anvil Peer => anvil;
    internal WebhookInbox Proxy { get; private set; } = null!;
    internal string Office { get; } = Anvil.NewAddress();
    internal string Place { get; } = Anvil.NewAddress();
    internal Dictionary<string, WatchedPlace> Places { get; } = [];
    internal ConcurrentQueue<string> Asked { get; } = [];
    internal Dictionary<string, Func<JsonNode, JsonNode?>> Lies { get; } = [];
    internal string? RefusedMethod { get; set; }
    internal string? Cursor { get; set; }
    internal string? Trouble { get; private set; }
    internal DateTimeOffset Since { get; set; }

    public async ValueTask InitializeAsync()
    {
        (Places[Office], Places[Place]) = (new(1, Branch.Capital, 0), new(1, Branch.Capital, 1));
        Proxy = await WebhookInbox.OpenAsync();
        Proxy.Answer = async (heard, http) =>
        {
            Asked.Enqueue(heard.Body);
            var method = $"{JsonNode.Parse(heard.Body)!["method"]}";
            var answer = method == RefusedMethod
                ? JsonNode.Parse("""{"error":{"code":-32601,"message":"No such method."}}""")!
                : await anvil.PassAsync(heard.Body);
            if (Lies.TryGetValue(method, out var lie))
                answer["result"] = lie(answer["result"]!.DeepClone());
            await http.WriteAsync(answer.ToJsonString());
        };
        Restart(anvil.Settings);
        Cursor = JsonSerializer.Serialize(RootstockCursor.At(await _chain!.TipAsync(default)));
    }

    public async ValueTask DisposeAsync()
    {
        _chain?.Dispose();
        await Proxy.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    internal void Restart(RootstockSettings settings)
    {
        _chain?.Dispose();
        _chain = new(settings with { Rpc = Proxy.Url }, TimeProvider.System);
    }

    internal async Task<List<Sighting>> PollAsync(int afterBlocks = 0)
    {
        if (afterBlocks > 0) await anvil.MineAsync(afterBlocks);
        var sighted = await new RootstockWatcher(_chain!, new(Cursor, Since, Places), default).PollAsync(0);
        (Cursor, Trouble) = (sighted.Cursor, sighted.Trouble);
        return [.. sighted.News, .. sighted.HasMore ? await PollAsync() : []];
    }

    internal int CountOf(string text) => Asked.Count(one => one.Contains(text, StringComparison.Ordinal));

    internal async Task WaitsAsync(string because) => Assert.Contains(because,
        (await Assert.ThrowsAsync<RailTroubleException>(() => PollAsync())).Message, StringComparison.Ordinal);
}
