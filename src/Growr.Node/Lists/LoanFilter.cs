using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Node.Lists;

/// <summary>Which loans are wanted. What is null does not matter.</summary>
public sealed record LoanFilter
{
    public ProjectKey? Project { get; init; }

    public LoanStatus? Status { get; init; }

    public DateOnly? DueUntil { get; init; }

    public int? LateByMoreThan { get; init; }

    /// <summary>True for only those that are DISBURSED or DEFAULTED.</summary>
    public bool IsRunning { get; init; }

    /// <summary>True for only those that <see cref="PortfolioQuality.Par30"/> counts.</summary>
    public bool IsAtRisk { get; init; }

    public bool? IsImported { get; init; }

    /// <summary>Only loans that the end of this day can change.</summary>
    public DateOnly? WakesBy { get; init; }

    /// <summary>Only those of an agent's borrowers, by the agent's alias. The rows must be linked.</summary>
    public ActorId? Agent { get; init; }

    public int? Branch { get; init; }

    /// <summary>Whose stored sums it asks for. None are kept for an agent within a branch.</summary>
    public string? Scope => Agent?.Value ?? BranchScope.Of(Branch);

    public RowQuery Query(LoanOrder? order = null)
    {
        var query = new RowQuery { Order = ColumnOf(order) }
            .Where("wakes_on", "<=", WakesBy).Where("agent", "=", Agent?.Value)
            .Where("days_late", ">", LateByMoreThan is >= 0 and int days ? Place.Of(days) : null)
            .Where("due_on", "<=", DueUntil).Where("status", "=", Status).Where("project", "=", Project?.Value)
            .Where("is_imported", "=", IsImported).Where("branch", "=", (long?)Branch)
            .Where($"CASE WHEN {(IsAtRisk ? AtRisk : Running)} THEN 1 END", "=", IsRunning || IsAtRisk ? 1L : null);
        return Project is { } key && order == LoanOrder.Key ? query.Below(BookKeys.Loan(key, "")) : query;
    }

    /// <summary>The sums of these loans. The rows are read only where no stored sums tell them apart.</summary>
    public IEnumerable<LoanSum> SumsIn(ListReader lists)
    {
        if (IsImported is not null || WakesBy is not null || HasTwoScopes || (!IsStep && DueUntil is not null))
            return lists.Loans(this, LoanOrder.DaysPastDue).Select(LoanSum.Of);
        var kind = !IsStep ? SumKind.ByDaysLate : DueUntil is null ? SumKind.All : SumKind.ByDay;
        return Stored(lists, kind).Select(sum => new LoanSum(sum)).Where(Fits);
    }

    /// <summary>
    /// What is unpaid of these loans up to <see cref="DueUntil"/>, or else what the late ones must pay today. Null
    /// where no stored sums tell them apart.
    /// </summary>
    public IEnumerable<RowSum>? DuesIn(ListReader lists) => this switch
    {
        not { IsImported: null, WakesBy: null, IsStep: true, HasTwoScopes: false } => null,
        { DueUntil: null } => Stored(lists, SumKind.Overdue).Where(sum => Fits(new(sum))),
        { Status: null, LateByMoreThan: null, IsAtRisk: false } => Stored(lists, SumKind.Unpaid),
        _ => null,
    };

    /// <summary>The same for some loans that were found otherwise.</summary>
    public IEnumerable<RowSum> DuesOf(IEnumerable<LoanEntry> loans) =>
        from share in loans.SelectMany(loan => LoanFlows.SharesOf(loan.Flows, LoanSum.ShareOf(loan).Key))
        where DueUntil is { } last
            ? share.Key.Kind == SumKind.Unpaid && share.Key.Slot <= last.DayNumber
            : share.Key.Kind == SumKind.Overdue
        select RowSum.Of(share);

    private bool HasTwoScopes => Agent is not null && Branch is not null;

    private int Late => Math.Max(LateByMoreThan ?? -1, -1);

    private bool IsStep => Late < 0 || LoanSum.LateSteps.Contains(Late);

    private List<RowSum> Stored(ListReader lists, SumKind kind) =>
        lists.Sums(Tables.Loans, new(kind, Scope, Project?.Value, IsStep ? 0 : Late + 1L, DueUntil?.DayNumber));

    private bool Fits(LoanSum sum) => (Status ?? sum.Status) == sum.Status
        && (!IsStep || sum.Lateness.Days > Late)
        && (!(IsRunning || IsAtRisk) || sum.Status is LoanStatus.Disbursed or LoanStatus.Defaulted)
        && (!IsAtRisk || sum.Lateness is { Days: > AtRiskDays } or { IsRescheduledNotCured: true });

    private string? ColumnOf(LoanOrder? order) => order switch
    {
        null => null,
        LoanOrder.Borrower => RowQuery.ByName,
        LoanOrder.AppliedOn => "applied_on",
        LoanOrder.Amount => "amount",
        LoanOrder.Outstanding => "outstanding",
        LoanOrder.NextDueOn => "due_on",
        LoanOrder.DaysPastDue => "days_late",
        _ => WakesBy is null ? "id" : "wakes_on",
    };

    private const int AtRiskDays = 30;

    private static readonly string Running = $"status IN ({LoanStatus.Disbursed:D}, {LoanStatus.Defaulted:D})";

    private static readonly string AtRisk =
        $"{Running} AND (days_late > '{Place.Of(AtRiskDays)}' OR is_rescheduled = 1)";
}
