using System.CommandLine;
using System.Text;
using Growr.Actors.Common;
using Growr.Features.Rates;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Features.Integrations;
using Growr.Node.Running;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Tests.Features.Rates;

public sealed class RateSourceTests
{
    // In the forms of Coinbase and Yadio at once.
    internal const string Answer = """
        {"data":{"currency":"BTC","rates":{"KES":"13000000","USD":"100000"}},"BTC":{"KES":13200000,"USD":100000}}
        """;

    private static readonly Currency Kes = Currency.Parse("KES");
    private readonly SetClock _clock = new();

    [Theory]
    [InlineData("coinbase", """{"data":{"currency":"BTC","rates":{"X":"","KES":"11000000.5"}}}""", "11000000.5")]
    [InlineData("coinbase", """{"data":{"currency":"USD","rates":{"KES":"129"}}}""", null)]
    [InlineData("yadio", """{"BTC":{"XPT":null,"IRR":1e99,"KES":1.10000005e7},"base":"BTC"}""", "11000000.5")]
    [InlineData("yadio", """{"error":"currency not found"}""", null)]
    [InlineData("yadio", """{"BTC":{"KES":0}}""", null)]
    [InlineData("yadio", """{"BTC":{"KES":-1}}""", null)]
    [InlineData("bitpay", """{"data":[{"code":"BCH"},{"code":"KES","rate":11000000.5}]}""", "11000000.5")]
    [InlineData("bitpay", "<html>Just a moment</html>", null)]
    [InlineData("bitpay", "[7]", null)]
    public void A_broken_price_is_dropped_and_spoils_no_other(string source, string json, string? value) =>
        Assert.Equal(value, Read(source, json)?.RateOf("RBTC", Kes)?.Value);

    [Theory]
    [InlineData("USDT0", "KES", "130")]
    [InlineData("DOC", "SAT", "1000")]
    [InlineData("BTC", "DOC", "100000")]
    [InlineData("BTC", "UGX", null)]
    public void The_rate_of_a_dollar_comes_from_one_answer(string token, string currency, string? value) =>
        Assert.Equal(value, Read("coinbase", Answer)!.RateOf(token, Currency.Parse(currency))?.Value);

    [Theory]
    [InlineData(-60, -60)]
    [InlineData(60, 0)]
    public void An_answer_is_as_old_as_it_says_but_not_from_the_future(int said, int taken) =>
        Assert.Equal(_clock.Now.AddMinutes(taken), Read("yadio",
            $$"""{"BTC":{"KES":1},"timestamp":{{_clock.Now.AddMinutes(said).ToUnixTimeMilliseconds()}}}""")!.At);

    [Theory]
    [InlineData("a100 b103", "101.5 a, b")]
    [InlineData("a102 b100 c100.5", "100.5 a, b, c")]
    [InlineData("a100 b1000 c102", "101 a, c")]
    [InlineData("a100 b10 c102", "101 a, c")]
    [InlineData("a100 b103.01", null)]
    [InlineData("a100 b110 c120", null)]
    [InlineData("a100 a100", null)]
    [InlineData("a100", null)]
    public void Two_different_sources_must_agree(string said, string? median) => Assert.Equal(median,
        RateRules.Median(said.Split(' ').Select(one => new ExchangeRate("BTC", Kes, one[1..], one[..1], _clock.Now)),
            _clock.Now) is { } rate ? $"{rate.Value} {rate.Sources}" : null);

    [Theory]
    [InlineData("103", 0, false)]
    [InlineData("104", 0, true)]
    [InlineData("90", 0, false)]
    [InlineData("100 200", 0, true)]
    [InlineData("100 100 200", 0, false)]
    [InlineData("200", 10, null)]
    [InlineData("0", 0, null)]
    public void A_token_has_lost_its_peg_if_half_of_the_recent_sources_say_so(string each, int minutes, bool? isLost)
    {
        var lists = each.Split(' ').Select(price => Read("yadio", $$"""{"BTC":{"USD":100,"USDT":{{price}} } }""")!);
        Assert.Equal(isLost, RateRules.HasLostPeg("USDT0", lists, _clock.Now.AddMinutes(minutes)));
    }

    [Fact]
    public async Task Sources_are_asked_once_a_minute_and_an_answer_lasts_for_ten()
    {
        await using var server = await WebhookInbox.OpenAsync();
        var asked = 0;
        server.Answer = (_, http) => http.WriteAsync(Interlocked.Increment(ref asked) <= 2 ? Answer : "down");
        var cache = new PriceCache(At(server), _clock);
        Assert.All(await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => MedianAsync(0))), Assert.NotNull);
        Assert.Equal(("13100000", 2), (await MedianAsync(59), asked));
        Assert.Equal(("13100000", 4), (await MedianAsync(540), asked));
        Assert.Null(await MedianAsync(1));

        async Task<string?> MedianAsync(int secondsLater)
        {
            _clock.Now = _clock.Now.AddSeconds(secondsLater);
            return RateRules.Median(await cache.RatesAsync("BTC", Kes), _clock.Now)?.Value;
        }
    }

    [Theory]
    [InlineData("stalls")]
    [InlineData("floods")]
    [InlineData("fails")]
    [InlineData("is cached")]
    public async Task A_source_gives_nothing_when_it(string does)
    {
        await using var server = await WebhookInbox.OpenAsync();
        server.Answer = async (_, http) =>
        {
            (http.StatusCode, http.Headers.Age) = (does == "fails" ? 500 : 200, does == "is cached" ? "600" : "0");
            await http.WriteAsync(Answer.PadRight(does == "floods" ? 3_000_000 : 0));
            await Task.Delay(does == "stalls" ? 20_000 : 0, http.HttpContext.RequestAborted);
        };
        var settings = At(server) with { Within = TimeSpan.FromSeconds(does == "stalls" ? 0.1 : 60) };
        Assert.Empty(await new PriceCache(settings, _clock).RatesAsync("BTC", Kes));
    }

    [Theory]
    [InlineData("yadio", "at least two")]
    [InlineData("yadio YADIO=http://127.0.0.1/a", "twice")]
    [InlineData("yadio=http://127.0.0.1/a bitpay=http://127.0.0.1/a", "twice")]
    [InlineData("yadio kraken", "does not know")]
    [InlineData("yadio bitpay=http://rates.example", "https")]
    public void Options_that_cannot_give_a_safe_rate_are_refused(string sources, string why)
    {
        var (options, command) = (new RateOptions(), new Command("run"));
        options.AddTo(command);
        var typed = command.Parse([.. sources.Split(' ').Select(one => $"--rates={one}")]);
        Assert.Contains(why, Assert.Throws<UserError>(() => options.Read(typed)).Message, StringComparison.Ordinal);
    }

    internal static RateSettings At(WebhookInbox server) =>
        new([new("coinbase", server.Url), new("yadio", server.Url)]) { Within = TimeSpan.FromMinutes(1) };

    private PriceList? Read(string source, string json) =>
        RateSource.All.Single(one => one.Name == source).Read(Encoding.UTF8.GetBytes(json), _clock.Now);
}
