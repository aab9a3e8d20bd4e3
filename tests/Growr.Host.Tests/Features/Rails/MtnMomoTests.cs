using Growr.Actors.Rails;
using Growr.Features.Rails.Providers;

namespace Growr.Host.Tests.Features.Rails;

public sealed class MtnMomoTests : IAsyncLifetime
{
    private static readonly CancellationToken Never = CancellationToken.None;
    private readonly ProviderBench _bench = new();

    public async ValueTask InitializeAsync() => await _bench.StartAsync();

    public ValueTask DisposeAsync() => _bench.DisposeAsync();

    [Fact, Requires(Need.Node)]
    public async Task A_prompt_is_paid_checked_and_refunded_in_the_currency_of_the_account()
    {
        var momo = await ConnectedAsync();
        var paid = await EndOfAsync(momo, _bench.Order(OrderKind.Prompt, "A&B'1"));
        Assert.Equal(ProviderBench.Kes("500"), paid.Amount);
        var check = await momo.AskAsync(_bench.Order(OrderKind.Check) with { Ticket = paid.Ticket }, Never);
        Assert.Equal(paid with { Ticket = null }, check);
        var refund = await EndOfAsync(momo, _bench.Order(OrderKind.Return) with { Ticket = paid.Ticket });
        Assert.Equal(RailOutcome.Done, refund.Outcome);
    }

    [Fact, Requires(Need.Node)]
    public async Task A_payout_that_is_sent_again_with_an_expired_token_is_paid_once()
    {
        var (momo, order) = (await ConnectedAsync(), _bench.Order(OrderKind.Payout));
        Assert.Equal(RailOutcome.NotFound, (await momo.AskAsync(order, Never)).Outcome);
        Assert.Equal(RailOutcome.Done, (await EndOfAsync(momo, order)).Outcome);
        await _bench.Sim.ExpireTokensAsync();
        Assert.Equal(RailOutcome.Waiting, (await momo.SendAsync(order, Never)).Outcome);
        var payout = Assert.Single((await _bench.Sim.StateAsync()).GetProperty("payouts").EnumerateArray());
        Assert.Equal(2, payout.GetProperty("requests").GetInt32());
    }

    [Theory, Requires(Need.Node)]
    [InlineData("collectionSecret", "wrong")]
    [InlineData("disbursementKey", "wrong")]
    [InlineData("environment", "two\nlines")]
    [InlineData("environment", "mtnmars")]
    [InlineData("callbacks", "maybe")]
    [InlineData("currency", "shillings")]
    public async Task A_wrong_setting_does_not_connect(string name, string value)
    {
        var settings = new Dictionary<string, string>(MomoSim.MomoSettings) { [name] = value };
        var momo = await _bench.SimulatedAsync(MtnMomo.Kind, settings);
        Assert.NotNull(await momo.ConnectAsync(_bench.Url, Never));
    }

    [Theory]
    [InlineData(200, """{"status":"FAILED","reason":"EXPIRED"}""", RailOutcome.Failed, "EXPIRED")]
    [InlineData(200, """{"status":"FAILED","reason":{"code":"EXPIRED"}}""", RailOutcome.Failed, "EXPIRED")]
    [InlineData(200, """{"status":"FAILED","reason":"Ann has no money"}""", RailOutcome.Failed, "FAILED")]
    [InlineData(200, """{"status":"PENDING"}""", RailOutcome.Waiting, null)]
    [InlineData(200, """{"status":"SUCCESSFUL","amount":500,"currency":"EUR"}""", RailOutcome.Done, null)]
    [InlineData(200, """{"status":"SUCCESSFUL","amount":500}""", RailOutcome.Unknown, "UNREADABLE_AMOUNT")]
    [InlineData(404, """{"statusCode":404}""", RailOutcome.Unknown, "HTTP_404")]
    [InlineData(500, "<html>", RailOutcome.Unknown, "HTTP_500")]
    public async Task Only_a_status_ends_an_order(int status, string body, RailOutcome outcome, string? why)
    {
        var momo = _bench.Answering(MtnMomo.Kind, MomoSim.MomoSettings, status, body);
        var news = await momo.AskAsync(_bench.Order(OrderKind.Payout), Never);
        Assert.Equal(outcome, news.Outcome);
        Assert.Equal(why, news.Why);
    }

    [Theory]
    [InlineData(200, """{"currency":"UGX"}""", false)]
    [InlineData(200, """{"currency":"EUR"}""", true)]
    [InlineData(500, """{"code":"NOT_ALLOWED"}""", true)]
    public async Task A_balance_that_is_shown_must_have_the_currency(int status, string body, bool connects)
    {
        var momo = _bench.Answering(MtnMomo.Kind, MomoSim.MomoSettings, status, body);
        Assert.Equal(connects, await momo.ConnectAsync(_bench.Url, Never) is null);
    }

    [Theory]
    [InlineData("NOT_ALLOWED", RailOutcome.Refused)]
    [InlineData("NOT_ALLOWED_TARGET_ENVIRONMENT", RailOutcome.Refused)]
    [InlineData("INVALID_CALLBACK_URL_HOST", RailOutcome.Refused)]
    [InlineData("INVALID_CURRENCY", RailOutcome.Refused)]
    [InlineData("INTERNAL_PROCESSING_ERROR", RailOutcome.Unknown)]
    public async Task Four_codes_refuse_an_order_and_none_answers_a_question(string code, RailOutcome outcome)
    {
        var momo = _bench.Answering(MtnMomo.Kind, MomoSim.MomoSettings, 500, $$"""{"code":"{{code}}"}""");
        Assert.Equal(outcome, (await momo.SendAsync(_bench.Order(OrderKind.Payout), Never)).Outcome);
        Assert.Equal(RailOutcome.Unknown, (await momo.AskAsync(_bench.Order(OrderKind.Payout), Never)).Outcome);
    }

    [Fact, Requires(Need.Node)]
    public async Task Without_callbacks_the_host_of_the_node_does_not_matter()
    {
        // The simulator refuses https.
        var order = _bench.Order(OrderKind.Payout) with { Callback = new($"https://{_bench.Url.Authority}/") };
        Assert.Equal(RefusalCause.CallbackHost, (await (await ConnectedAsync()).SendAsync(order, Never)).Cause);
        var momo = await _bench.SimulatedAsync(
            MtnMomo.Kind, new Dictionary<string, string>(MomoSim.MomoSettings) { ["callbacks"] = "off" });
        Assert.Equal(RailOutcome.Waiting, (await momo.SendAsync(order, Never)).Outcome);
    }

    private async Task<IMoneyProvider> ConnectedAsync()
    {
        var momo = await _bench.SimulatedAsync(MtnMomo.Kind, MomoSim.MomoSettings);
        Assert.Null(await momo.ConnectAsync(_bench.Url, Never));
        return momo;
    }

    private async Task<RailNews> EndOfAsync(IMoneyProvider momo, RailOrder order)
    {
        Assert.Equal(RailOutcome.Waiting, (await momo.SendAsync(order, Never)).Outcome);
        var (ending, body) = await _bench.NextCallAsync();
        Assert.Equal(
            new RailNews(RailOutcome.Unknown) { CallsForQuestion = true }, momo.ReadNews(order.Kind, ending, body));
        return await momo.AskAsync(order, Never);
    }
}
