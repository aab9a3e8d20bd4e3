using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Features.Funding;
using Growr.Features.Payments;

namespace Growr.Host.Tests.Simulation;

/// <summary>A guarantor of <see cref="GuaranteeMoves"/> uses money that the office has already.</summary>
internal static class GuarantorsMoneyMoves
{
    /// <summary>The careless office first counts her savings as the borrower's money.</summary>
    public static async Task PayWithSavingsAsync(Play play, Borrower borrower, Guarantor guarantor, Money amount)
    {
        var slip = play.World.Receive(Purse.Bank, amount.Units(), play.Today);
        guarantor.Pocket.Pay(slip.Amount, slip.On);
        play.Tell($"Guarantor {guarantor.Number} pays {slip.Amount:N2} for {borrower.Name} from her savings.");
        var held = await play.BothAsync(office => HeldMoves.HoldAsync(office, slip, HeldFor.Savings));
        if (amount <= (await play.Careless.LoanAsync(borrower)).OutstandingPrincipal)
            await RepaymentMoves.ReverseAsync(play.Careless, await MoveAsync(play.Careless, guarantee: null));
        await play.BothAsync(office => MoveAsync(office, guarantor.Number));

        async Task<PaymentKey> MoveAsync(Office office, int? guarantee)
        {
            var move = new MoveToLoan(borrower.Loan[office], amount, held[office], Guarantee: guarantee);
            var key = (await office.DoAsync(move)).Key;
            return (await office.DoAsync(new ConfirmRepayment(key, Proof: slip.Reference), office.Second)).Key;
        }
    }

    /// <returns>False if she can get no loan of her own.</returns>
    public static async Task<bool> RepayOwnLoanAsync(Play play, Borrower borrower, Guarantor guarantor, Money refund)
    {
        var person = new Borrower($"Guarantor {guarantor.Number} of {borrower.Name}", 0, guarantor.Person);
        if (refund.Units() > 2_000 || guarantor.Refunded > 0
            || await HeldMoves.LendAgainAsync(play, person) is not { } own)
            return false;
        own.IsReserved = true;
        play.Tell($"Guarantor {guarantor.Number} borrows, and her refund of {refund.Units():N2} repays that loan.");
        guarantor.Pocket.Get(refund.Units(), play.Today);
        own.Pocket.Pay(refund.Units(), play.Today);
        await play.BothAsync(office =>
            office.DoAsync(new MoveToLoan(own.Loan[office], refund, FromLoanKey: borrower.Loan[office])));
        return true;
    }
}
