using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>Keeps a member from being erased while a guarantee can bind her, or money is owed for one.</summary>
internal sealed class GuaranteeGuard(Guarantors guarantors) : IErasureGuard
{
    public static RefusedError IsOpen => new(Codes.IllegalState, "A guarantee is still open, or money is owed for one. "
        + "Nothing is erased until that is settled, and 30 days have passed since the loan was paid.");

    /// <summary>Afterwards nobody would know whose the item is.</summary>
    public static void RequireHandedBack(IEnumerable<LoanView> loans)
    {
        if (loans.SelectMany(loan => loan.Collateral ?? []).Any(item => item.Status == CollateralStatus.ToHandBack))
            throw new RefusedError(Codes.IllegalState, "Nothing is erased until the collateral is handed back.");
    }

    public async Task RequireErasableAsync(Call call, User person)
    {
        if (person.Type != UserType.Borrower)
            return;
        if (await guarantors.IsAnyOpenAsync(person.Tenant, person.Id))
            throw IsOpen;
        RequireHandedBack(await call.Get<LoanLookup>().LoansOfAsync(person.Tenant, person.Id));
    }
}
