using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Web.Portals.Borrowing;

/// <summary>A page for borrowers.</summary>
public abstract class BorrowerPage : PortalPage
{
    internal sealed override void Admit() => Visit.Require(Act.ReadLoans, Scope.Self);

    /// <summary>The longest late first, then the other open loans, then those that have ended.</summary>
    internal async Task<List<LoanView>> LoansAsync() =>
    [
        .. (await Visit.AskAsync(new ListLoans(OrderBy: LoanOrder.AppliedOn, Descending: true) { First = 100 })).Items()
            .OrderBy(loan => loan.Status is LoanStatus.Repaid or LoanStatus.Cancelled or LoanStatus.WrittenOff)
            .ThenByDescending(loan => loan.AmountDue is null ? 0 : loan.DaysPastDue),
    ];
}
