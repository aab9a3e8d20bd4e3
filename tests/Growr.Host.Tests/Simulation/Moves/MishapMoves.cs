using Growr.Actors.Common;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Host.Tests.Simulation;

/// <summary>Mishaps of borrowers and clerks, whose consequences take weeks to show.</summary>
internal static class MishapMoves
{
    [Move(2)]
    public static async Task PayOffShortAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.IsRunning()) is not var (borrower, loan))
            return;
        var payoff = (await play.Careful.AskAsync(new GetPayoff(loan.Key)))!.Amount.Units();
        if (payoff <= BorrowerCheck.Shortfall)
            return;
        play.Tell($"{borrower.Name} wants to pay off {payoff:N2}, and miscounts.");
        await RepaymentMoves.TransferAsync(play, borrower, payoff - BorrowerCheck.Shortfall);
        BorrowerCheck.AfterShortfall(borrower, await play.Careful.LoanAsync(borrower), BorrowerCheck.Shortfall);
    }

    [Move(2)]
    public static async Task MistypeCashAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.IsRunning()) is not var (borrower, loan))
            return;
        var paid = await RepaymentMoves.AskedAmountAsync(play, loan);
        var slip = play.World.Receive(borrower.Agent.Bag, paid, play.Today);
        borrower.Pocket.Pay(slip.Amount, slip.On);
        play.Tell($"{borrower.Name} gives {borrower.Agent.Name} {slip.Amount:N2}.");
        var careless = play.Careless;
        var typed = Math.Ceiling(slip.Amount * 0.9m);
        await EnterAsync(play.Careful, slip.Amount, await play.Careful.AgentAsync(borrower.Agent));
        var wrong = await EnterAsync(careless, typed, await careless.AgentAsync(borrower.Agent));
        play.Err($"has an agent who types {typed:N2}", async () =>
        {
            await RepaymentMoves.ReverseAsync(careless, wrong);
            await careless.DoAsync(
                new RequestPaymentCode(borrower.Loan[careless], slip.Amount.Kes(), slip.On), careless.Second);
            await EnterAsync(careless, slip.Amount, careless.Admin);
        });

        async Task<PaymentKey> EnterAsync(Office office, decimal amount, Caller by)
        {
            var request = new RequestPaymentCode(borrower.Loan[office], amount.Kes(), slip.On);
            var key = (await office.DoAsync(request, by)).Key;
            await office.DoAsync(new ConfirmRepayment(key, await office.CodeAsync(borrower, key.Value)), by);
            return key;
        }
    }

    [Move]
    public static async Task DieAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.IsRunning()) is not var (borrower, _))
            return;
        var day = play.Today;
        play.Tell($"{borrower.Name} dies.");
        borrower.IsReserved = true;
        await WriteOffAsync(play.Careful);
        play.Err("does not hear of it", () => WriteOffAsync(play.Careless));

        Task WriteOffAsync(Office office) => ChangeMoves.DecideAsync(
            office, new WriteOffLoan(borrower.Loan[office], "Deceased", IsEarly: true, ValueDate: day));
    }

    /// <summary>The reversal comes after the loan's approval would have expired.</summary>
    [Move]
    public static async Task ReversePayoutLateAsync(Play play)
    {
        if (await LendingMoves.OrderPayoutAsync(play, PaymentRail.Bank) is not var (borrower, payouts, amount))
            return;
        var slip = play.World.Pay(Purse.Bank, amount, play.Today);
        await play.BothAsync(office => ConfirmAsync(office, payouts[office], slip));
        borrower.IsReserved = true;
        var careless = play.Careless;
        play.Later(Story.OfficeDayAfter(play.Today.AddDays(31)), async () =>
        {
            await RepaymentMoves.ReverseAsync(careless, payouts[careless]);
            play.Err($"reverses {borrower.Name}'s payout to enter it again, and is interrupted", async () =>
            {
                var again = await careless.DoAsync(new AddDisbursement(borrower.Loan[careless], slip.On));
                await ConfirmAsync(careless, again.Key, slip);
                borrower.IsReserved = false;
            });
        });
    }

    /// <summary>The careless office confirms a payout on a later day, perhaps in the next month, and with that day.
    /// </summary>
    [Move]
    public static async Task MisdatePayoutAsync(Play play)
    {
        if (await LendingMoves.OrderPayoutAsync(play, PaymentRail.Bank) is not var (borrower, payouts, amount))
            return;
        var slip = play.World.Pay(Purse.Bank, amount, play.Today);
        await ConfirmAsync(play.Careful, payouts[play.Careful], slip);
        borrower.IsReserved = true;
        var careless = play.Careless;
        play.Err("leaves the payout unconfirmed, and later gives it a wrong day", async () =>
        {
            await ConfirmAsync(careless, payouts[careless], slip);
            await RepaymentMoves.ReverseAsync(careless, payouts[careless]);
            var again = await careless.DoAsync(new AddDisbursement(borrower.Loan[careless], slip.On));
            await ConfirmAsync(careless, again.Key, slip);
            borrower.IsReserved = false;
        });
    }

    // A late payout proposes the holidays that were entered late.
    public static async Task ConfirmAsync(Office office, PaymentKey payout, Slip slip)
    {
        var confirm = new ConfirmDisbursement(payout, Proof: slip.Reference);
        foreach (var id in await office.ProposeAsync(confirm, office.Second))
            await office.DoAsync(new ConfirmProposal(id));
    }
}
