using Growr.Actors.Common;
using Growr.Features.Relays;
using Growr.Node.Outbound;

namespace Growr.Host.Tests.Features.Relays;

[Requires(Need.Node)]
public sealed class RelayConnectionTests(TestRelay relay) : IClassFixture<TestRelay>, IDisposable
{
    private readonly OutsideWeb _web = new(isLoopbackAllowed: true);
    private readonly NostrKey _key = NostrKey.New();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private static long Now => TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();

    private NostrFilter Ours => new(1) { Author = _key.Public };

    [Fact]
    public async Task Nostr_tools_reads_an_event_with_every_kind_of_letter()
    {
        const string text = "\"a\" \\ / <é> & 🌽\n\r\t\b\f\u0001\u007f\u2028";
        using var line = await OpenAsync("honest");
        Assert.True((await line.PublishAsync(_key.Sign(1, Now, [], text), Stop))?.IsAccepted);
        Assert.Equal(text, Assert.Single(await relay.ReadAsync(1, _key.Public)).Text("content"));
    }

    [Fact]
    public async Task Nostr_tools_decrypts_texts_at_the_edges_of_the_padding()
    {
        var secret = new string('1', 64);
        var talk = Nip44.Between(_key, NostrKey.From(Convert.FromHexString(secret))!.Public);
        foreach (var length in (int[])[1, 32, 33, 256, 257, 515, 1025, 65_535])
        {
            var payload = talk.Encrypt(new string('x', length));
            var read = await relay.CallAsync("decrypt", new { secret, from = _key.Public, payload });
            Assert.Equal((length, length), (read.GetString()!.Length, talk.Decrypt(payload)!.Length));
        }
    }

    [Fact]
    public async Task Questions_at_the_same_time_get_their_own_answers()
    {
        using var line = await OpenAsync("honest");
        await Task.WhenAll(Enumerable.Range(0, 8).Select(number => Task.Run(async () =>
        {
            var request = _key.Sign(23194, Now, [], $"{number}");
            var asked = line.AskAsync(request, new NostrFilter(7) { RefersTo = [request.Id] }, line.Patience, Stop);
            await line.PublishAsync(_key.Sign(7, Now, [["e", request.Id]], $"{number}"), Stop);
            Assert.Equal($"{number}", (await asked).Match?.Content);
        }, Stop)));
    }

    [Fact]
    public async Task Forged_repeated_and_unasked_events_are_left_out()
    {
        using var line = await OpenAsync("lie");
        await line.PublishAsync(_key.Sign(1, Now, [], "ours"), Stop);
        await line.PublishAsync(NostrKey.New().Sign(1, Now, [], "theirs"), Stop);
        Assert.Equal("ours", Assert.Single((await line.FindAsync(Ours, Stop))!).Content);
    }

    [Theory]
    [InlineData("huge")]
    [InlineData("flood")]
    public async Task A_relay_that_sends_too_much_loses_the_connection(string behaviour)
    {
        using var line = await OpenAsync(behaviour);
        Assert.Null(await line.FindAsync(Ours, Stop));
        Assert.False(line.IsOpen);
        Assert.Null(await line.FindAsync(Ours, Stop));
    }

    [Fact]
    public async Task A_relay_that_stalls_gives_no_answer()
    {
        using var line = await OpenAsync("stall");
        line.Patience = TimeSpan.FromMilliseconds(100);
        Assert.Null(await line.FindAsync(Ours, Stop));
    }

    [Fact]
    public async Task A_refusal_has_its_reason_and_is_not_an_empty_answer()
    {
        using var line = await OpenAsync("refuse");
        Assert.Equal(new(false, "blocked: pay first"), await line.PublishAsync(_key.Sign(1, Now, [], "a"), Stop));
        Assert.Null(await line.FindAsync(Ours, Stop));
    }

    [Fact]
    public async Task A_stranger_cannot_name_a_relay_on_this_machine()
    {
        using var web = new OutsideWeb(isLoopbackAllowed: false);
        Assert.Null(await RelayConnection.OpenAsync(relay.Url, web, Stop));
    }

    public void Dispose() => _web.Dispose();

    private async Task<RelayConnection> OpenAsync(string behaviour)
    {
        await relay.BehaveAsync(behaviour);
        return (await RelayConnection.OpenAsync(relay.Url, _web, Stop))!;
    }
}
