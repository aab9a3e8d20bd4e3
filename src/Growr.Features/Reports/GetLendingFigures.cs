using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Reports;

/// <summary>
/// What an office needs to know in the morning: for admins of their whole organization, for agents of the borrowers
/// they visit. One entry for each currency, that of the organization first.
/// </summary>
/// <param name="ProjectKey">Only this project.</param>
/// <param name="DueUntil">The last day that `due` counts; by default today.</param>
/// <param name="CollectedOn">The day that `collected` counts; by default today.</param>
/// <param name="Branch">Only the present loans of this branch. For admins.</param>
[Named("lendingFigures"), Needs(Act.ReadLoans), ForKeys(ApiRight.ReadLoans), Costly]
internal sealed record GetLendingFigures(
    ProjectKey? ProjectKey = null, DateOnly? DueUntil = null, DateOnly? CollectedOn = null, int? Branch = null)
    : Query<IReadOnlyList<LendingFigures>>
{
    protected override async Task<IReadOnlyList<LendingFigures>> RunAsync(Call call)
    {
        var (portfolio, today) = (await ReportedLoans.ReadAsync(call, ProjectKey, Branch), await call.TodayAsync());
        var seesFunds = call.Scope == Scope.OwnOrganization && call.Caller.Key?.RefusalOf(ApiRight.ReadFunding) is null;
        var free = seesFunds && Branch is null ? await FreeAsync(call) : null;
        var (dueUntil, collectedOn, isAdmin) = (DueUntil ?? today, CollectedOn ?? today, call.May(Act.MoveLoans));
        return
        [
            .. portfolio.ByCurrency(free?.Select(some => some.Key) ?? []).Select(some =>
                LendingFigures.Of(portfolio, some.Loans, some.Currency, dueUntil, collectedOn, today, isAdmin) with
                {
                    FreeToLend = free?[some.Currency].Aggregate(Money.Zero(some.Currency), (sum, one) => sum + one),
                }),
        ];
    }

    private async Task<ILookup<Currency, Money>> FreeAsync(Call call)
    {
        var projects = ProjectKey is { } only ? [only] : call.Get<LoanLookup>().ProjectKeys(call.Tenant);
        var found = await Task.WhenAll(projects.Select(key => call.Node.Funding.Find(call.Tenant, key)));
        return found.Where(funds => funds is { IsClosed: false })
            .ToLookup(funds => funds!.Currency, funds => funds!.FreeToLend());
    }
}
