using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Rails;

public sealed partial class ArrivalTests
{
    [Theory]
    [InlineData(PaymentRail.MobileMoney, "from her phone", "UA107KQ2ZA", 2120)]
    [InlineData(PaymentRail.Bank, "UA1O7KQ2ZB", "UA107KQ2ZB", 2120)]
    [InlineData(PaymentRail.MobileMoney, "UA1O7KQ2ZC", "UA107KQ2ZC", 6000)]
    public async Task Money_that_was_entered_with_a_mistyped_receipt_waits_for_an_admin(
        PaymentRail rail, string typed, string id, int amount)
    {
        var (member, loan) = await LoanAsync();
        var entry = await Lender.DoAsync(new AddRepayment(loan, Kes($"{amount}"), rail, typed));

        await house.PayAsync(new { amount, msisdn = member.Phone, id });

        var money = await house.ArrivalAsync(id, ArrivalStatus.Unmatched);
        Assert.Equal(ArrivalDoubt.EnteredAlike, money.Doubt);
        Assert.Equal(ArrivalStatus.Unmatched, (await Lender.DoAsync(new AssignArrival(money.Key, loan))).Status);
        Assert.Equal(ArrivalStatus.Unmatched, (await Lender.DoAsync(new ReturnArrival(money.Key))).Status);
        await Lender.ReverseAsync(entry.Key);
        await Lender.DoAsync(new AssignArrival(money.Key, loan));
        Assert.Equal(Kes($"{amount}"), (await Lender.LoanAsync(loan)).RepaidAmount);
    }

    [Fact]
    public async Task Money_that_was_paid_twice_goes_back_once_a_second_admin_agrees()
    {
        var (member, loan) = await LoanAsync();
        await Lender.DoAsync(new AddRepayment(loan, Kes("700"), PaymentRail.MobileMoney, "OTHERTILL1"));
        var id = await house.PayAsync(new { amount = 700, msisdn = member.Phone });
        var money = await house.ArrivalAsync(id, ArrivalStatus.Unmatched);

        await Lender.DoAsync(new ReturnArrival(money.Key));

        var confirm = await Lender.ConfirmationAsync(money.Key);
        await RefusesAsync(Codes.Forbidden, Lender.DoAsync(confirm));
        await Lender.DoAsync(confirm, Lender.SecondAdmin);
        await house.ArrivalAsync(id, ArrivalStatus.TakenBack);
    }

    [Fact]
    public async Task Money_goes_to_a_loan_that_was_not_suggested_only_with_a_second_admin()
    {
        var ((payer, _), (_, friends)) = (await LoanAsync(), await LoanAsync());
        var proof = await house.PayAsync(new { @ref = "SHARES", amount = 1_500, msisdn = payer.Phone });
        var key = (await house.ArrivalAsync(proof, ArrivalStatus.Unmatched)).Key;

        var waiting = await Lender.DoAsync(new AssignArrival(key, friends, IsSeparate: true));

        Assert.Equal(ArrivalStatus.Unmatched, waiting.Status);
        var confirm = await Lender.ConfirmationAsync(key);
        await RefusesAsync(Codes.Forbidden, Lender.DoAsync(confirm));
        await Lender.DoAsync(confirm, Lender.SecondAdmin);
        Assert.Equal([Kes("1500")], await RepaidAsync(friends));
    }

    [Fact]
    public async Task Only_the_part_for_the_suggested_loan_counts_without_a_second_admin()
    {
        var ((payer, own), (_, friends)) = (await LoanAsync(), await LoanAsync());
        var proof = await house.PayAsync(new { @ref = "SHARES", amount = 1_500, msisdn = payer.Phone });
        await house.ArrivalAsync(proof, ArrivalStatus.Unmatched);
        var part = new AddRepayment(
            own, Kes("750"), PaymentRail.MobileMoney, proof, IsSeparate: true, TransferTotal: Kes("1500"));

        Assert.Equal(PaymentStatus.Confirmed, (await Lender.DoAsync(part)).Status);
        var other = await Lender.DoAsync(part with { LoanKey = friends });

        Assert.Equal(PaymentStatus.Pending, other.Status);
        await Lender.DoAsync(new ConfirmRepayment(other.Key, Proof: proof), Lender.SecondAdmin);
        await house.ArrivalAsync(proof, ArrivalStatus.Booked);
    }

    [Fact, Slow]
    public async Task Reported_money_is_final_once_it_is_checked_and_typed_money_after_30_days()
    {
        await using var own = await PhoneHouse.StartAsync();
        var (lender, payer) = (own.Lender, await own.Lender.BorrowerAsync());
        var (reported, typed) = (await lender.LendAsync(payer), await lender.LendAsync(await lender.BorrowerAsync()));
        var proof = await own.PayAsync(new { amount = 500, msisdn = payer.Phone });
        await own.ArrivalAsync(proof, ArrivalStatus.Booked);
        await lender.DoAsync(new AddRepayment(typed, Kes("500"), PaymentRail.MobileMoney, "TYPED1"));
        Assert.Equal((true, true), (await CanBounceAsync(reported), await CanBounceAsync(typed)));

        await own.PassDaysAsync(2);
        await own.UntilAsync(
            () => own.Gate.Get<RailReports>().FindAsync(lender.Tenant, proof), money => money.AskAgainAt is null);
        Assert.Equal((false, true), (await CanBounceAsync(reported), await CanBounceAsync(typed)));

        await own.Portal.PassAsync(28);
        Assert.False(await CanBounceAsync(typed));

        async Task<bool> CanBounceAsync(LoanKey loan) =>
            await own.Gate.Get<RecentRepayments>().CanBounceAsync(await lender.LoanAsync(loan));
    }

    [Fact]
    public async Task The_provider_sends_only_the_difference_of_a_top_up()
    {
        var (member, earlier) = await LoanAsync();
        await Lender.DoAsync(new AddRepayment(earlier, Kes("1000"), PaymentRail.Bank, "TOPUP1"));
        var stale = await Lender.WaitingPayoutAsync(member, isTopUp: true);
        var order = new AddDisbursement(stale.Facts.LoanKey, Settles: earlier);
        await Lender.DoAsync(new AddRepayment(earlier, Kes("500.40"), PaymentRail.Bank, "TOPUP2"));
        await RefusesAsync(Codes.IllegalState, Lender.DoAsync(new SendPayout(stale.Key), Lender.SecondAdmin));
        await Lender.DoAsync(new FailPayment(stale.Key, "The payoff has changed"));
        var payout = await Lender.DoAsync(order);

        await Lender.DoAsync(new SendPayout(payout.Key), Lender.SecondAdmin);

        var sent = await house.PayoutAsync(payout.Key, sent => sent.Status == PayoutStatus.Paid);
        Assert.Equal(Kes("1500"), sent.Amount);
        Assert.Equal(Kes("0"), (await Lender.LoanAsync(earlier)).OutstandingAmount);
    }

    [Fact]
    public async Task An_arrival_is_divided_up_to_the_providers_amount_and_its_rest_stays_listed()
    {
        var (_, first) = await LoanAsync();
        var (_, second) = await LoanAsync();
        var proof = await house.PayAsync(new { amount = 4_240, msisdn = "254799000001" });
        var key = (await house.ArrivalAsync(proof, ArrivalStatus.Unmatched)).Key;
        var part = new AddRepayment(first, Kes("2120"), PaymentRail.MobileMoney, proof, TransferTotal: Kes("9000"));

        var posted = await PostAsync(part);

        Assert.Equal(ArrivalDoubt.PartlyDivided, (await house.ArrivalAsync(proof, ArrivalStatus.Unmatched)).Doubt);
        Assert.Equal(Kes("4240"), await InPaybillAsync(proof));
        await RefusesAsync(Codes.IllegalState, Lender.DoAsync(new ReturnArrival(key)));
        await RefusesAsync(Codes.Duplicate, PostAsync(part with { LoanKey = second, Amount = Kes("2121") }));
        await PostAsync(part with { LoanKey = second });
        await house.ArrivalAsync(proof, ArrivalStatus.Booked);
        await Lender.ReverseAsync(posted.Key, enteredWrongly: false);
        Assert.Equal(Kes("2120"), (await house.ArrivalAsync(proof, ArrivalStatus.Unmatched)).Divided);
        await PostAsync(part);
        await house.ArrivalAsync(proof, ArrivalStatus.Booked);
        Assert.Equal(Kes("4240"), await InPaybillAsync(proof));

        async Task<PaymentView> PostAsync(AddRepayment entry) => await Lender.DoAsync(
            new ConfirmRepayment((await Lender.DoAsync(entry)).Key, Proof: proof), Lender.SecondAdmin);
    }

    [Fact]
    public async Task Parts_that_were_entered_first_get_the_providers_total_and_go_when_it_takes_the_money_back()
    {
        var (member, loan) = await LoanAsync();
        await Lender.DoAsync(
            new AddRepayment(loan, Kes("900"), PaymentRail.MobileMoney, "JOINT001", TransferTotal: Kes("5000")));

        await house.PayAsync(new { amount = 500, msisdn = member.Phone, id = "JOINT001" });

        Assert.Equal(ArrivalDoubt.PartsTooLarge, (await house.ArrivalAsync("JOINT001", ArrivalStatus.Unmatched)).Doubt);
        Assert.Equal(Kes("500"), (await Lender.AskAsync(new GetTransfer(PaymentRail.MobileMoney, "JOINT001")))!.Total);
        await house.Gate.Get<RailReports>().SendAsync((command, by) => new ArrivalCommands.HearOfCheck(
            Arrival.IdOf(Lender.Tenant, "MPESA", "JOINT001"), command, by, RailOutcome.Reversed, null));
        await house.ArrivalAsync("JOINT001", ArrivalStatus.TakenBack);
        Assert.Equal(Kes("0"), (await Lender.LoanAsync(loan)).RepaidAmount);
        Assert.Equal(Kes("0"), await InPaybillAsync("JOINT001"));
    }

    [Fact]
    public async Task An_entry_that_looks_like_posted_money_waits_unless_it_is_called_separate()
    {
        var (member, loan) = await LoanAsync();
        await house.ArrivalAsync(await PayAsync(), ArrivalStatus.Booked);
        await house.ArrivalAsync(await PayAsync(), ArrivalStatus.Booked);
        var entry = new AddRepayment(loan, Kes("500"), PaymentRail.MobileMoney, "MISTYPED1");

        Assert.Equal(PaymentStatus.Pending, (await Lender.DoAsync(entry)).Status);

        await Lender.DoAsync(entry with { Proof = "SEPARATE1", IsSeparate = true });
        var third = await house.ArrivalAsync(await PayAsync(), ArrivalStatus.Unmatched);
        await Lender.DoAsync(new AssignArrival(third.Key, loan, IsSeparate: true));
        Assert.Equal(Kes("2000"), (await Lender.LoanAsync(loan)).RepaidAmount);

        Task<string> PayAsync() => house.PayAsync(new { amount = 500, msisdn = member.Phone });
    }

    private async Task<Money> InPaybillAsync(string proof) => (await Lender.JournalAsync())
        .Where(posting => posting.Reference == proof).SelectMany(posting => posting.Lines)
        .Where(line => line.Account.Number == 1010).Aggregate(Kes("0"), (sum, line) => sum + line.Amount);
}
