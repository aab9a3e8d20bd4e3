using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Host.Tests.Simulation;

/// <summary>One movement of money stands for several entries.</summary>
internal static class TransferMoves
{
    [Move(2)]
    public static async Task RepayJointlyAsync(Play play)
    {
        if (await TwoSharesAsync(play) is not { } shares)
            return;
        var slip = play.World.Receive(Purse.Bank, shares.Values.Sum(), play.Today);
        play.Note(shares);
        play.Tell($"A treasurer sends {slip.Amount:N2} by bank for two loans.");
        foreach (var (borrower, share) in shares)
            await play.Careful.DoAsync(PartOf(play.Careful, borrower, share, slip));
        var (first, firstShare) = shares.First();
        var careless = play.Careless;
        var mistyped = slip with { Amount = slip.Amount * 10 };
        await careless.DoAsync(PartOf(careless, first, firstShare, mistyped));
        var (second, secondShare) = shares.Last();
        var wrong = await careless.DoAsync(PartOf(careless, second, Math.Ceiling(secondShare / 10), mistyped));
        play.Err("mistypes the total and one part", async () =>
        {
            Assert.Equal(1, await careless.DecideInInboxAsync(
                new CorrectTransferTotal(PaymentRail.Bank, slip.Reference, slip.Amount.Kes(), Reason: "Typo")));
            await RepaymentMoves.ReverseAsync(careless, wrong.Key);
            Assert.Contains((await careless.AskAsync(new ListUndividedTransfers())).Edges,
                edge => edge.Node.Proof == slip.Reference && edge.Node.Rest == secondShare.Kes());
            await PostAsync(careless, PartOf(careless, second, secondShare, slip));
        });
    }

    [Move]
    public static async Task RepayJointlyByPhoneAsync(Play play)
    {
        if (await TwoSharesAsync(play) is not { } shares)
            return;
        var slip = play.World.Receive(Purse.Paybill, shares.Values.Sum(), play.Today);
        play.Note(shares);
        play.Tell($"A treasurer pays {slip.Amount:N2} to the paybill for two loans.");
        await play.BothAsync(office => MobileMoves.ArriveAsync(office, slip, "our group"));
        foreach (var (borrower, share) in shares)
            await play.SoonerOrLaterAsync(async office =>
            {
                await PostAsync(office, PartOf(office, borrower, share, slip) with { Rail = PaymentRail.MobileMoney });
                await office.Host.IdleAsync();
            });
    }

    [Move]
    public static async Task PayOutJointlyAsync(Play play)
    {
        var payouts = new List<(Dictionary<Office, PaymentKey> Keys, decimal Amount)>();
        while (payouts.Count < 2 && await LendingMoves.OrderPayoutAsync(play, PaymentRail.Bank) is var (_, keys, part))
            payouts.Add((keys, part));
        if (payouts is [])
            return;
        var slip = play.World.Pay(Purse.Bank, payouts.Sum(payout => payout.Amount), play.Today);
        play.Tell($"The bank pays them out with one transfer of {slip.Amount:N2}.");
        foreach (var payout in payouts)
            await play.BothAsync(office => office.DoAsync(new ConfirmDisbursement(
                payout.Keys[office], Proof: slip.Reference, TransferTotal: slip.Amount.Kes()), office.Second));
    }

    [Move(2)]
    public static async Task TopUpAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.Status == LoanStatus.Disbursed) is not var (earlier, running))
            return;

        // A late loan that was imported is the office's own risk, which investors do not take over.
        if (running.Opening is not null
            && (running.RescheduledCount > 0 || running.NextDue?.On < play.Today || running.Waivers is not null))
            return;
        // The office checks a loan before it tells the borrower what settles it.
        await play.Careless.CorrectAsync();
        var payoff = (await play.Careful.AskAsync(new GetPayoff(running.Key)))!.Amount.Units();
        var amount = Math.Ceiling(payoff / 100) * 100 + play.Dice.Hundreds(30, 60);
        if (amount > 50_000 || await LendingMoves.FreeAsync(play) < amount
            || (await play.Careless.LoanAsync(earlier)).Status != LoanStatus.Disbursed
            || !await TermsMoves.AllowAsync(play, amount, isLoan: true))
            return;
        play.Tell($"{earlier.Name} borrows {amount:N2}, of which {payoff:N2} settle her loan.");
        earlier.IsReserved = true;
        earlier.MobilePayments.Clear();
        var borrower = new Borrower($"{earlier.Name} again", play.Dice.Next(), earlier.Person)
        {
            Agent = earlier.Agent,
            Loan = await play.BothAsync(
                office => LendingMoves.SignAsync(office, earlier, amount, 6, PaymentRail.Bank, isTopUp: true)),
        };
        play.Borrowers.Add(borrower);
        borrower.PaidOut = (await play.Careful.LoanAsync(borrower)).PayoutAmount.Units();
        var slip = play.World.Pay(Purse.Bank, borrower.PaidOut - payoff, play.Today);
        earlier.Pocket.Pay(payoff, slip.On);
        borrower.Pocket.Get(slip.Amount, slip.On, keptBack: payoff);
        await RepaymentMoves.ReverseAsync(play.Careless, await EnterAsync(play.Careless, $"OTHER{slip.Reference}"));
        await play.BothAsync(office => EnterAsync(office, slip.Reference));
        Assert.Equal(LoanStatus.Repaid, (await play.Careful.LoanAsync(earlier)).Status);

        async Task<PaymentKey> EnterAsync(Office office, string reference)
        {
            var order = await office.DoAsync(new AddDisbursement(borrower.Loan[office]));
            return (await office.DoAsync(new ConfirmDisbursement(order.Key, Proof: reference), office.Second)).Key;
        }
    }

    [Move]
    public static async Task WithholdTaxAsync(Play play)
    {
        if (CapitalMoves.AnyInvestor(play) is not { } investor
            || await investor.ClaimAsync(play.Careful) is not { Tranche: Tranche.Senior } claim
            || claim.YieldNow.Units() < 10)
            return;
        var tax = Math.Floor(claim.YieldNow.Units() * 0.15m);
        play.Tell($"{investor.Name} is paid a yield of {claim.YieldNow}, less {tax:N2} of tax.");
        var slip = play.World.Pay(Purse.Bank, claim.YieldNow.Units() - tax, play.Today);
        investor.Pocket.Get(slip.Amount, slip.On, keptBack: tax);
        Assert.False(await Office.IsAcceptedAsync(() => EnterAsync(play.Careful, claim.YieldNow.Units())));
        await CapitalMoves.ReverseAsync(play.Careless, await EnterAsync(play.Careless, tax + 1));
        await play.BothAsync(office => EnterAsync(office, tax));
        Assert.Equal(-tax, (await play.Careful.ReportAsync(play.Today)).Balance(LedgerAccount.TaxOwed));
        var paid = play.World.Pay(Purse.Bank, tax, play.Today);
        Assert.Null(await play.Careful.TryAsync(new ProposeManualEntry(
            CashEntryKind.TaxPayment, PaymentRail.Bank, (tax + 1).Kes(), paid.Reference, paid.On)));
        await BankMoves.EnterAsync(play, paid, CashEntryKind.TaxPayment, PaymentRail.Bank);

        Task<FundingKey> EnterAsync(Office office, decimal withheld) => CapitalMoves.PostAsync(office, new Refund(
            office.Project, CapitalMoves.Outgoing(office, slip, investor) with
            {
                Kind = FundingKind.Yield,
                Amount = claim.YieldNow,
                WithheldTax = withheld.Kes(),
            }));
    }

    public static async Task<Dictionary<Borrower, decimal>?> TwoSharesAsync(Play play) =>
        await play.AnyLoanAsync(loan => loan.IsRunning()) is var (first, own)
        && await play.AnyLoanAsync(loan => loan.IsRunning() && loan.Key != own.Key) is var (second, other)
            ? new() { [first] = RepaymentMoves.AnyAmount(play, own), [second] = RepaymentMoves.AnyAmount(play, other) }
            : null;

    private static async Task PostAsync(Office office, AddRepayment part)
    {
        if (await office.DoAsync(part) is { Status: PaymentStatus.Pending, Key: var key })
            await office.DoAsync(new ConfirmRepayment(key, Proof: part.Proof), office.Second);
    }

    private static AddRepayment PartOf(Office office, Borrower borrower, decimal share, Slip whole) => new(
        borrower.Loan[office], share.Kes(), PaymentRail.Bank, whole.Reference, whole.On, IsSeparate: true,
        TransferTotal: whole.Amount.Kes());
}
