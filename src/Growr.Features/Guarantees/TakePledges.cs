using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// Spreads the cover of a loan equally over the pledges of its borrower's group again, as its application has done.
/// Whoever has withdrawn stays out. ILLEGAL_STATE if the borrower has no pledge, or the others have too little room.
/// </summary>
/// <param name="LoanKey">Key of a loan that is not paid out yet.</param>
[Needs(Act.ApplyForLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record TakePledges(LoanKey LoanKey) : Command<LoanSecurity>
{
    protected override async Task<LoanSecurity> RunAsync(Call call)
    {
        var loan = await call.LoanAsync(LoanKey);
        (await call.Get<IPledges>().TakeAsync(call, loan, call.Command)).OrThrow();
        return await LoanSecurity.OfAsync(call, await call.ShownAsync(LoanKey));
    }
}

internal interface IPledges
{
    /// <summary>Whether the borrower's group asks for pledges, and the borrower has given one.</summary>
    Task<bool> ApplyToAsync(Call call, LoanView loan);

    /// <summary>The caller holds no member's lock.</summary>
    Task<CommandReply> TakeAsync(Call call, LoanView loan, CommandId command);
}
