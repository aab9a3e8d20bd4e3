using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Projects;

namespace Growr.Features.Reports;

/// <summary>
/// Your organization's loans at the end of its last twelve closed months, oldest first, with one entry for each
/// currency. Months that a later closing has included are not listed.
/// </summary>
[Named("monthEnds"), Needs(Act.MoveLoans), ForKeys(ApiRight.ReadAccounts)]
internal sealed record ListMonthEnds : Query<IReadOnlyList<MonthEnd>>
{
    protected override async Task<IReadOnlyList<MonthEnd>> RunAsync(Call call) =>
    [
        .. from json in await call.Get<Months>().LastReportsAsync(call.OwnTenant, MonthsMax)
           let report = Months.Read<Report>(json)
           from figures in report.Currencies
           let principal = figures.Classes.Aggregate(Money.Zero(figures.Currency), (sum, one) => sum + one.Principal)
           select new MonthEnd(report.Until, principal, figures.AtRisk30),
    ];

    // Today asks for this, so the rest of each stored PeriodReport is not parsed.
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
    private sealed record Report(DateOnly Until, ImmutableArray<Figures> Currencies);

    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
    private sealed record Figures(Currency Currency, ImmutableArray<ClassedLoans> Classes, PrincipalAtRisk AtRisk30);

    private const int MonthsMax = 12;
}

/// <summary>The loans of one currency at the end of a closed month.</summary>
/// <param name="On">Last day of the month.</param>
/// <param name="OutstandingPrincipal">Principal that running loans owed.</param>
/// <param name="AtRisk30">As in `lendingFigures`.</param>
internal sealed record MonthEnd(DateOnly On, Money OutstandingPrincipal, PrincipalAtRisk AtRisk30);
