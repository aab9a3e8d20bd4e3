using Growr.Actors.Tenancy;

namespace Growr.Features.Reports;

/// <summary>
/// The accounts of a period, and your organization's loans as they stood on its last day. A closed month is stored.
/// Another period is counted from all loans once, and then kept current. After a TIMEOUT the count goes on, and the
/// same request gets its result. Ask again within ten minutes.
/// </summary>
/// <param name="From">The first day; not after the business date.</param>
/// <param name="Until">The last day. One that is still to come counts as the business date.</param>
/// <param name="Branch">Only the postings of this branch, and the loans that it had on the last day.</param>
[Named("periodReport"), Needs(Act.MoveLoans), ForKeys(ApiRight.ReadAccounts), Costly]
internal sealed record GetPeriodReport(DateOnly From, DateOnly Until, int? Branch = null) : Query<PeriodReport>
{
    protected override async Task<PeriodReport> RunAsync(Call call)
    {
        if (!Calendar.IsBusinessDate(From) || From > await call.TodayAsync())
            throw RefusedError.Invalid("from", "Choose a first day between the year 2000 and today.");
        if (Until < From)
            throw RefusedError.Invalid("until", "The last day cannot be before the first day.");
        return call.ReadBranch(Branch) is { } branch
            ? (await call.Get<PeriodCounts>().CountAsync(call, From, Until)).ReportOfBranch(branch)
            : await call.Get<PeriodCounts>().ReportAsync(call, From, Until);
    }
}
