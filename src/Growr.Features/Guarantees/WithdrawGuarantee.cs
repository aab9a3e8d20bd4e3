using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// Refuses or ends a guarantee until the payout is ordered, or a later one until it begins: as its guarantor, as the
/// borrower, or for the borrower. If the guarantee `isGivingUp`, it only takes that back.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Number">Number of the guarantee.</param>
[Needs(Act.ApplyForLoans), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record WithdrawGuarantee(LoanKey LoanKey, int Number) : Command<GuaranteeShown>
{
    protected override async Task<GuaranteeShown> RunAsync(Call call)
    {
        var given = await call.GuaranteeAsync(LoanKey, Number);
        var by = call.IsGuarantorOf(given) ? Guaranteeing.Guarantor : call.ActorAs(given.Loan.UserDid);
        return await call.ChangeAsync(
            new GuaranteeCommands.WithdrawGuarantee(call.IdOf(LoanKey), call.Command, by, Number), Number);
    }
}
