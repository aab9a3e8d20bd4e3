using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Providers;
using Growr.Features.Rails.Watching;
using Growr.Node.Running;

namespace Growr.Host.Tests.Simulation;

/// <summary>Money moves through a connected paybill.</summary>
internal static class MobileMoves
{
    [Move(2)]
    public static async Task RepayAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.IsRunning()) is not var (borrower, loan))
            return;
        var slip = play.World.Receive(Purse.Paybill, RepaymentMoves.AnyAmount(play, loan), play.Today);
        borrower.Pocket.Pay(slip.Amount, slip.On);
        play.Tell($"{borrower.Name} pays {slip.Amount:N2} to the paybill.");
        borrower.MobilePayments.Push((slip, await play.BothAsync(office => PayAsync(office, borrower, slip))));
    }

    [Move(2)]
    public static async Task TakeBackAsync(Play play)
    {
        if (play.Borrowers.Find(one => one.MobilePayments.Count > 0) is not { } borrower)
            return;
        var (slip, keys) = borrower.MobilePayments.Pop();
        play.Tell($"M-Pesa takes {borrower.Name}'s {slip.Amount:N2} of {slip.On:O} back.");
        play.World.Pay(Purse.Paybill, slip.Amount, play.Today);
        borrower.Pocket.Bounce(slip, play.Today);
        await play.BothAsync(async office =>
        {
            await office.DoAsync(new CheckArrival(keys[office]));
            await ReportAsync(office, OrderKind.Check, keys[office], new(RailOutcome.Reversed));
        });
    }

    [Move]
    public static async Task RepayWithoutCodeAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.IsRunning()) is not var (borrower, loan))
            return;
        var slip = play.World.Receive(Purse.Paybill, RepaymentMoves.AnyAmount(play, loan), play.Today);
        borrower.Pocket.Pay(slip.Amount, slip.On);
        play.Tell($"A relative pays {slip.Amount:N2} for {borrower.Name}.");
        var keys = await play.BothAsync(office => ArriveAsync(office, slip, "school fees"));
        await AssignAsync(play.Careful);
        Assert.Equal(1, await play.Careless.DecideInInboxAsync(new DismissArrival(keys[play.Careless], "Not ours")));
        play.Err("dismisses it", () => AssignAsync(play.Careless));

        async Task AssignAsync(Office office) =>
            Assert.Equal(1, await office.DecideInInboxAsync(new AssignArrival(keys[office], borrower.Loan[office])));
    }

    [Move]
    public static async Task MistypeReceiptAsync(Play play)
    {
        if (await play.AnyLoanAsync(OwesThousands) is not var (borrower, _))
            return;
        var careless = play.Careless;
        await careless.CorrectAsync();
        var slip = play.World.Receive(Purse.Paybill, play.Dice.Hundreds(1, 5), play.Today);
        borrower.Pocket.Pay(slip.Amount, slip.On);
        play.Tell($"{borrower.Name} pays {slip.Amount:N2} to the paybill. The careless office mistypes her receipt.");
        var typed = await TypeAsync(careless, borrower, slip with { Reference = slip.Reference.Replace('I', '1') });
        var keys = await play.BothAsync(office => PayAsync(office, borrower, slip));
        var loans = await play.BothAsync(office => office.LoanAsync(borrower));
        if (loans[careless].OutstandingAmount != loans[play.Careful].OutstandingAmount)
            throw new FailedCheckException("a twin", "the mistyped receipt counts twice");
        await RepaymentMoves.ReverseAsync(careless, typed.Key);
        await careless.DoAsync(new AssignArrival(keys[careless], borrower.Loan[careless]));
        await careless.Host.IdleAsync();
    }

    [Move]
    public static async Task PayTwiceAsync(Play play)
    {
        if (await play.AnyLoanAsync(OwesThousands) is not var (borrower, _))
            return;
        await play.Careless.CorrectAsync();
        // No other move pays about this amount, so no later payment looks like it.
        var unreported = play.World.Receive(Purse.Paybill, 7, play.Today);
        var again = play.World.Receive(Purse.Paybill, unreported.Amount, play.Today);
        play.World.Pay(Purse.Paybill, again.Amount, play.Today);
        borrower.Pocket.Pay(unreported.Amount, play.Today);
        play.Tell($"M-Pesa does not report {borrower.Name}'s {again.Amount:N2}. She pays again, and gets that back.");
        await play.BothAsync(async office =>
        {
            await TypeAsync(office, borrower, unreported);
            var key = await PayAsync(office, borrower, again);
            Assert.Equal(1, await office.DecideInInboxAsync(new ReturnArrival(key)));
            await ReportAsync(office, OrderKind.Return, key, new(RailOutcome.Done));
        });
    }

    [Move]
    public static async Task PayByMistakeAsync(Play play)
    {
        var slip = play.World.Receive(Purse.Paybill, play.Dice.Hundreds(1, 9), play.Today);
        play.Tell($"A stranger pays {slip.Amount:N2} to the paybill.");
        await play.BothAsync(office => ArriveAsync(office, slip, "rent"));
    }

    [Move(2)]
    public static async Task ReturnAsync(Play play)
    {
        if ((await play.Careful.AskAsync(new ListUnmatchedRepayments())).Edges.Select(edge => edge.Node)
            .Where(one => one.Status == ArrivalStatus.Unmatched)
            .MinBy(one => one.Proof, StringComparer.Ordinal) is not { } money)
            return;
        play.Tell($"The stranger gets {money.Amount} back.");
        play.World.Pay(Purse.Paybill, money.Amount.Units(), play.Today);
        await play.BothAsync(async office =>
        {
            var key = Arrival.IdOf(office.Tenant, Provider, money.Proof).Key;
            await office.DoAsync(new ReturnArrival(key));
            await ReportAsync(office, OrderKind.Return, key, new(RailOutcome.Done));
        });
    }

    [Move]
    public static async Task LendAsync(Play play)
    {
        if (await LendingMoves.OrderPayoutAsync(play, PaymentRail.MobileMoney) is not var (_, payouts, amount))
            return;
        await play.BothAsync(ConnectedAsync);
        await play.AloneAsync("send the payout", office => office.TryAloneAsync(new SendPayout(payouts[office])));
        var slip = play.World.Pay(Purse.Paybill, amount, play.Today);
        await play.BothAsync(office => SendAsync(office, payouts[office], slip));
    }

    [Move]
    public static async Task LosePayoutAsync(Play play)
    {
        if (await LendingMoves.OrderPayoutAsync(play, PaymentRail.MobileMoney) is not var (_, payouts, amount))
            return;
        await play.BothAsync(ConnectedAsync);
        var (slip, office) = (play.World.Pay(Purse.Paybill, amount, play.Today), play.Careless);
        await SendAsync(play.Careful, payouts[play.Careful], slip);
        play.Tell("  The careless office is as after a restore that has lost the sending of this payout.");
        await office.Host.Gate.Get<AccountsStore>().DoAsync(
            db => RestoreHolds.Of(Provider).MoveAsync(db, office.Tenant, null, office.Host.Clock.GetUtcNow()));
        var resume = new ResumePayouts(Provider, World.StatementOf(slip with { Amount = -amount }), IsComplete: true);
        Assert.False(await office.TryAsync(resume));
        Assert.Null(await office.TryAsync(new SendPayout(payouts[office]), office.Second));
        await office.DoAsync(new ConfirmDisbursement(payouts[office], Proof: slip.Reference), office.Second);
        await office.DecideInInboxAsync(resume);
    }

    [Move]
    public static async Task FailPayoutAsync(Play play)
    {
        if (await LendingMoves.OrderPayoutAsync(play, PaymentRail.MobileMoney) is not var (borrower, payouts, _))
            return;
        await play.BothAsync(async office =>
        {
            await ConnectedAsync(office);
            await office.DoAsync(new SendPayout(payouts[office]), office.Second);
            await ReportAsync(office, OrderKind.Payout, payouts[office].Value,
                new(RailOutcome.Failed) { Why = "2040", Cause = RefusalCause.Recipient });
            await office.DoAsync(new DismissPayout(payouts[office]));
        });
        await LendingMoves.CancelAsync(play, borrower);
    }

    [Move]
    public static async Task RedirectAsync(Play play)
    {
        await ConnectedAsync(play.Careless);
        await play.AloneAsync("connect another paybill",
            async office => await office.TryAloneAsync((await ProposeAsync(office, "600999"))!));
    }

    private static bool OwesThousands(LoanView loan) => loan.IsRunning() && loan.OutstandingPrincipal.Units() > 2_000;

    private static Task<PaymentView> TypeAsync(Office office, Borrower from, Slip slip) => office.DoAsync(
        new AddRepayment(from.Loan[office], slip.Amount.Kes(), PaymentRail.MobileMoney, slip.Reference, slip.On, true));

    private static async Task<string> PayAsync(Office office, Borrower borrower, Slip slip)
    {
        await ConnectedAsync(office);
        var announced = await office.DoAsync(new AnnouncePayment(borrower.Loan[office], slip.Amount.Kes()));
        return await ArriveAsync(office, slip, announced.Code);
    }

    private static async Task SendAsync(Office office, PaymentKey payout, Slip slip)
    {
        var before = office.Host.Mpesa.PayoutsOf(office.Tenant);
        await office.DoAsync(new SendPayout(payout), office.Second);
        await ReportAsync(office, OrderKind.Payout, payout.Value,
            new(RailOutcome.Done) { Proof = slip.Reference, Amount = slip.Amount.Kes() });
        Assert.Equal(before + 1, office.Host.Mpesa.PayoutsOf(office.Tenant));
    }

    private static async Task<Rail> ConnectedAsync(Office office)
    {
        var accounts = office.Host.Gate.Get<RailAccounts>();
        if (await accounts.OfAsync(office.Tenant) is [] && await ProposeAsync(office, "600555") is { } confirm)
            await office.DoAsync(confirm, office.Second);
        return (await accounts.OfAsync(office.Tenant)).Single();
    }

    /// <returns>Null if it is connected already.</returns>
    private static async Task<ConfirmRail?> ProposeAsync(Office office, string paybill)
    {
        var rail = await office.DoAsync(new ConnectRail(Provider, $"{office.Host.Mpesa.Url}/{office.Tenant}",
        [
            new("shortCode", paybill), new("consumerKey", "key"), new("consumerSecret", "secret"),
            new("initiatorName", "clerk"), new("securityCredential", "credential"),
        ]));
        return rail.Proposal is { } proposal ? new ConfirmRail(Provider, proposal.Id) : null;
    }

    public static async Task<string> ArriveAsync(Office office, Slip slip, string account)
    {
        var paid = new RailPayment(slip.Reference, slip.Amount.Kes(), null, account, "254722000000");
        (await office.Host.Gate.Get<RailReports>().ReportAsync(await ConnectedAsync(office), paid, true)).OrThrow();
        await office.Host.IdleAsync();
        return Arrival.IdOf(office.Tenant, Provider, slip.Reference).Key;
    }

    private static async Task ReportAsync(Office office, OrderKind kind, string key, RailNews news)
    {
        await office.Host.IdleAsync();
        var (rail, id) = (await ConnectedAsync(office), RailReports.IdOf(office.Tenant, kind, key));
        (await office.Host.Gate.Get<RailReports>().HearAsync(rail, id, kind, news, isCallback: true)).OrThrow();
        await office.Host.IdleAsync();
    }

    private const string Provider = "MPESA";
}
