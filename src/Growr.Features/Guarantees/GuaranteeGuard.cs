using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>Keeps a member from being erased while a guarantee can bind her, or money is owed for one.</summary>
internal sealed class GuaranteeGuard(Guarantors guarantors) : IErasureGuard
{
    public static RefusedError IsOpen => new(Codes.IllegalState, "A guarantee is still open, or money is owed for one. "
        + "Nothing is erased until that is settled, and 30 days have passed since the loan was paid.");

    public async Task RequireErasableAsync(Call call, User person)
    {
        if (person.Type == UserType.Borrower && await guarantors.IsAnyOpenAsync(person.Tenant, person.Id))
            throw IsOpen;
    }
}
