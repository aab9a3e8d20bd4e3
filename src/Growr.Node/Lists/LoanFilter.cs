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

    public bool? IsImported { get; init; }

    /// <summary>Only loans that the end of this day can change.</summary>
    public DateOnly? WakesBy { get; init; }

    /// <summary>Only those of an agent's borrowers, by the agent's alias. The rows must be linked.</summary>
    public ActorId? Agent { get; init; }

    public RowQuery Query(LoanOrder? order = null)
    {
        var query = new RowQuery { Order = ColumnOf(order) }
            .Where("wakes_on", "<=", WakesBy).Where("agent", "=", Agent?.Value)
            .Where("days_late", ">", LateByMoreThan is >= 0 and int days ? Place.Of(days) : null)
            .Where("due_on", "<=", DueUntil).Where("status", "=", Status).Where("project", "=", Project?.Value)
            .Where("is_imported", "=", IsImported);
        return Project is { } key && order == LoanOrder.Key ? query.Below(BookKeys.Loan(key, "")) : query;
    }

    /// <summary>The sums of these loans. The rows are read only where no stored sums tell them apart.</summary>
    public IEnumerable<LoanSum> SumsIn(ListReader lists)
    {
        var late = Math.Max(LateByMoreThan ?? -1, -1);
        var isStep = late < 0 || LoanSum.LateSteps.Contains(late);
        if (IsImported is not null || WakesBy is not null || (!isStep && DueUntil is not null))
            return lists.Loans(this, LoanOrder.DaysPastDue).Select(LoanSum.Of);
        var kind = !isStep ? SumKind.ByDaysLate : DueUntil is null ? SumKind.All : SumKind.ByDay;
        return lists
            .Sums(Tables.Loans, new(kind, Agent?.Value, Project?.Value, isStep ? 0 : late + 1L, DueUntil?.DayNumber))
            .Select(sum => new LoanSum(sum))
            .Where(sum => (Status ?? sum.Status) == sum.Status && (!isStep || sum.AsOne.DaysPastDue > late));
    }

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
}
