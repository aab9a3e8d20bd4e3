using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Features.Erasures;

/// <summary>Keeps a borrower from being erased while a loan is open, or money is owed either way.</summary>
internal sealed class DebtGuard(LoanLookup lookup, FundedLoans funded, RecentRepayments recent) : IErasureGuard
{
    /// <summary>For the erasure of one's own account, whose request stays and stops new loans.</summary>
    public static Refusal CouldBounce => new(Codes.IllegalState, "A repayment of the last 30 days could still bounce, "
        + "so nothing is erased yet, and no new loan can begin. Ask again later, ask the office to erase your account, "
        + "or take the request back with `withdrawErasure`.");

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
        if (person.Id == call.User && await recent.CanBounceAsync(loans))
            throw new RefusedError(CouldBounce);
    }
}
