using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using static Growr.Actors.Rails.PayoutDoubt;
using static Growr.Actors.Rails.PayoutManner;
using static Growr.Actors.Rails.PayoutStatus;
using static Growr.Host.Tests.Features.Rails.ArrivalTests;
using static Growr.Host.Tests.Features.Rails.Spending.SpendingTests;

namespace Growr.Host.Tests.Features.Rails.Spending;

/// <summary>Where payouts meet entries by hand, money that comes in, and clients.</summary>
[Slow]
public sealed class PaidOnceTests(PayingHouse house) : IClassFixture<PayingHouse>
{
    [Fact]
    public async Task A_payout_whose_coins_left_in_pruned_blocks_waits_for_admins_and_so_do_new_ones()
    {
        var office = await house.OfficeAsync(Signature);
        var (sent, next) = (await office.SendAsync(), new SendPayout(await office.WaitingAsync()));
        await office.FirstAsync(new SubmitSigned(sent.Key, sent.Psbt!));
        var gap = Mined(sent) with { Proof = "wallet-900-pruned", Place = "", Units = "0", FeeSat = 0 };
        await office.SeeAsync(gap);
        Assert.Equal(
            PayoutDrafts.MayBePaid, (await Assert.ThrowsAsync<RefusedError>(() => office.SecondAsync(next))).Refusal);
        await office.BothAsync(new DismissSpend(office.Rail.Name, gap.Proof));
        await office.IsAsync(sent, Sending, OtherTransfer);
        await office.BothAsync(new SettlePayout(sent.Key, Mined(sent).Proof));
        await office.IsAsync(sent, Paid);
        Assert.NotNull((await office.SecondAsync(next)).Psbt);
    }

    [Fact]
    public async Task A_transfer_from_before_the_order_does_not_pay_it_when_the_chain_is_read_again()
    {
        var office = await house.OfficeAsync(Transfer);
        var sent = await office.SendAsync();
        await office.SeeAsync(Made(60_000) with { At = sent.OrderedAt.AddDays(-30) });
        await office.IsAsync(sent, ToSign, OtherTransfer);
    }

    [Fact]
    public async Task A_transfer_that_was_entered_for_one_loan_does_not_pay_another()
    {
        var (office, made) = (await house.OfficeAsync(Transfer), Made(60_000));
        var entered = await office.WaitingAsync();
        await office.SecondAsync(new ConfirmDisbursement(entered, Proof: made.Proof[..64]));
        var sent = await office.SendAsync();
        await office.SeeAsync(made);
        await office.IsAsync(sent, ToSign);

        await office.BothAsync(new ReversePayment(entered, "It was for the other loan.", EnteredWrongly: false));
        await office.IsAsync(sent, Paid);
    }

    [Fact]
    public async Task A_spend_whose_entry_is_reversed_is_unknown_again_and_is_not_paid_again()
    {
        var (office, made) = (await house.OfficeAsync(Transfer), Made(60_000) with { FeeSat = 90 });
        var entered = await office.Office.WaitingAsync(office.Rail.Rail, PayingOffice.Target);
        await office.SecondAsync(new ConfirmDisbursement(entered.Key, Proof: made.Proof[..64].Insert(32, " ")));
        await office.SeeAsync(made);
        Assert.Empty(await office.UnknownAsync());
        await office.BothAsync(new ReversePayment(entered.Key, "It was for another loan.", EnteredWrongly: false));
        await office.SeeAsync();
        Assert.Equal([made.Proof], await office.UnknownAsync());
        await RefusesAsync(Codes.IllegalState, office.SendAsync(entered.Facts.LoanKey));
        Assert.Single(await office.FeesAsync());
    }

    [Fact]
    public async Task A_spend_whose_refund_is_reverted_is_unknown_again()
    {
        var (office, made) = (await house.OfficeAsync(Transfer), Made(40_000));
        var ((intent, source), own) = (await office.InvestedAsync(), office.Office);
        var typed = await office.FirstAsync(
            new Refund(own.Project, await TypedAsync(office, intent, source, made.Proof)));
        await office.SeeAsync(made);
        Assert.Equal([made.Proof], await office.UnknownAsync());
        await office.SecondAsync(new ConfirmFunding(own.Project, typed.Row.Key));
        await office.SeeAsync();
        Assert.Empty(await office.UnknownAsync());
        await own.PostAsync(new RevertFunding(
            own.Project, (await own.AccountAsync()).Rows[^1].Row.Key, "Wrong", EnteredWrongly: false));
        await office.SeeAsync();
        Assert.Equal([made.Proof], await office.UnknownAsync());
    }

    [Fact]
    public async Task The_fee_of_a_dismissed_spend_is_booked()
    {
        var (office, made) = (await house.OfficeAsync(Transfer), Made(60_000) with { FeeSat = 90 });
        await office.SeeAsync(made);
        await office.BothAsync(new DismissSpend("CHAIN", made.Proof));
        await office.SeeAsync();
        Assert.Equal(office.Office.Of(90), Assert.Single(await office.FeesAsync()).Amount);
    }

    [Fact]
    public async Task A_forgotten_wallet_that_is_connected_late_holds_payouts_until_two_admins_give_its_coins_up()
    {
        var office = new PayingOffice(await (await house.House.OfficeAsync()).RestoredNeighbourAsync(), Signature);
        await ConnectAsync(usedBefore: false);
        await office.SeeAsync();
        var send = new SendPayout(await office.WaitingAsync());
        office.Outside.HasUnreadSpends = true;
        await ConnectAsync(usedBefore: true);
        await office.SeeAsync();
        await RefusesAsync(Codes.RailUnavailable, office.SecondAsync(send));
        office.Outside.HasUnreadSpends = false;
        await office.SeeAsync();
        var coins = Assert.Single(await office.UnknownAsync());
        await office.SecondAsync(new ConfirmDisbursement(await office.WaitingAsync(), Proof: coins));
        await RefusesAsync(Codes.RailUnavailable, office.SecondAsync(send));
        await office.BothAsync(new DismissSpend("CHAIN", coins));
        await office.SeeAsync(Made(1) with { IsGone = true });
        await office.IsAsync(await office.SecondAsync(send), ToSign);

        Task ConnectAsync(bool usedBefore) => office.Office.ConnectAsync(
            "CHAIN", new() { ["xpub"] = PayingRail.BySignature + Ids.NewRandom() }, usedBefore);
    }

    [Fact]
    public async Task A_transfer_that_has_paid_one_loan_is_not_entered_for_another()
    {
        var (office, made) = (await house.OfficeAsync(Transfer), Made(60_000));
        await office.SendAsync();
        await office.SeeAsync(made);
        var other = new ConfirmDisbursement(await office.WaitingAsync(), Proof: made.Proof[..64]);
        await RefusesAsync(Codes.Duplicate, office.SecondAsync(other));

        await office.SeeAsync(made with { Proof = $"{other.Proof}:1" });
        await office.SecondAsync(other with { Proof = $"{other.Proof}:1" });
    }

    [Fact]
    public async Task A_refund_that_the_node_has_booked_is_not_entered_again_with_its_bare_transaction()
    {
        var (office, again) = await RefundedAsync();
        await RefusesAsync(Codes.Duplicate, office.FirstAsync(new Refund(office.Office.Project, again)));
        await RefusesAsync(Codes.Duplicate, office.FirstAsync(new ProposeRefund(office.Office.Project, again, "Due")));
    }

    [Fact]
    public async Task One_admin_cannot_make_a_refund_owed_again_that_has_left_the_wallet()
    {
        var (office, _) = await RefundedAsync();
        var entry = (await office.Office.AccountAsync()).Rows[^1].Row.Key;
        await RefusesAsync(
            Codes.IllegalState,
                office.FirstAsync(new RevertFunding(office.Office.Project, entry, "Bounced", EnteredWrongly: false)));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Admins_cannot_reverse_a_payout_that_the_rail_shows(bool isSettledFirst)
    {
        var (office, made) = (await house.OfficeAsync(Transfer), Made(60_000));
        var sent = await office.SendAsync();
        if (isSettledFirst)
            await office.BothAsync(new SettlePayout(sent.Key, made.Proof));
        await office.SeeAsync(made);
        await office.IsAsync(sent, Paid);
        await RefusesAsync(
            Codes.IllegalState, office.FirstAsync(new ReversePayment(sent.Key, "It bounced.", EnteredWrongly: false)));
    }

    [Fact]
    public async Task No_payout_goes_to_an_address_for_repayments()
    {
        var office = await house.OfficeAsync(Transfer);
        var own = await office.Office.PayToAsync("CHAIN", (await office.Office.LoanAsync()).Key, 1_000);
        var waiting = await office.Office.WaitingAsync(office.Rail.Rail, own.Address!);
        await RefusesAsync(Codes.Validation, office.SecondAsync(new SendPayout(waiting.Key)));
    }

    [Fact]
    public async Task A_rail_that_is_read_only_in_part_pays_and_keeps_its_warning()
    {
        var office = await house.OfficeAsync(Transfer);
        office.Outside.Trouble = "No balances.";
        var sent = await office.SendAsync();
        await office.SeeAsync();
        var warning = Assert.Single((await office.Office.RailAsync("CHAIN")).Refusals);
        house.Pass(hours: 1);
        await office.SeeAsync(Made(60_000));
        await office.IsAsync(sent, Paid);
        Assert.Equal(warning, Assert.Single((await office.Office.RailAsync("CHAIN")).Refusals));
    }

    [Theory, InlineData(64), InlineData(66)]
    public async Task The_fee_of_a_payout_that_admins_have_called_paid_is_booked_when_the_rail_shows_it(int typed)
    {
        var (office, made) = (await house.OfficeAsync(Transfer), Made(60_000) with { FeeSat = 90 });
        await office.BothAsync(new SettlePayout((await office.SendAsync()).Key, made.Proof[..typed]));
        await office.SeeAsync();
        await office.SeeAsync(made);
        Assert.Equal(office.Office.Of(90), Assert.Single(await office.FeesAsync()).Amount);
    }

    [Fact]
    public async Task Clients_order_sign_and_read_refunds_and_payouts_over_GraphQL()
    {
        const string Fields = """
            { key loanKey status doubt advice psbt proof target fee { amount currency } tokens { token units digits }
              rate { token currency value sources at }
              fromWallet { projectKey intentId orderedBy manner isOut hasOldRate isListed proposal { by proof } } }
            """;
        var office = await house.OfficeAsync(Signature);
        var ((intent, _), lender) = (await office.InvestedAsync(), office.Office.Lender);
        var (first, second) = (await AdminAsync(), await AdminAsync());
        var ordered = await DoAsync(
            first, "orderRefund",
            $$"""intentId: "{{intent}}", kind: PRINCIPAL, amount: { amount: "40000", currency: "SAT" }""");
        Assert.Equal(("TO_APPROVE", "-"), (ordered.Text("status"), ordered.Text("loanKey")));
        var key = $"key: \"{ordered.Text("key")}\"";
        var sent = await DoAsync(second, "sendPayout", $"{key}, token: \"BTC\", feeRate: 2");
        await DoAsync(first, "submitSigned", $"{key}, psbt: \"{sent.Text("psbt")}\"");
        var raised = await DoAsync(first, "raiseFee", $"{key}, feeRate: 5");
        var (payout, unknown) = ($"key: \"{await office.WaitingAsync()}\"", Made(7) with { Place = "elsewhere" });
        await DoAsync(second, "sendPayout", payout);
        await office.SeeAsync(PayingRail.SightingOf(raised.Text("psbt")!), unknown);

        var lists = $$"""
            { payout({{key}}) {{Fields}} walletPayouts(first: 5) { edges { node {{Fields}} } }
              payoutRails { provider title rail tokens hasFeeRate }
              unknownSpends(first: 5) { edges { node { proof tokens { units } at doubt dismissedBy } } } }
            """;
        var read = await first.DataAsync(lists);
        var paid = read.GetProperty("payout");
        Assert.Equal(("PAID", "705"), (paid.Text("status"), paid.GetProperty("fee").Text("amount")));
        Assert.Contains("TO_SIGN", $"{read.GetProperty("walletPayouts")}");
        Assert.Contains(unknown.Proof, $"{read.GetProperty("unknownSpends")}");
        Assert.Equal("FAILED", (await DoAsync(first, "settlePayout", payout)).Text("status"));
        await DoAsync(first, "dismissSpend", $"provider: \"CHAIN\", proof: \"{unknown.Proof}\"", "");
        var borrower = await ClientAsync((await lender.BorrowerAsync()).Id);
        Assert.Equal(Codes.Forbidden, await borrower.CodeAsync($"{{ payout({key}) {Fields} }}"));

        async Task<ApiClient> AdminAsync() => await ClientAsync((await lender.AdminAsync(lender.Operator)).User);

        async Task<ApiClient> ClientAsync(ActorId user) => new(house.House.Portal.Api.Endpoint,
            (await lender.Gate.Get<Logins>().BeginAsync(user, Proof.Registration, Attempt.New())).Shown().AccessToken);

        static async Task<System.Text.Json.JsonElement> DoAsync(
            ApiClient by, string name, string arguments, string fields = Fields) => (await by.DataAsync(
                $"mutation {{ {name}(commandId: \"{Ids.NewRandom()}\", {arguments}) {fields} }}")).GetProperty(name);
    }

    /// <summary>A refund that has left, and the same as an admin would type it.</summary>
    private async Task<(PayingOffice, OutgoingFunding)> RefundedAsync()
    {
        var office = await house.OfficeAsync(Signature);
        var (intent, source) = await office.InvestedAsync();
        var ordered = await office.FirstAsync(new OrderRefund(intent, office.Office.Of(40_000), FundingKind.Principal));
        var mined = Mined(await office.SecondAsync(new SendPayout(ordered.Key)));
        await office.SeeAsync(mined);
        return (office, await TypedAsync(office, intent, source, mined.Proof[..64]));
    }

    private static async Task<OutgoingFunding> TypedAsync(
        PayingOffice office, IntentId intent, string source, string proof) => new()
        {
            Kind = FundingKind.Principal,
            SourceId = source,
            IntentId = intent.Value,
            Amount = office.Office.Of(40_000),
            Proof = proof,
            ValueDate = await office.Office.TodayAsync(),
        };
}
