using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Host.Tests.Simulation;

/// <summary>Money lies in the bank for somebody else, or for another loan.</summary>
internal static class HeldMoves
{
    [Move(2)]
    public static async Task ReceiveFromStrangerAsync(Play play)
    {
        var slip = play.World.Receive(Purse.Bank, play.Dice.Hundreds(3, 30), play.Today);
        play.World.Hold(slip.Amount, play.Today);
        play.Tell($"An unknown payer sends {slip.Amount:N2}.");
        var keys = await play.EnterAsync(
            slip, (office, typed) => HoldAsync(office, typed, HeldFor.UnknownPayer), BankMoves.ReverseAsync);
        play.Later(Story.OfficeDayAfter(play.Today), () => ReleaseAsync(play, keys, slip));
    }

    [Move(2)]
    public static async Task RepayWithSavingsAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.IsRunning()) is not var (borrower, loan))
            return;
        var share = RepaymentMoves.AnyAmount(play, loan);
        var savings = play.Dice.Hundreds(1, 15);
        var slip = play.World.Receive(Purse.Bank, share + savings, play.Today);
        play.World.Hold(savings, play.Today);
        borrower.Pocket.Pay(share, play.Today);
        play.Tell($"An employer sends {share:N2} for {borrower.Name}'s loan, and {savings:N2} of savings.");
        await play.BothAsync(office => office.DoAsync(PartOf(office, borrower, share, slip)));
        // Until then the savings are only the rest of the transfer, perhaps over the end of a month.
        play.Later(Story.OfficeDayAfter(play.Today), async () =>
        {
            var rest = slip with { Amount = savings };
            await ReleaseAsync(play, await play.BothAsync(office => HoldAsync(office, rest, HeldFor.Savings)), rest);
        });
    }

    [Move]
    public static async Task SaveByPhoneAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.IsRunning()) is not var (borrower, loan))
            return;
        var share = RepaymentMoves.AnyAmount(play, loan);
        var savings = play.Dice.Hundreds(1, 15);
        var slip = play.World.Receive(Purse.Paybill, share + savings, play.Today);
        play.World.Hold(savings, play.Today);
        borrower.Pocket.Pay(share, play.Today);
        play.Tell($"{borrower.Name} pays {share:N2} and saves {savings:N2} by phone. M-Pesa reports it late.");
        await play.BothAsync(async office =>
        {
            await office.DoAsync(PartOf(office, borrower, share, slip) with { Rail = PaymentRail.MobileMoney });
            await HoldAsync(office, slip with { Amount = savings }, HeldFor.Savings, PaymentRail.MobileMoney);
            await MobileMoves.ArriveAsync(office, slip, "savings");
            await office.Host.IdleAsync();
        });
    }

    [Move]
    public static async Task MoveOverpaymentAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.Status == LoanStatus.Disbursed) is not var (earlier, running))
            return;
        var payoff = await play.Careful.AskAsync(new GetPayoff(running.Key));
        await RepaymentMoves.TransferAsync(play, earlier, payoff!.Amount.Units() + 300);
        await play.Careless.CorrectAsync();
        if (await LendAgainAsync(play, earlier) is not { } borrower)
            return;
        play.Tell($"{earlier.Name}'s overpayment of 300.00 goes to her new loan.");
        earlier.Pocket.Get(300, play.Today);
        borrower.Pocket.Pay(300, play.Today);
        await RepaymentMoves.ReverseAsync(play.Careless, await MoveAsync(play.Careless, 30));
        await play.BothAsync(office => MoveAsync(office, 300));

        async Task<PaymentKey> MoveAsync(Office office, decimal amount) => (await office.DoAsync(
            new MoveToLoan(borrower.Loan[office], amount.Kes(), FromLoanKey: earlier.Loan[office]))).Key;
    }

    private static AddRepayment PartOf(Office office, Borrower borrower, decimal share, Slip whole) => new(
        borrower.Loan[office], share.Kes(), PaymentRail.Bank, whole.Reference, whole.On, IsSeparate: true,
        TransferTotal: whole.Amount.Kes());

    public static async Task<string> HoldAsync(
        Office office, Slip slip, HeldFor reason, PaymentRail account = PaymentRail.Bank)
    {
        var entry = await office.DoAsync(new ProposeManualEntry(
            CashEntryKind.Held, account, slip.Amount.Kes(), slip.Reference, slip.On, HeldFor: reason));
        return (await office.DoAsync(new ConfirmCashEntry(entry.Key), office.Second)).Key;
    }

    private static async Task ReleaseAsync(Play play, Dictionary<Office, string> held, Slip came)
    {
        await play.Careless.CorrectAsync();
        play.World.Hold(-came.Amount, play.Today);
        if (play.Dice.Next(2) == 0 && await play.AnyLoanAsync(loan => loan.IsRunning()) is var (borrower, loan)
            && (await play.Careful.AskAsync(new GetPayoff(loan.Key)))!.Amount.Units() >= came.Amount)
            await RepayAsync(play, held, came, borrower);
        else
            await SendBackAsync(play, held, came.Amount);
    }

    private static async Task RepayAsync(Play play, Dictionary<Office, string> held, Slip came, Borrower borrower)
    {
        await play.AloneAsync($"move held money to {borrower.Name}'s loan", async office =>
        {
            var key = await ProposeAsync(office);
            await office.TryAloneAsync(new ConfirmRepayment(key, Proof: came.Reference));
            await office.DoAsync(new FailPayment(key, "Not hers"), office.Second);
        });
        play.Tell($"The held {came.Amount:N2} repay {borrower.Name}'s loan.");
        borrower.Pocket.Pay(came.Amount, play.Today);
        await RepaymentMoves.ReverseAsync(play.Careless, await MoveAsync(play.Careless));
        await play.BothAsync(MoveAsync);

        async Task<PaymentKey> MoveAsync(Office office) => (await office.DoAsync(
            new ConfirmRepayment(await ProposeAsync(office), Proof: came.Reference), office.Second)).Key;

        async Task<PaymentKey> ProposeAsync(Office office) => (await office.DoAsync(
            new MoveToLoan(borrower.Loan[office], came.Amount.Kes(), held[office], ValueDate: play.Today))).Key;
    }

    private static async Task SendBackAsync(Play play, Dictionary<Office, string> held, decimal amount)
    {
        play.Tell($"The held {amount:N2} are sent on.");
        await play.EnterAsync(play.World.Pay(Purse.Bank, amount, play.Today), async (office, typed) =>
        {
            var entry = await office.DoAsync(new ProposeManualEntry(CashEntryKind.HeldPayout, PaymentRail.Bank,
                typed.Amount.Kes(), typed.Reference, typed.On, HeldKey: held[office]));
            if (await office.TryAloneAsync(new ConfirmCashEntry(entry.Key)))
                throw new FailedCheckException("one admin", "she has paid out held money");
            return (await office.DoAsync(new ConfirmCashEntry(entry.Key), office.Second)).Key;
        }, BankMoves.ReverseAsync);
    }

    public static async Task<Borrower?> LendAgainAsync(Play play, Borrower earlier)
    {
        const decimal Amount = 3_000;
        if (await LendingMoves.FreeAsync(play) < Amount
            || !await TermsMoves.AllowAsync(play, Amount, isLoan: true))
            return null;
        var borrower = new Borrower($"{earlier.Name} again", play.Dice.Next(), earlier.Person)
        {
            Agent = earlier.Agent,
            Loan = await play.BothAsync(office => LendingMoves.SignAsync(office, earlier, Amount, 3, PaymentRail.Bank)),
        };
        // Other moves take a person to have one loan.
        earlier.IsReserved = true;
        earlier.MobilePayments.Clear();
        play.Borrowers.Add(borrower);
        borrower.PaidOut = (await play.Careful.LoanAsync(borrower)).PayoutAmount.Units();
        var slip = play.World.Pay(Purse.Bank, borrower.PaidOut, play.Today);
        borrower.Pocket.Get(slip.Amount, slip.On);
        await play.BothAsync(async office => await office.DoAsync(new ConfirmDisbursement(
            (await office.DoAsync(new AddDisbursement(borrower.Loan[office]))).Key, Proof: slip.Reference),
            office.Second));
        return borrower;
    }
}
