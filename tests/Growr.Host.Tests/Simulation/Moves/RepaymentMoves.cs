using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Host.Tests.Simulation;

/// <summary>Borrowers pay by bank, and get money back.</summary>
internal static class RepaymentMoves
{
    [Move(14)]
    public static async Task TransferAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.IsRunning()) is var (borrower, loan))
            await TransferAsync(play, borrower, AnyAmount(play, loan));
    }

    [Move(3)]
    public static async Task PayEarlyAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.NextDue?.On > play.Today) is not var (borrower, loan))
            return;
        play.Tell($"{borrower.Name} pays early.");
        await TransferAsync(play, borrower, Math.Ceiling(loan.NextDue!.Amount.Units()) + play.Dice.Pick(0, 0, 100));
    }

    [Move(2)]
    public static async Task PayOffAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.IsRunning()) is not var (borrower, loan))
            return;
        var payoff = await play.Careful.AskAsync(new GetPayoff(loan.Key));
        await TransferAsync(play, borrower, payoff!.Amount.Units() + play.Dice.Pick(0, 300, 700));
    }

    [Move(2)]
    public static async Task RecoverAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.Status == LoanStatus.WrittenOff) is var (borrower, _))
            await TransferAsync(play, borrower, play.Dice.Hundreds(1, 9));
    }

    [Move(2)]
    public static async Task FindOldTransferAsync(Play play)
    {
        var on = play.FirstOpenDay.AddDays(-play.Dice.Next(1, 15));
        if (play.FirstOpenDay.LastDay() < play.Today
            || await play.AnyLoanAsync(loan => loan is { Opening: null, RescheduledCount: 0 } && loan.IsRunning()
                && loan.StartDate <= on) is not var (borrower, loan))
            return;
        var slip = play.World.Receive(Purse.Bank, AnyAmount(play, loan), on);
        borrower.Pocket.Pay(slip.Amount, slip.On);
        play.Tell($"Both offices find that {borrower.Name} sent {slip.Amount:N2} on {on:O}, in a closed month.");
        await play.BothAsync(office => EnterAsync(office, borrower, slip));
    }

    [Move(3)]
    public static async Task BounceAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.Payments.Any()) is not var (borrower, _)
            || !borrower.Transfers.TryPop(out var transfer))
            return;
        await play.Careless.CorrectAsync();
        play.Tell($"{borrower.Name}'s {transfer.Slip.Amount:N2} of {transfer.Slip.On:O} bounce.");
        play.World.Bounce(transfer.Slip, play.Today);
        borrower.Pocket.Bounce(transfer.Slip, play.Today);
        var day = play.Today;
        await play.SoonerOrLaterAsync(
            office => office.AgreeAsync(new ReversePayment(transfer.Key[office], "Bounced", false, day)));
        if (play.Dice.Next(2) == 0)
            await ChargeAsync(play, borrower, transfer.Key);
    }

    [Move(3)]
    public static async Task GiveBackAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => (loan.CreditBalance + loan.CashBackDue).IsPositive) is var (borrower, loan))
            await (loan.CashBackDue.IsPositive
                ? ReturnAsync(play, borrower, PaymentDirection.CashBack, loan.CashBackDue)
                : ReturnAsync(play, borrower, PaymentDirection.Refund, loan.CreditBalance));
    }

    /// <summary>Pays a borrower by bank, or in cash if the agent has enough.</summary>
    public static async Task ReturnAsync(Play play, Borrower borrower, PaymentDirection direction, Money amount)
    {
        var rail = (await play.Careful.LoanAsync(borrower)).PayoutTo.Rail;
        var isCash = rail == PaymentRail.Cash && play.World.In(borrower.Agent.Bag, play.Today) >= amount.Units();
        if (amount.IsZero || !(isCash || rail == PaymentRail.Bank))
            return;
        // An agent cannot confirm it while a repayment can bounce.
        var canBounce = await play.BothAsync(async office =>
            await office.Host.Gate.Get<RecentRepayments>().CanBounceAsync(await office.LoanAsync(borrower)));
        if (isCash && (canBounce[play.Careful] || canBounce[play.Careless]))
            return;
        var slip = play.World.Pay(isCash ? borrower.Agent.Bag : Purse.Bank, amount.Units(), play.Today);
        borrower.Pocket.Get(slip.Amount, slip.On);
        play.Tell($"{borrower.Name} gets a {direction} of {slip.Amount:N2}.");
        if (direction == PaymentDirection.Refund && !isCash && slip.Amount > 10 && play.Dice.Next(2) == 0)
            await ReverseAsync(play.Careless, await GiveAsync(play.Careless, Math.Floor(slip.Amount / 10).Kes()));
        await play.BothAsync(office => GiveAsync(office, amount));

        async Task<PaymentKey> GiveAsync(Office office, Money typed)
        {
            var key = (await office.DoAsync(new AddReturn(borrower.Loan[office], direction, typed))).Key;
            await (isCash
                ? office.DoAsync(new ConfirmReturn(key, await office.CodeAsync(borrower, key.Value)),
                    await office.AgentAsync(borrower.Agent))
                : office.DoAsync(new ConfirmReturn(key, Proof: slip.Reference), office.Second));
            return key;
        }
    }

    /// <summary>Mostly an instalment, or all that is due, in whole shillings.</summary>
    public static decimal AnyAmount(Play play, LoanView loan)
    {
        var (instalment, due) = (loan.NextDue?.Amount.Units() ?? 0, loan.AmountDue?.Units() ?? 0);
        var amount = play.Dice.Pick(instalment, Math.Max(instalment, due), play.Dice.Hundreds(1, 30));
        return Math.Max(1, Math.Ceiling(Math.Min(amount, loan.OutstandingAmount.Units())));
    }

    /// <summary>The same for a payment that is asked for, which can be at most a tenth above the payoff.</summary>
    public static async Task<decimal> AskedAmountAsync(Play play, LoanView loan)
    {
        var payoff = (await play.Careful.AskAsync(new GetPayoff(loan.Key)))!.Amount.Units();
        return AnyAmount(play, loan) is var amount && amount <= payoff * 1.1m ? amount : Math.Ceiling(payoff);
    }

    public static async Task<PaymentKey> EnterAsync(Office office, Borrower from, Slip slip) =>
        (await office.DoAsync(new AddRepayment(
            from.Loan[office], slip.Amount.Kes(), PaymentRail.Bank, slip.Reference, slip.On, IsSeparate: true))).Key;

    /// <summary>The fee is refused where the agreement names none, or a cap is reached.</summary>
    private static async Task ChargeAsync(Play play, Borrower borrower, Dictionary<Office, PaymentKey> bounced)
    {
        await play.Careless.CorrectAsync();
        if (await play.Careful.TryAsync(FeeOf(play.Careful)) is not { Proposal: { } proposal } loan)
            return;
        play.Tell("  Two admins charge the fee for that.");
        await play.Careful.DoAsync(new ConfirmLoanChange(loan.Key, proposal.Number), play.Careful.Second);
        await ChangeMoves.DecideAsync(play.Careless, FeeOf(play.Careless));

        Command<LoanView> FeeOf(Office office) =>
            new ChargeBounceFee(borrower.Loan[office], bounced[office], "Bounced");
    }

    public static Task ReverseAsync(Office office, PaymentKey key) =>
        office.AgreeAsync(new ReversePayment(key, "Mistyped", EnteredWrongly: true));

    public static async Task TransferAsync(Play play, Borrower borrower, decimal amount)
    {
        play.Tell($"{borrower.Name} sends {amount:N2} by bank.");
        var slip = play.World.Receive(Purse.Bank, amount, play.Today);
        borrower.Pocket.Pay(slip.Amount, slip.On);
        var other = play.Borrowers.Find(one => one != borrower) ?? borrower;
        var before = await play.Careful.LoanAsync(borrower);
        borrower.Transfers.Push((slip, await play.EnterAsync(slip,
            (office, typed) => EnterAsync(office, typed.IsMisplaced ? other : borrower, typed), ReverseAsync)));
        PrepaymentCheck.Run(borrower, before, await play.Careful.LoanAsync(borrower), play.Today);
    }
}
