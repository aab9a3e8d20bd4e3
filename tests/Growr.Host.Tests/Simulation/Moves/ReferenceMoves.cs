using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Features.Payments;

namespace Growr.Host.Tests.Simulation;

/// <summary>The bank repeats a reference.</summary>
internal static class ReferenceMoves
{
    [Move(3)]
    public static async Task PayByStandingOrderAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.IsRunning()) is not var (borrower, loan))
            return;
        var amount = RepaymentMoves.AnyAmount(play, loan);
        var reference = $"ORDER{play.Borrowers.IndexOf(borrower)}X";
        if (play.World.HasLine(reference, play.Today))
            return;
        var slip = play.World.Receive(Purse.Bank, amount, play.Today, reference);
        borrower.Pocket.Pay(slip.Amount, slip.On);
        play.Tell($"{borrower.Name}'s standing order brings {amount:N2}.");
        await play.BothAsync(office => office.DoAsync(EntryOf(office, borrower, slip)));
        if (await play.Careless.TryAsync(EntryOf(play.Careless, borrower, slip)) is not null)
            throw new FailedCheckException("a duplicate", $"{reference} of {slip.On:O} counts twice");
    }

    [Move]
    public static async Task PresentAgainAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.IsRunning()) is not var (borrower, _)
            || !borrower.Transfers.TryPeek(out var cheque) || cheque.Slip.On == play.Today)
            return;
        await play.Careless.CorrectAsync();
        borrower.Transfers.Pop();
        play.Tell($"{borrower.Name}'s cheque of {cheque.Slip.Amount:N2} bounces, and is presented again.");
        play.World.Bounce(cheque.Slip, play.Today);
        var again = play.World.Receive(Purse.Bank, cheque.Slip.Amount, play.Today, cheque.Slip.Reference);
        borrower.Pocket.Bounce(cheque.Slip, play.Today);
        borrower.Pocket.Pay(again.Amount, again.On);
        await play.BothAsync(async office =>
        {
            await office.AgreeAsync(new ReversePayment(cheque.Key[office], "Bounced", false, again.On));
            await office.DoAsync(EntryOf(office, borrower, again));
        });
    }

    [Move]
    public static async Task FillPaybillByStandingOrderAsync(Play play)
    {
        const string Order = "SWEEP77X";
        if (play.World.HasLine(Order, play.Today))
            return;
        var slip = play.World.Move(Purse.Bank, Purse.Paybill, 1_000, play.Today, Order);
        play.Tell($"A standing order moves {slip.Amount:N2} from the bank to the paybill.");
        var transfer = new ProposeManualEntry(CashEntryKind.Transfer, PaymentRail.Bank, slip.Amount.Kes(), Order,
            slip.On, PaymentRail.MobileMoney, ReusesReference: true);
        await play.BothAsync(async office =>
            await office.DoAsync(new ConfirmCashEntry((await office.DoAsync(transfer)).Key), office.Second));
        if (await play.Careless.TryAsync(transfer) is not null)
            throw new FailedCheckException("a duplicate", $"{Order} of {slip.On:O} counts twice");
    }

    private static AddRepayment EntryOf(Office office, Borrower from, Slip slip) => new(
        from.Loan[office], slip.Amount.Kes(), PaymentRail.Bank, slip.Reference, slip.On, IsSeparate: true,
        ReusesReference: true);
}
