using System.Globalization;
using Growr.Actors.Rails;
using Growr.Features.Rails.Providers;
using static Growr.Host.Tests.Features.Rails.ProviderBench;

namespace Growr.Host.Tests.Features.Rails;

public sealed class DarajaTests : IAsyncLifetime
{
    private static readonly CancellationToken Never = CancellationToken.None;

    // Answers both registrations: of the pull number, and then of the addresses.
    private const string Registered =
        """{"ResponseStatus":"1001","ResponseDescription":"URLs are already registered"}""";

    private readonly ProviderBench _bench = new();

    public async ValueTask InitializeAsync() => await _bench.StartAsync();

    public ValueTask DisposeAsync() => _bench.DisposeAsync();

    [Fact, Requires(Need.Node)]
    public async Task A_prompt_is_reported_with_one_receipt_which_a_query_does_not_have()
    {
        var (mpesa, order) = (await ConnectedAsync(), _bench.Order(OrderKind.Prompt));
        var sent = await mpesa.SendAsync(order, Never);
        var news = await NewsAsync(mpesa, order);
        var payment = mpesa.ReadPayment((await _bench.NextCallAsync()).Body)!;
        Assert.Equal(
            new RailNews(RailOutcome.Done)
            {
                Ticket = sent.Ticket,
                Proof = payment.Proof,
                Amount = Kes("500"),
                At = payment.At,
            },
            news);
        var asked = await mpesa.AskAsync(order with { Ticket = sent.Ticket }, Never);
        Assert.Equal(new RailNews(RailOutcome.Done) { Ticket = sent.Ticket }, asked);
    }

    [Fact, Requires(Need.Node)]
    public async Task An_open_prompt_is_waiting_and_unknown_without_its_ticket()
    {
        var (mpesa, order) = (await ConnectedAsync(), _bench.Order(OrderKind.Prompt));
        await _bench.Sim.ModeAsync(new { prompt = "ignored" });
        var sent = await mpesa.SendAsync(order, Never);
        Assert.Equal(RailOutcome.Waiting, (await mpesa.AskAsync(order with { Ticket = sent.Ticket }, Never)).Outcome);
        Assert.Equal(RailOutcome.Unknown, (await mpesa.AskAsync(order, Never)).Outcome);
    }

    [Fact, Requires(Need.Node)]
    public async Task A_payout_that_times_out_and_is_sent_again_with_an_expired_token_is_paid_once()
    {
        var (mpesa, order) = (await ConnectedAsync(), _bench.Order(OrderKind.Payout));
        await _bench.Sim.ModeAsync(new { payout = "timeout-then-ok" });
        await mpesa.SendAsync(order, Never);
        Assert.Equal(RailOutcome.Unknown, (await NewsAsync(mpesa, order)).Outcome);
        var done = await NewsAsync(mpesa, order);
        Assert.Equal(RailOutcome.Done, done.Outcome);
        await _bench.Sim.ExpireTokensAsync();
        Assert.Equal(RailOutcome.Waiting, (await mpesa.SendAsync(order, Never)).Outcome);
        Assert.Equal(done, await AskedAsync(mpesa, order));
        var payout = Assert.Single((await _bench.Sim.StateAsync()).GetProperty("payouts").EnumerateArray());
        Assert.Equal(2, payout.GetProperty("requests").GetInt32());
        Assert.Equal("OTHER_PAYEE", (await AskedAsync(mpesa, _bench.Order(OrderKind.Check, done.Proof!))).Why);
    }

    [Fact, Requires(Need.Node)]
    public async Task A_return_waits_while_the_payment_stands_and_is_done_however_often_it_is_sent()
    {
        var mpesa = await ConnectedAsync();
        await _bench.Sim.PayAsync(new { @ref = "A", amount = 500, id = "SA1", lose = true });
        await _bench.NextCallAsync();
        var order = _bench.Order(OrderKind.Return, "SA1");
        Assert.Equal(RailOutcome.Done, (await AskedAsync(mpesa, _bench.Order(OrderKind.Check, "SA1"))).Outcome);
        Assert.Equal(RailOutcome.NotFound, (await AskedAsync(mpesa, _bench.Order(OrderKind.Check, "SA2"))).Outcome);
        Assert.Equal(RailOutcome.Waiting, (await AskedAsync(mpesa, order)).Outcome);
        for (var sent = 0; sent < 2; sent++)
        {
            await mpesa.SendAsync(order, Never);
            Assert.Equal(RailOutcome.Done, (await NewsAsync(mpesa, order)).Outcome);
        }
        Assert.Equal(RailOutcome.Reversed, (await AskedAsync(mpesa, order)).Outcome);
    }

    [Fact, Requires(Need.Node)]
    public async Task Lost_payments_are_listed_from_all_pages()
    {
        var mpesa = await ConnectedAsync();
        for (var amount = 1; amount <= 7; amount++)
            await _bench.Sim.PayAsync(new { @ref = "A", amount, lose = true, at = "20260115083000" });
        var listed = (await mpesa.ListAsync(Morning.AddMinutes(-1), Morning.AddMinutes(1), Never))!;
        Assert.Equal(7, listed.Count);
        Assert.All(listed, payment => Assert.Equal(Morning, payment.At));
    }

    [Fact, Requires(Need.Node)]
    public async Task Without_a_token_nothing_is_sent_and_nothing_is_listed()
    {
        var mpesa = await _bench.SimulatedAsync(Daraja.Kind, MomoSim.MpesaSettings);
        await _bench.Sim.ModeAsync(new { down = true });
        Assert.NotNull(await mpesa.ConnectAsync(_bench.Url, Never));
        Assert.Equal(RailOutcome.NotSent, (await mpesa.SendAsync(_bench.Order(OrderKind.Payout), Never)).Outcome);
        Assert.Null(await mpesa.ListAsync(Morning, Morning, Never));
    }

    [Theory]
    [InlineData(200, """{"ResponseCode":0}""", RailOutcome.Waiting)]
    [InlineData(200, "<html>", RailOutcome.Unknown)]
    [InlineData(503, "", RailOutcome.Unknown)]
    [InlineData(500, """{"errorCode":"500.002.1001","errorMessage":"Other"}""", RailOutcome.Unknown)]
    [InlineData(400, """{"errorCode":"400.002.02"}""", RailOutcome.Refused)]
    [InlineData(404, """{"errorCode":"404.001.03"}""", RailOutcome.NotSent)]
    [InlineData(401, "", RailOutcome.NotSent)]
    [InlineData(500, """{"errorCode":"500.003.02"}""", RailOutcome.NotSent)]
    [InlineData(500, """{"errorCode":"500.003.03"}""", RailOutcome.NotSent)]
    [InlineData(429, "", RailOutcome.NotSent)]
    public async Task No_answer_to_a_payout_is_a_failure(int status, string body, RailOutcome outcome) =>
        Assert.Equal(outcome, (await Answering(status, body).SendAsync(_bench.Order(OrderKind.Payout), Never)).Outcome);

    [Theory]
    [InlineData("back", Registered, "already has URLs")]
    [InlineData("M-Pesa", """{"ResponseCode":"0"}""", "m-pesa")]
    public async Task Addresses_that_would_not_be_called_do_not_connect(string path, string body, string why)
    {
        var (mpesa, address) = (Answering(200, body), new Uri(_bench.Url, path));
        var fault = await mpesa.ConnectAsync(address, Never)
            ?? (await mpesa.RegisterAsync(_bench.Url, address, Never))?.Message;
        Assert.Contains(why, fault, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Addresses_that_this_node_has_registered_before_connect_again()
    {
        var mpesa = _bench.Answering(Daraja.Kind, MomoSim.MpesaSettings, 200, Registered, isRegistered: true);
        Assert.Null(await mpesa.RegisterAsync(_bench.Url, new Uri(_bench.Url, "back"), Never));
    }

    [Theory]
    [InlineData("\"0\"", "Completed", RailOutcome.Done)]
    [InlineData("0", "Expired", RailOutcome.Failed)]
    [InlineData("0", "Something new", RailOutcome.Unknown)]
    [InlineData("2001", "Failed", RailOutcome.Unknown)]
    public void A_status_counts_only_if_the_question_worked(string code, string status, RailOutcome outcome)
    {
        var body = ProviderJson.Parse($$"""
            { "Result": { "ResultCode": {{code}},
              "ResultParameters": { "ResultParameter": { "Key": "TransactionStatus", "Value": "{{status}}" } } } }
            """);
        Assert.Equal(outcome, Answering().ReadNews(OrderKind.Payout, Daraja.StatusEnding, body)!.Outcome);
    }

    [Theory]
    [InlineData("1", RailOutcome.Failed)]
    [InlineData("2040", RailOutcome.Failed)]
    [InlineData("SFC_IC0003", RailOutcome.Failed)]
    [InlineData("15", RailOutcome.Waiting)]
    [InlineData("17", RailOutcome.Unknown)]
    [InlineData("9999", RailOutcome.Unknown)]
    public void Only_a_documented_refusal_ends_a_payout_or_a_return(string code, RailOutcome outcome)
    {
        var body = ProviderJson.Parse($$"""{ "Result": { "ResultCode": "{{code}}" } }""");
        foreach (var kind in (OrderKind[])[OrderKind.Payout, OrderKind.Return])
            Assert.Equal(outcome, Answering().ReadNews(kind, Daraja.ResultEnding, body)!.Outcome);
    }

    [Theory]
    [InlineData("600999", "10.5", true)]
    [InlineData("\"600999\"", "\"10.500\"", true)]
    [InlineData("null", "10.5", false)]
    [InlineData("600999", "10.505", false)]
    [InlineData("600999", "-10.5", false)]
    [InlineData("600999", "\"\\ud800\"", false)]
    public void A_payment_has_our_number_an_exact_amount_and_Kenyan_time(string shortCode, string amount, bool isRead)
    {
        var payment = Answering().ReadPayment(ProviderJson.Parse($$"""
            { "TransID": "SA1", "TransTime": 20260115083000, "TransAmount": {{amount}},
              "BusinessShortCode": {{shortCode}}, "BillRefNumber": null, "MSISDN": "2547 ***** 678" }
            """));
        Assert.Equal(isRead ? new RailPayment("SA1", Kes("10.50"), Morning, "", "2547 ***** 678") : null, payment);
    }

    [Theory]
    [InlineData("10.50", false)]
    [InlineData("250001", false)]
    [InlineData("250000", true)]
    public void Only_whole_shillings_up_to_the_limit_are_moved(string amount, bool isMoved) =>
        Assert.Equal(isMoved, Answering().FaultOf(Kes(amount)) is null);

    [Fact]
    public void Payouts_begin_at_ten_shillings_and_repayments_at_one()
    {
        Assert.NotNull(Answering().FaultOf(Kes("9"), OrderKind.Payout));
        Assert.Null(Answering().FaultOf(Kes("10"), OrderKind.Payout));
        Assert.Null(Answering().FaultOf(Kes("1")));
    }

    // These addresses are only text in a request to the bench.
    [Theory]
    [InlineData("https://umbrel.local:4974/", false)]
    [InlineData("https://growr/", false)]
    [InlineData("http://coop.example/", false)]
    [InlineData("https://coop.example/", true)]
    public async Task Only_a_public_https_address_is_registered(string address, bool isTaken) =>
        Assert.Equal(isTaken, await Answering(200, Registered).ConnectAsync(new(address), Never) is null);

    [Theory, Requires(Need.Node)]
    [InlineData("passkey", "passkey")]
    [InlineData("payoutConsumerKey", "together")]
    [InlineData("payoutConsumerKey payoutConsumerSecret", "token for payouts")]
    public async Task A_wrong_setting_does_not_connect(string names, string why)
    {
        var settings = new Dictionary<string, string>(MomoSim.MpesaSettings);
        foreach (var name in names.Split(' '))
            settings[name] = "wrong";
        var mpesa = await _bench.SimulatedAsync(Daraja.Kind, settings);
        Assert.Contains(why, await mpesa.ConnectAsync(_bench.Url, Never), StringComparison.Ordinal);
    }

    [Fact]
    public void A_pulled_number_gets_its_country_code() => Assert.Equal("254711000011", DarajaJson.Pulled(
        ProviderJson.Parse("""{"transactionId":"ULP001LOST","msisdn":711000011,"amount":"168.00"}"""))!.Payer);

    [Fact]
    public void A_refused_question_never_advises_to_pay_again() => Assert.Equal(RefusalCause.Other,
        DarajaJson.Status(OrderKind.Payout, ProviderJson.Parse("""{"ResultCode":1}"""), "600999")!.Cause);

    [Fact]
    public void A_borrowers_wrong_PIN_is_not_the_operators_password() =>
        Assert.Null(DarajaJson.Prompt(ProviderJson.Parse("""{"ResultCode":2001}"""))!.Cause);

    private static DateTimeOffset Morning => DateTimeOffset.Parse("2026-01-15T05:30:00Z", CultureInfo.InvariantCulture);

    private IMoneyProvider Answering(int status = 200, string body = "") =>
        _bench.Answering(Daraja.Kind, MomoSim.MpesaSettings, status, body);

    private async Task<IMoneyProvider> ConnectedAsync()
    {
        var mpesa = await _bench.SimulatedAsync(Daraja.Kind, MomoSim.MpesaSettings);
        Assert.Null(await mpesa.ConnectAsync(new Uri(_bench.Url, "back/did"), Never));
        Assert.Null(await mpesa.RegisterAsync(new Uri(_bench.Url, "back/may"), new Uri(_bench.Url, "back/did"), Never));
        return mpesa;
    }

    private async Task<RailNews> AskedAsync(IMoneyProvider mpesa, RailOrder order)
    {
        Assert.Equal(RailOutcome.Waiting, (await mpesa.AskAsync(order, Never)).Outcome);
        return await NewsAsync(mpesa, order);
    }

    private async Task<RailNews> NewsAsync(IMoneyProvider mpesa, RailOrder order)
    {
        var (ending, body) = await _bench.NextCallAsync();
        return Assert.IsType<RailNews>(mpesa.ReadNews(order.Kind, ending, body));
    }
}
