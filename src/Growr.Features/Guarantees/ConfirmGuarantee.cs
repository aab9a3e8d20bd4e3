using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// Confirms the signature of a guarantor without a phone. Ask the guarantor in person first, because whoever has lent a
/// phone for it has seen the PIN.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Number">Number of the guarantee.</param>
/// <param name="Claim">If the guarantee `isGivingUp`: the `claim` that the guarantor gives up.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record ConfirmGuarantee(LoanKey LoanKey, int Number, Money? Claim = null) : Command<GuaranteeShown>
{
    protected override async Task<GuaranteeShown> RunAsync(Call call)
    {
        await call.LoanAsync(LoanKey);
        var confirm = new GuaranteeCommands.ConfirmGuarantee(call.IdOf(LoanKey), call.Command, call.User, Number);
        return await call.ChangeAsync(confirm with { Claim = Claim }, Number);
    }
}
