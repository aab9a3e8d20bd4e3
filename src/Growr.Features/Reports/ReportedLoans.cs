using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;
using Growr.Features.Registers;

namespace Growr.Features.Reports;

/// <summary>The loans that a report is about.</summary>
/// <param name="own">The currency of their project or organization.</param>
/// <param name="loans">In any currency.</param>
internal sealed class ReportedLoans(Currency own, IReadOnlyList<LoanView> loans)
{
    /// <summary>Those that the caller's right reaches.</summary>
    /// <exception cref="RefusedError">FORBIDDEN unless the caller is an admin or an agent; NOT_FOUND.</exception>
    public static async Task<ReportedLoans> ReadAsync(Call call, ProjectKey? project)
    {
        call.Needs(Scope.OwnOrganization, Scope.AssignedBorrowers);
        var own = project is { } key
            ? (await call.ProjectAsync(key)).Offer.Amount.Currency
            : call.Organization.Currency;
        var all = await ListedRecords.AllLoansAsync(call);
        return new(own, await call.InReachAsync(all.Where(loan => project is null || loan.ProjectKey == project)));
    }

    /// <summary>The own currency comes first, also without loans.</summary>
    /// <param name="others">Which are wanted without loans, too.</param>
    public IEnumerable<(Currency Currency, IReadOnlyList<LoanView> Loans)> ByCurrency(IEnumerable<Currency> others)
    {
        var found = loans.ToLookup(loan => loan.ContractAmount.Currency);
        return found.Select(some => some.Key).Concat(others).OrderBy(currency => currency.Code, StringComparer.Ordinal)
            .Prepend(own).Distinct().Select(currency => (currency, (IReadOnlyList<LoanView>)[.. found[currency]]));
    }
}
