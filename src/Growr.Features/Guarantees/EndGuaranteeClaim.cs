using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// Gives up, as a guarantor, what the borrower owes you. It cannot be undone. With a card it counts after
/// `confirmGuarantee`. FORBIDDEN within a day of a PIN reset.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Number">Number of the guarantee.</param>
/// <param name="Amount">The `claim` that you have read.</param>
/// <param name="Pin">The PIN, 4 to 6 digits.</param>
[Needs(Act.ApplyForLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record EndGuaranteeClaim(LoanKey LoanKey, int Number, Money Amount, string Pin)
    : Command<GuaranteeShown>
{
    protected override async Task<GuaranteeShown> RunAsync(Call call)
    {
        await call.OwnGuaranteeAsync(LoanKey, Number);
        // Whoever lends a phone to a member sees the PIN, and that may be the borrower.
        var isByCard = await call.ProveGuarantorAsync(Pin) is { CardNumber: not null };
        var end =
            new GuaranteeCommands.EndClaim(call.IdOf(LoanKey), call.Command, Guaranteeing.Guarantor, Number, Amount);
        return await call.ChangeAsync(end with { IsByCard = isByCard }, Number);
    }
}
