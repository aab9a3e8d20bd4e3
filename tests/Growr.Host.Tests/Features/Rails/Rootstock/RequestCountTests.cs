using System.Text.Json;
using Growr.Features.Rails.Providers.Rootstock;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Integrations;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;

namespace Growr.Host.Tests.Features.Rails.Rootstock;

/// <summary>A simulated chain with a block every 25 seconds. In each one a stranger uses a known token.</summary>
[Slow]
public sealed class RequestCountTests(ITestOutputHelper output)
{
    private const int PollSeconds = 5, BlockSeconds = 25, DaySeconds = 86_400, FirstHeight = 100;
    private static readonly DollarToken Token = DollarToken.OfMainChain[0];

    private readonly FakeTimeProvider _clock = new();
    private int _height = FirstHeight, _requests;

    [Theory]
    [InlineData(1)]
    [InlineData(50)]
    public Task Idle_organizations_ask_less_often_than_a_hosted_node_allows(int count) => CountAsync(count, 2_000);

    [Theory, Requires(Need.Deep)]
    [InlineData(1)]
    [InlineData(50)]
    public Task Over_a_whole_day_they_make_fewer_than_25_000_requests(int count) => CountAsync(count, DaySeconds);

    private async Task CountAsync(int organizations, int seconds)
    {
        await using var server = await WebhookInbox.OpenAsync();
        server.Answer = (heard, http) =>
            http.WriteAsync(JsonSerializer.Serialize(new { result = Answer(JsonElement.Parse(heard.Body)) }));
        using var rail = new RootstockRail(new(server.Url, 33, [Token]), _clock);
        var start = JsonSerializer.Serialize(RootstockCursor.At(new(_height, HashAt(_height), "", default)));
        var offices = Enumerable.Range(0, organizations).Select(number => (
            Adapter: rail.Open(new(new($"office{number}"), rail, 0, new Dictionary<string, string>())),
            Watch: new Watch(start, default, Enumerable.Range(0, 30)
                .ToDictionary(_ => Anvil.NewAddress(), at => new WatchedPlace(1, Branch.Capital, at))))).ToArray();
        for (var passed = 0; passed < seconds; passed += PollSeconds)
        {
            _height = FirstHeight + (passed / BlockSeconds);
            foreach (var (at, (adapter, watch)) in offices.Index())
                offices[at].Watch = watch with { Cursor = (await adapter.WatchAsync(watch, default))!.Cursor };
            _clock.Advance(TimeSpan.FromSeconds(PollSeconds));
        }

        var perDay = (long)_requests * DaySeconds / seconds;
        output.WriteLine($"{organizations} organizations: {_requests} requests in {seconds} s, or {perDay} a day");
        Assert.InRange(perDay, 0, 25_000);
        Assert.All(offices.Select(one => JsonSerializer.Deserialize<RootstockCursor>(one.Watch.Cursor!)!), cursor =>
        {
            Assert.InRange(cursor.Height, _height - 1, _height);
            Assert.InRange(_height - cursor.Sweep.From, 0, DaySeconds / BlockSeconds - 100);
        });
    }

    private object Answer(JsonElement call)
    {
        Interlocked.Increment(ref _requests);
        var first = call.GetProperty("params").EnumerateArray().FirstOrDefault();
        return call.GetProperty("method").GetString() switch
        {
            "eth_chainId" => "0x21",
            "eth_call" => "0x6",
            "eth_getBalance" or "eth_getTransactionCount" => "0x0",
            "eth_getLogs" => new[] { new { blockHash = first.GetProperty("blockHash"), transactionHash = HashAt(0) } },
            _ => BlockAt(first.ValueEquals("latest") ? _height : (int)ChainJson.Number(first)),
        };
    }

    private static object BlockAt(int height) => new
    {
        number = $"0x{height:x}",
        hash = HashAt(height),
        parentHash = HashAt(height - 1),
        timestamp = "0x0",
        logsBloom = "0x" + new string('f', 512),
        transactions = Array.Empty<object>(),
    };

    private static string HashAt(int height) => $"0x{height:x64}";
}
