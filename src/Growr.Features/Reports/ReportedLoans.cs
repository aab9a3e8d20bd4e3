using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Projects;
using Growr.Features.Registers;

namespace Growr.Features.Reports;

/// <summary>The loans that a report is about, by their stored sums.</summary>
/// <param name="own">The currency of their project or organization.</param>
/// <param name="lists">Of the organization.</param>
/// <param name="filter">Their project, and their agent or branch.</param>
internal sealed class ReportedLoans(Currency own, ListReader lists, LoanFilter filter)
{
    /// <summary>Those that the caller's right reaches.</summary>
    /// <exception cref="RefusedError">FORBIDDEN unless the caller is an admin or an agent; NOT_FOUND.</exception>
    public static async Task<ReportedLoans> ReadAsync(Call call, ProjectKey? project, int? branch = null)
    {
        call.Needs(Scope.OwnOrganization, Scope.AssignedBorrowers);
        if (branch is not null)
            call.Needs(Scope.OwnOrganization);
        var own = project is { } key
            ? (await call.ProjectAsync(key)).Offer.Amount.Currency
            : call.Organization.Currency;
        var lists = await (await call.Node.ListsAsync(call.Tenant)).AgedAsync();
        if (call.Scope == Scope.OwnOrganization)
            return new(own, lists, new() { Project = project, Branch = call.ReadBranch(branch) });
        var people = await call.Get<PeopleIndex>().LinkedAsync(call.Tenant);
        return new(own, lists, new() { Project = project, Agent = people.Owners.AliasOf(call.User) });
    }

    /// <summary>The own currency comes first, also without loans.</summary>
    /// <param name="others">Which are wanted without loans, too.</param>
    public IEnumerable<(Currency Currency, IReadOnlyList<LoanSum> Loans)> ByCurrency(IEnumerable<Currency> others)
    {
        var found = filter.SumsIn(lists).ToLookup(sum => sum.Currency);
        return found.Select(some => some.Key).Concat(others).OrderBy(currency => currency.Code, StringComparer.Ordinal)
            .Prepend(own).Distinct().Select(currency => (currency, (IReadOnlyList<LoanSum>)[.. found[currency]]));
    }

    /// <summary>The sums of a period: together, or for each day or month.</summary>
    public List<RowSum> Sums(SumKind kind, DateOnly? from, DateOnly? until, bool isBySlot = false) => lists.Sums(
        Tables.Loans,
        new(kind, filter.Scope, filter.Project?.Value, from?.DayNumber, until?.DayNumber)
        {
            IsBySlot = isBySlot,
        });

    public PortfolioRisk RiskOn(DateOnly today, Currency currency) => PortfolioRisk.Of(currency,
        Sums(SumKind.Exposure, null, today).Where(sum => sum.Currency == currency).Select(ExposureSums.Read), today);

    public IEnumerable<PaymentSum> Payments(PaymentFilter which) =>
        (which with { Project = filter.Project, Agent = filter.Agent, Branch = filter.Branch }).SumsIn(lists);

    /// <summary>Up to ten of those that wait for something.</summary>
    public IEnumerable<LoanKey> Waiting(LoanWaits what, Currency currency) => lists.Rows(
        Tables.Loans,
        new RowQuery { Limit = 10 }
            .Where("waits", ">=", what).Where($"waits & {(int)what}", ">", 0)
            .Where("agent", "=", filter.Agent?.Value).Where("project", "=", filter.Project?.Value)
            .Where("branch", "=", (long?)filter.Branch)
            .Where("amount", "LIKE", $"{currency.Code} %")).Select(loan => loan.Key);
}
