using System.Diagnostics.Metrics;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Rails;
using Growr.Features.Accounting;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Features.Reports;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using static Growr.Actors.Rails.PayoutDoubt;
using static Growr.Actors.Rails.PayoutManner;
using static Growr.Actors.Rails.PayoutStatus;
using static Growr.Host.Tests.Features.Rails.ArrivalTests;

namespace Growr.Host.Tests.Features.Rails.Spending;

[Slow]
public sealed class SpendingTests(PayingHouse house) : IClassFixture<PayingHouse>
{
    [Fact]
    public async Task A_signed_payout_is_broadcast_and_counts_with_the_fee_of_the_version_that_was_mined()
    {
        var office = await house.OfficeAsync(Signature);
        var key = await office.WaitingAsync();
        await RefusesAsync(Codes.Forbidden, office.FirstAsync(new SendPayout(key)));
        await RefusesAsync(Codes.Validation, office.SecondAsync(new SendPayout(key, FeeRate: 500)));
        var sent = await office.SecondAsync(new SendPayout(key));
        await RefusesAsync(Codes.IllegalState, office.SecondAsync(new ConfirmDisbursement(key, Proof: "SLIP 1")));
        await office.FirstAsync(new SubmitSigned(key, sent.Psbt!));
        await office.SeeAsync(Mined(sent) with { Confirmations = 0 });
        var raised = await office.FirstAsync(new RaiseFee(key, 5));
        await office.FirstAsync(new SubmitSigned(key, raised.Psbt!));
        await office.IsAsync(sent, Accepted);
        Assert.Equal([Mined(sent).Proof, Mined(raised).Proof], office.Outside.Sent.Select(one => one.Proof));
        await office.SeeAsync(Mined(raised), Mined(sent) with { IsGone = true }, Mined(raised));
        Assert.Equal(Mined(raised).Proof, (await office.IsAsync(sent, Paid)).Proof);
        Assert.Equal(LoanStatus.Disbursed, await office.LoanAsync(sent));
        Assert.Equal(office.Office.Of(705), Assert.Single(await office.FeesAsync()).Amount);
        Assert.Equal((0, 0), ((await office.ListedAsync()).Count, (await office.UnknownAsync()).Count));
    }

    [Fact]
    public async Task Two_payouts_to_one_address_have_their_own_coins_and_outlive_their_connection()
    {
        var office = await house.OfficeAsync(Signature);
        PaymentKey[] keys = [await office.WaitingAsync(), await office.WaitingAsync()];
        var sent = await Task.WhenAll(keys.Select(key => office.SecondAsync(new SendPayout(key))));
        await office.ConnectAsync();
        await office.SeeAsync(Mined(sent[1]) with { Proof = "raised-by-the-wallet:0" });
        await office.IsAsync(sent[1], Paid);
        await office.IsAsync(sent[0], ToSign);
        Assert.Equal([keys[0]], await office.ListedAsync());
        await office.FirstAsync(new SubmitSigned(keys[0], sent[0].Psbt!));
    }

    [Fact]
    public async Task The_next_PSBT_spends_the_coin_of_a_withdrawn_one_so_that_either_pays_the_loan_once()
    {
        var office = await house.OfficeAsync(Signature);
        var (other, withdrawn) = (await office.SendAsync(), await office.SendAsync());
        await office.FirstAsync(new SettlePayout(other.Key));
        await office.FirstAsync(new SettlePayout(withdrawn.Key));
        var next = await office.SendAsync(withdrawn.LoanKey);
        Assert.Equal(Mined(withdrawn).Inputs, Mined(next).Inputs);
        await office.SeeAsync(Mined(withdrawn));
        await office.IsAsync(next, Paid);
        Assert.Empty(await office.ListedAsync());
    }

    [Fact]
    public async Task A_withdrawn_PSBT_that_pays_is_reported_and_stops_the_next_until_it_is_entered()
    {
        var office = await house.OfficeAsync(Signature);
        var sent = await office.SendAsync();
        await office.IsAsync(await office.FirstAsync(new SettlePayout(sent.Key)), Failed);
        await office.SeeAsync(Mined(sent));
        await office.IsAsync(sent, Failed, PaidAfterAll);
        var again = await office.WaitingAsync(sent.LoanKey);
        await RefusesAsync(Codes.IllegalState, office.SecondAsync(new SendPayout(again)));
        await RefusesAsync(Codes.IllegalState, office.FirstAsync(new DismissPayout(sent.Key)));
        await office.SecondAsync(new ConfirmDisbursement(again, Proof: Mined(sent).Proof[..64]));
        await office.IsAsync(sent, Failed);
        Assert.Empty(await office.UnknownAsync());
        Assert.Single(await office.FeesAsync());
    }

    [Fact]
    public async Task A_payout_that_is_displaced_after_its_month_was_closed_is_reversed_and_the_month_stays()
    {
        var office = await house.OfficeAsync(Signature);
        var (sent, day) = (await office.SendAsync(), await office.Office.TodayAsync());
        await office.SeeAsync(Mined(sent));
        var next = new DateOnly(day.Year, day.Month, 1).AddMonths(1);
        house.House.Portal.Clock.GoTo(next);
        await new EndOfDay(house.House.Portal.Node, office.Office.Tenant).CloseAsync(next.AddDays(-1));
        var closing = await office.FirstAsync(new ProposeMonthClosing(day));
        await office.SecondAsync(new ConfirmMonthClosing(closing.Id));
        await office.SeeAsync(Mined(sent) with { IsGone = true });
        await office.IsAsync(sent, Paid, Reorganized);
        await office.SeeAsync(Cancelling(sent));
        await office.IsAsync(sent, Failed);
        Assert.Equal(LoanStatus.Approved, await office.LoanAsync(sent));
        Assert.Equal([(day, office.Office.Of(141)), (next, office.Office.Of(-141))], await office.FeesAsync());
        Assert.Equal([sent.Key], await office.ListedAsync());
        await office.FirstAsync(new DismissPayout(sent.Key));
        Assert.Empty(await office.ListedAsync());
    }

    [Fact]
    public async Task A_payout_needs_a_fresh_rate_and_its_fee_is_booked_at_that_rate()
    {
        var office = await house.OfficeAsync(Signature, "KES");
        var key = await office.WaitingAsync();
        await RefusesAsync(Codes.RailUnavailable, office.SecondAsync(new SendPayout(key)));
        await office.RateAsync("10000000");
        var sent = await office.SecondAsync(new SendPayout(key));
        house.Pass(hours: 7);
        await office.RateAsync("12000000");
        Assert.Null((await office.IsAsync(sent, ToSign)).Psbt);
        var renewed = await office.FirstAsync(new RenewPayout(key));
        Assert.Equal(("600000", "500000"), (Mined(sent).Units, Mined(renewed).Units));
        await office.SeeAsync(Mined(renewed));
        Assert.Equal("12000000", (await office.IsAsync(sent, Paid)).Rate!.Value);
        Assert.Equal(Lender.Kes("16.92"), Assert.Single(await office.FeesAsync()).Amount);
    }

    [Fact]
    public async Task A_refund_counts_only_when_it_has_left_and_is_owed_again_when_it_is_displaced()
    {
        var office = await house.OfficeAsync(Signature);
        var ((intent, source), own) = (await office.InvestedAsync(), office.Office);
        await RefusesAsync(
            Codes.LimitExceeded, office.FirstAsync(new OrderRefund(intent, own.Of(100_001), FundingKind.Principal)));
        var today = await own.TodayAsync();
        var ordered = await office.FirstAsync(new OrderRefund(intent, own.Of(40_000), FundingKind.Principal));
        await RefusesAsync(Codes.Forbidden, office.FirstAsync(new SendPayout(ordered.Key)));
        var sent = await office.SecondAsync(new SendPayout(ordered.Key));
        await RefusesAsync(Codes.IllegalState, office.FirstAsync(new Refund(own.Project, new()
        {
            Kind = FundingKind.Principal,
            SourceId = source,
            IntentId = intent.Value,
            Amount = sent.Amount,
            Proof = MemoryRail.NewHash(),
            ValueDate = today,
        })));
        Assert.Equal((0, 50_060_000), await SumsAsync());
        await office.SeeAsync(Mined(sent));
        Assert.Equal((40_000, 50_060_000), await SumsAsync());
        var entry = (await own.AccountAsync()).Rows[^1].Row;
        Assert.Equal((FundingDirection.Outgoing, Mined(sent).Proof), (entry.PaymentType, entry.Proof));
        await office.SeeAsync(Mined(sent) with { IsGone = true }, Cancelling(sent));
        Assert.Equal((0, 50_100_000), await SumsAsync());

        async Task<(long Repaid, long Free)> SumsAsync() => (
            (await own.Gate.Node.Intents.Find(own.Tenant, intent))!.Capital!.RepaidPrincipal.MinorUnits,
            (await own.AccountAsync()).Available.MinorUnits);
    }

    [Fact]
    public async Task A_second_transfer_is_reported_and_pays_no_other_payout_to_that_address()
    {
        var office = await house.OfficeAsync(Transfer);
        var (sent, other) = (await office.SendAsync(), new SendPayout(await office.WaitingAsync()));
        await RefusesAsync(Codes.IllegalState, office.SecondAsync(other));
        var (first, second) = (Made(60_000), Made(60_000));
        await office.SeeAsync(first);
        await office.SeeAsync(second);
        Assert.Equal(first.Proof, (await office.IsAsync(sent, Paid)).Proof);
        Assert.InRange(
            Gauges.Read(office.Office.Gate.Get<IMeterFactory>().Create("Growr.Spending"),
                "growr.spending.unknown") ?? 0, 1, 9);
        await office.FirstAsync(new DismissSpend("CHAIN", second.Proof));
        await office.FirstAsync(new DismissSpend("CHAIN", second.Proof));
        Assert.Equal([second.Proof], await office.UnknownAsync());
        await RefusesAsync(Codes.IllegalState, office.SecondAsync(other));
        await office.SecondAsync(new DismissSpend("CHAIN", second.Proof));
        await office.IsAsync(await office.SecondAsync(other), ToSign);
    }

    [Fact]
    public async Task Two_admins_can_take_a_transfer_of_another_amount()
    {
        var office = await house.OfficeAsync(Transfer);
        var (sent, made) = (await office.SendAsync(), Made(60_001));
        await office.SeeAsync(made);
        await office.IsAsync(sent, ToSign, OtherTransfer);
        await office.BothAsync(new SettlePayout(sent.Key, made.Proof[..64]));
        Assert.Equal("60001", (await office.IsAsync(sent, Paid)).Tokens!.Units);
        Assert.Empty(await office.UnknownAsync());
    }

    [Fact]
    public async Task A_borrower_cannot_apply_with_an_address_of_another_network()
    {
        var office = await house.OfficeAsync(Transfer);
        await RefusesAsync(Codes.Validation,
            office.Office.SignedAsync(to: new(PaymentRail.Rootstock, PayingRail.OfAnotherNetwork)));
    }

    [Fact]
    public async Task The_limits_of_a_hot_wallet_hold_for_payouts_that_are_sent_at_once()
    {
        var office = await house.OfficeAsync(Invoice);
        await RefusesAsync(
            Codes.LimitExceeded, office.SecondAsync(new SendPayout(await office.WaitingAsync(amount: 70_001))));
        PaymentKey[] keys = [await office.WaitingAsync(), await office.WaitingAsync(), await office.WaitingAsync()];
        await RefusesAsync(
            Codes.LimitExceeded, Task.WhenAll(keys.Select(key => office.SecondAsync(new SendPayout(key)))));
        await office.SeeAsync();
        Assert.Equal((2, 2), (office.Outside.Sent.Count, (await office.FeesAsync()).Count));
    }

    [Fact]
    public async Task A_routing_fee_above_the_limit_stops_the_wallet_and_no_invoice_serves_two_payouts()
    {
        var office = await house.OfficeAsync(Invoice);
        (office.Outside.Answer, office.Outside.Hash) = (new(InvoiceState.Paid, FeeSat: 611), MemoryRail.NewHash());
        var sent = await office.IsAsync(await office.SendAsync(), Paid, FeeTooHigh);
        var next = new SendPayout(await office.WaitingAsync());
        await RefusesAsync(Codes.RailUnavailable, office.SecondAsync(next));
        await office.FirstAsync(new DismissPayout(sent.Key));
        await RefusesAsync(Codes.Duplicate, office.SecondAsync(next));
    }

    [Fact]
    public async Task An_invoice_that_two_admins_have_ended_is_asked_about_before_the_next_also_in_a_replaced_wallet()
    {
        var office = await house.OfficeAsync(Invoice);
        office.Outside.Answer = new(InvoiceState.Unknown, Why: "PAYMENT_FAILED");
        var sent = await office.IsAsync(await office.SendAsync(), Sending);
        await office.ConnectAsync();
        house.Pass(hours: 3);
        await office.IsAsync(await office.FirstAsync(new SettlePayout(sent.Key)), Sending, ProviderSilent);
        await office.IsAsync(await office.SecondAsync(new SettlePayout(sent.Key)), Failed);
        office.Outside.Answer = new(InvoiceState.Paid);
        await RefusesAsync(Codes.IllegalState, office.SendAsync(sent.LoanKey));
        await office.IsAsync(sent, Failed, PaidAfterAll);
        Assert.Single(office.Outside.Sent);
    }

    [Fact]
    public async Task The_next_invoice_is_tried_no_more_once_a_failed_one_turns_out_to_be_paid()
    {
        var office = await house.OfficeAsync(Invoice);
        office.Outside.Answer = new(InvoiceState.Failed);
        var sent = await office.IsAsync(await office.SendAsync(), Sending);
        house.Pass(hours: 3);
        await office.IsAsync(sent, Failed);
        var next = await office.IsAsync(await office.SendAsync(sent.LoanKey), Sending);
        await office.SeeAsync(office.Outside.Sent.First());
        house.House.Portal.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.NotNull((await office.IsAsync(next, Sending)).Advice);
        Assert.Equal(2, office.Outside.Sent.Count);
    }

    internal static Sighting Mined(SentMoney sent) => PayingRail.SightingOf(sent.Psbt!);

    internal static Sighting Cancelling(SentMoney sent) => Made(0) with { Place = "", Inputs = Mined(sent).Inputs };

    internal static Sighting Made(long sat) => MemoryRail.Payment(PayingOffice.Target, sat) with { IsOut = true };
}
