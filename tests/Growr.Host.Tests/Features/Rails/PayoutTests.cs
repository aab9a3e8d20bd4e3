using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Providers;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Portals;
using static Growr.Host.Tests.Features.Rails.ArrivalTests;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Rails;

/// <summary>Money that the node sends, by both providers.</summary>
[Requires(Need.Node)]
public sealed class PayoutTests
{
    [Theory]
    [InlineData("MPESA")]
    [InlineData("MTN_MOMO")]
    public async Task A_payout_is_paid_once_or_fails_whatever_the_provider_delays_or_loses(string provider)
    {
        await using var house = await PhoneHouse.StartAsync(new() { Provider = MoneyProviders.Named(provider)! });
        foreach (var payout in (string[])["ok", "fail", "timeout-then-ok", "silent"])
        {
            await house.Sim.ModeAsync(new { payout });
            var (member, payment) = await SendAsync(house);
            var sent = await house.PayoutAsync(payment.Key, IsOver, seconds: payout == "ok" ? 0 : 10);
            var loan = await LoanAfterAsync(house, payment);
            if (payout == "fail")
            {
                Assert.Equal((PayoutStatus.Failed, LoanStatus.Approved), (sent.Status, loan.Status));
                Assert.Empty(await PaidAsync(house, member));
                Assert.Equal(PaymentStatus.Pending, (await house.Lender.DoAsync(new AddDisbursement(loan.Key))).Status);
                continue;
            }
            Assert.Equal([(6_000, 1)], await PaidAsync(house, member));
            var booked = (await house.Lender.AskAsync(new GetPayment(payment.Key)))!;
            Assert.Equal((LoanStatus.Disbursed, sent.Proof, house.Lender.SecondAdmin.User),
                (loan.Status, booked.Proof, booked.ConfirmedBy));
            await house.TextAsync(member, "KES 6,000.00 paid out. First payment KES 2,0");
        }
    }

    [Fact, Slow]
    public async Task A_transfer_that_MoMo_pays_after_calling_it_failed_is_listed_and_not_followed_by_another()
    {
        await using var house = await PhoneHouse.StartAsync(new() { Provider = MtnMomo.Kind });
        var (again, left) = (await house.Lender.SignedAsync(), await house.Lender.SignedAsync());
        await house.Sim.ModeAsync(new { payout = "error" });
        var (first, other) = (await house.PayOutAsync(again), await house.PayOutAsync(left));
        Assert.Equal((PayoutStatus.Failed, "INTERNAL_PROCESSING_ERROR"), (first.Status, first.Why));
        await house.Sim.ModeAsync(new { payout = "ok" });
        await house.Sim.ReviveAsync();

        // The clock stands, so only the next payout makes the node ask.
        Assert.Equal(PayoutStatus.Failed, (await house.PayOutAsync(again)).Status);
        Assert.Equal(PayoutDoubt.PaidAfterAll, (await house.Lender.AskAsync(new FindPayout(first.Key)))!.Doubt);
        await house.PayoutAsync(other.Key, one => one.Doubt == PayoutDoubt.PaidAfterAll, seconds: 30);
        Assert.Equal(2, (await house.SimsAsync("payouts")).Count);
    }

    [Fact]
    public async Task A_wrongly_entered_payout_is_sent_only_if_its_order_says_that_it_was_never_paid()
    {
        await using var house = await PhoneHouse.StartAsync(new() { Provider = MtnMomo.Kind });
        var lender = house.Lender;
        var loan = await lender.SignedAsync();
        await lender.ReverseAsync((await RecordAsync(loan)).Key);
        await RecordAsync(await lender.SignedAsync());
        var plain = await lender.DoAsync(new AddDisbursement(loan));
        var refusal = await lender.RefusalAsync(new SendPayout(plain.Key), lender.SecondAdmin);
        Assert.Contains("may already have", refusal.Message);
        Assert.Contains("may already have", (await lender.AskAsync(new CheckPayment(plain.Key))).Obstacle);
        await lender.DoAsync(new FailPayment(plain.Key, "Not on the statement"));
        var unpaid = new AddDisbursement(loan, WasNeverPaid: true);
        Assert.Equal("valueDate", (await lender.RefusalAsync(unpaid with { ValueDate = plain.Facts.On })).Field);
        var fresh = unpaid with { LoanKey = await lender.SignedAsync() };
        Assert.Equal("wasNeverPaid", (await lender.RefusalAsync(fresh)).Field);
        var own = await lender.DoAsync(unpaid);
        Assert.Null((await lender.AskAsync(new CheckPayment(own.Key))).Obstacle);

        await lender.DoAsync(new SendPayout(own.Key), lender.SecondAdmin);

        await house.PayoutAsync(own.Key, IsOver, seconds: 0);
        Assert.Equal(LoanStatus.Disbursed, (await LoanAfterAsync(house, own)).Status);
        await lender.ReverseAsync(own.Key);
        var again = new SendPayout((await lender.DoAsync(unpaid)).Key);
        Assert.Contains("already has", (await lender.RefusalAsync(again, lender.SecondAdmin)).Message);

        async Task<PaymentView> RecordAsync(LoanKey key)
        {
            var order = await lender.DoAsync(new AddDisbursement(key));
            return await lender.DoAsync(new ConfirmDisbursement(order.Key, Proof: "BYHAND1"), lender.SecondAdmin);
        }
    }

    [Fact]
    public async Task Nobody_sends_alone_and_nobody_ends_or_confirms_what_is_on_its_way()
    {
        await using var house = await PhoneHouse.StartAsync();
        var lender = house.Lender;
        await house.Sim.ModeAsync(new { mute = true });
        var payment = await lender.WaitingPayoutAsync(await lender.BorrowerAsync());
        await RefusesAsync(Codes.Forbidden, lender.DoAsync(new SendPayout(payment.Key)));
        await lender.DoAsync(new SendPayout(payment.Key), lender.SecondAdmin);
        await house.PayoutAsync(payment.Key, one => one.Status == PayoutStatus.Accepted);
        await RefusesAsync(Codes.IllegalState, lender.DoAsync(new SendPayout(payment.Key), lender.SecondAdmin));
        await RefusesAsync(Codes.IllegalState, lender.DoAsync(new FailPayment(payment.Key, "Too slow")));
        await RefusesAsync(Codes.IllegalState, lender.DoAsync(new SettlePayout(payment.Key)));
        await RefusesAsync(Codes.IllegalState, lender.DoAsync(new CancelLoan(payment.Facts.LoanKey, "Too slow")));
        await RefusesAsync(
            Codes.IllegalState, lender.DoAsync(new ConfirmDisbursement(payment.Key, Proof: "X1"), lender.SecondAdmin));
    }

    [Fact]
    public async Task After_a_day_of_silence_two_admins_decide_and_hear_if_that_was_wrong()
    {
        await using var house = await PhoneHouse.StartAsync();
        await house.Sim.ModeAsync(new { mute = true });
        var ((_, paid), (member, ended)) = (await SendAsync(house), await SendAsync(house));
        await house.PayoutAsync(ended.Key, one => one.Status == PayoutStatus.Accepted);
        await house.Portal.PassAsync(days: 2);
        await house.UntilAsync(async () => (await house.Lender.AskAsync(new ListPayouts())).Items(),
            listed => listed.Count(one => one.Doubt == PayoutDoubt.ProviderSilent) == 2);
        await house.Lender.BothAsync(new SettlePayout(paid.Key, "FROM STATEMENT 1", Reason: "Seen"));
        Assert.Equal(paid.Facts.On, (await LoanAfterAsync(house, paid)).StartDate);
        await house.Lender.BothAsync(new SettlePayout(ended.Key, Reason: "Not on the statement"));
        Assert.Equal(LoanStatus.Approved, (await LoanAfterAsync(house, ended)).Status);
        await house.Sim.ModeAsync(new { mute = false });
        await house.PayoutAsync(ended.Key, one => one.Doubt == PayoutDoubt.PaidAfterAll, seconds: 900);
        await house.UntilAsync(
            async () => await house.Lender.AskAsync(new ListPayouts()), listed => listed.TotalCount == 1);
        await RefusesAsync(Codes.IllegalState, house.Lender.DoAsync(new AddDisbursement(ended.Facts.LoanKey)));
        await RefusesAsync(Codes.IllegalState, house.Lender.DoAsync(new SettlePayout(ended.Key)));
        Assert.Null((await house.Lender.BothAsync(new DismissPayout(ended.Key, "Seen"))).Doubt);
        Assert.Equal([(6_000, 1)], await PaidAsync(house, member));
    }

    [Theory]
    [InlineData(0, PayoutStatus.Sending)]
    [InlineData(2, PayoutStatus.Ready)]
    public async Task A_provider_that_is_down_gets_the_payout_when_it_is_back_and_another_account_never(
        int hoursDown, PayoutStatus waiting)
    {
        await using var house = await PhoneHouse.StartAsync();
        // This one fetches a token. With it the next order may have arrived; when it has run out, none leaves.
        await house.PayoutAsync((await SendAsync(house)).Item2.Key, IsOver);
        await house.Sim.ModeAsync(new { down = true });
        await house.PassAsync(TimeSpan.FromHours(hoursDown));
        var (member, payment) = await SendAsync(house);
        await house.UntilAsync(
            async () => await house.Gate.Get<MobileMoney>().ListedAsync(house.Lender.Tenant, EntityKinds.Payouts),
            rows => rows.Any(row => row.Key == payment.Key.Value && row.TriedAt is not null));
        Assert.Equal(waiting, (await house.Lender.AskAsync(new FindPayout(payment.Key)))!.Status);
        await using var other = await MomoSim.StartAsync();
        await house.Lender.ConnectAsync(Daraja.Kind, other.Url, MomoSim.MpesaSettings);
        var until = house.Portal.Clock.GetUtcNow().AddHours(3);
        await house.PayoutAsync(payment.Key, _ => house.Portal.Clock.GetUtcNow() > until, seconds: 600);
        // One of each has tried the connection.
        Assert.Equal((1, 1), (await other.CountAsync("paymentrequest"), await other.CountAsync("status/v1/query")));
        await house.Sim.ModeAsync(new { down = false });
        await house.Lender.ConnectAsync(Daraja.Kind, house.Sim.Url, MomoSim.MpesaSettings);
        Assert.Equal(PayoutStatus.Paid, (await house.PayoutAsync(payment.Key, IsOver, seconds: 300)).Status);
        Assert.Equal([(6_000, 1)], await PaidAsync(house, member));
    }

    [Theory]
    [InlineData("ok")]
    [InlineData("silent")]
    public async Task A_prompt_of_MoMo_is_booked_on_the_answer_to_a_question_and_can_be_given_back(string prompt)
    {
        await using var house = await PhoneHouse.StartAsync(new() { Provider = MtnMomo.Kind });
        var (lender, member) = (house.Lender, await house.Lender.BorrowerAsync());
        var loan = await lender.LendAsync(member);
        await house.Sim.ModeAsync(new { prompt });
        Assert.True((await lender.DoAsync(new AnnouncePayment(loan, Kes("120.50")), member.Caller)).IsPrompted);
        var paid = Assert.Single(
            (await house.UntilAsync(async () => await lender.LoanAsync(loan), one => one.Payments is [_], 5)).Payments);
        Assert.Equal(Kes("120.50"), paid.Amount);
        var proof = (await lender.AskAsync(new GetPayment(paid.PaymentKey)))!.Proof!;
        await house.ArrivalAsync(proof, ArrivalStatus.Booked);
        await lender.DoAsync(new ReversePayment(paid.PaymentKey, "By mistake", EnteredWrongly: false));
        await lender.DoAsync(
            new ReversePayment(paid.PaymentKey, "By mistake", EnteredWrongly: false), lender.SecondAdmin);
        var money = await house.UntilAsync(
            async () => (await lender.AskAsync(new ListUnmatchedRepayments())).Items().SingleOrDefault(), _ => true);
        await lender.DoAsync(new ReturnArrival(money.Key));
        await house.ArrivalAsync(proof, ArrivalStatus.TakenBack, seconds: 10);
    }

    private static bool IsOver(SentMoney sent) => sent.Status is PayoutStatus.Paid or PayoutStatus.Failed;

    [Fact]
    public async Task Another_organization_reaches_neither_a_payout_nor_money_that_has_arrived()
    {
        await using var house = await PhoneHouse.StartAsync();
        var (lender, other) = (house.Lender, DemoCommand.Cooperative(new(Ids.NewOrdered()), 1));
        await house.Portal.Node.AddOrganizationAsync(other);
        (await house.Portal.Node.Dates.OpenAsync(other, new("open"), ActorId.System)).OrThrow();
        var stranger = new Lender(lender.Gate, other.Id);
        var (_, payment) = await SendAsync(house);
        var proof = await house.PayAsync(new { amount = 5, msisdn = "254799000001" });
        var money = await house.ArrivalAsync(proof, ArrivalStatus.Unmatched);

        Assert.Null(await stranger.AskAsync(new FindPayout(payment.Key)));
        Assert.Null(await stranger.AskAsync(new FindArrival("MPESA", proof)));
        foreach (var work in (Func<Task>[])
        [
            () => stranger.DoAsync(new SettlePayout(payment.Key)),
            () => stranger.DoAsync(new DismissPayout(payment.Key)),
            () => stranger.DoAsync(new AssignArrival(money.Key, payment.Facts.LoanKey)),
            () => stranger.DoAsync(new CheckArrival(money.Key)),
            () => stranger.DoAsync(new DismissArrival(money.Key, "Not ours")),
            () => stranger.DoAsync(new ReturnArrival(money.Key)),
        ])
            await ArrivalTests.RefusesAsync(Codes.NotFound, work());
        Assert.Equal(money, await lender.AskAsync(new FindArrival("MPESA", proof)));
    }

    private static async Task<(Member, PaymentView)> SendAsync(PhoneHouse house)
    {
        var member = await house.Lender.BorrowerAsync();
        var payment = await house.Lender.WaitingPayoutAsync(member);
        await house.Lender.DoAsync(new SendPayout(payment.Key), house.Lender.SecondAdmin);
        return (member, payment);
    }

    private static async Task<LoanView> LoanAfterAsync(PhoneHouse house, PaymentView payment)
    {
        await house.UntilAsync(() => house.Lender.AskAsync(new GetPayment(payment.Key)),
            one => one is { Status: not PaymentStatus.Pending, Stage: PaymentStage.Idle });
        return await house.Lender.LoanAsync(payment.Facts.LoanKey);
    }

    private static async Task<List<(int Amount, int Requests)>> PaidAsync(PhoneHouse house, Member member) =>
    [
        .. from one in await house.SimsAsync("payouts")
           where $"+{one.GetProperty("phone")}" == member.Phone
           select (one.GetProperty("amount").GetInt32(), one.GetProperty("requests").GetInt32()),
    ];
}
