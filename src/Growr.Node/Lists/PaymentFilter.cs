using Growr.Actors.Common;
using Growr.Actors.Payments;

namespace Growr.Node.Lists;

/// <summary>Which payments are wanted. What is null does not matter.</summary>
public sealed record PaymentFilter
{
    public DateOnly? FromOn { get; init; }

    public DateOnly? UntilOn { get; init; }

    public PaymentStatus? Status { get; init; }

    public PaymentRail? Rail { get; init; }

    public PaymentDirection? Direction { get; init; }

    public ProjectKey? Project { get; init; }

    public bool? NeedsChecker { get; init; }

    public ActorId? CollectedBy { get; init; }

    /// <summary>Only those of an agent's borrowers, by the agent's alias. The rows must be linked.</summary>
    public ActorId? Agent { get; init; }

    public int? Branch { get; init; }

    public RowQuery Query(PaymentOrder? order = null) => new RowQuery { Order = ColumnOf(order) }
        .Where("unconfirmed", "=", Status is { } status and not PaymentStatus.Confirmed ? $"{status}" : null)
        .Where("agent", "=", Agent?.Value).Where("collector", "=", CollectedBy?.Value)
        .Where("value_on", ">=", FromOn).Where("value_on", "<=", UntilOn).Where("status", "=", Status)
        .Where("direction", "=", Direction).Where("rail", "=", Rail).Where("project", "=", Project?.Value)
        .Where("needs_checker", "=", NeedsChecker).Where("branch", "=", (long?)Branch);

    /// <summary>The sums of these payments. The rows are read only where no stored sums tell them apart.</summary>
    public IEnumerable<PaymentSum> SumsIn(ListReader lists)
    {
        var collector = CollectedBy is { } person ? PaymentEntry.ScopeOf(person) : null;
        List<string> scopes = [.. ((string?[])[collector, Agent?.Value, BranchScope.Of(Branch)]).OfType<string>()];
        if (scopes.Count > 1)
            return lists.Payments(this, PaymentOrder.On).Select(PaymentSum.Of);
        var kind = (FromOn ?? UntilOn) is null ? SumKind.All : SumKind.ByDay;
        var scope = scopes.FirstOrDefault();
        return lists.Sums(Tables.Payments, new(kind, scope, Project?.Value, FromOn?.DayNumber, UntilOn?.DayNumber))
            .Select(sum => new PaymentSum(sum))
            .Where(sum => (Status ?? sum.Status) == sum.Status && (Direction ?? sum.Direction) == sum.Direction
                && (Rail ?? sum.Rail) == sum.Rail && (NeedsChecker ?? sum.NeedsChecker) == sum.NeedsChecker);
    }

    private static string? ColumnOf(PaymentOrder? order) => order switch
    {
        null => null,
        PaymentOrder.On => "value_on",
        PaymentOrder.Amount => "amount",
        PaymentOrder.Borrower => RowQuery.ByName,
        _ => "id",
    };
}
