using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Funding;
using Growr.Features.Loans;

namespace Growr.Features.Erasures;

/// <summary>Keeps a borrower from being erased while a loan is open, or money is owed either way.</summary>
internal sealed class DebtGuard(LoanLookup lookup, FundedLoans funded) : IErasureGuard
{
    public async Task RequireErasableAsync(Call call, User person)
    {
        if (person.Type != UserType.Borrower)
            return;
        var loans = await lookup.LoansOfAsync(person.Tenant, person.Id);
        if (loans.Any(LoanLookup.IsOpen))
            throw new RefusedError(Codes.IllegalState, "This borrower has an open loan. Nothing is erased and no new "
                + "loan begins until it has ended. Ask again then, or take the request back with `withdrawErasure`.");
        if (await funded.IsAnyUnsettledAsync(loans))
            throw new RefusedError(Codes.IllegalState, "Money is still owed: the rest of a loan that was written off, "
                + "or credit, cash-back or a deposit that the borrower has not got back. Nothing is erased and no new "
                + "loan begins until it is paid. Ask again then, or take the request back with `withdrawErasure`.");
        if (person.Id == call.User && await RecentRepayments.CanBounceAsync(call, loans))
            throw new RefusedError(RecentRepayments.CouldBounce);
    }
}
