using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Funding;

public sealed record DatedAmount(DateOnly On, Money Amount);

/// <summary>The cash that a project's account counts, and that the organization no longer has.</summary>
/// <param name="Changes">Its shares of lost and spent money, one for each day; below zero for what came back.</param>
/// <param name="UsedByOthers">Its cash that other projects have paid out in place of their own missing cash. It is
/// not there, but not lost.</param>
public sealed record MissingCash(ImmutableArray<DatedAmount> Changes, Money UsedByOthers)
{
    /// <summary>
    /// From this day on, what investors' cash has covered is a <see cref="CostDebt"/>. Months that release 1.4.0 has
    /// closed show it as their loss. Null until cash is missing, and any project has had investors.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? OwedFrom { get; init; }

    /// <summary>
    /// The days on which other projects have used its cash for their missing cash, and below zero have brought it
    /// back. Null for none, and for a project that has had no investors.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<DatedAmount>? Uses { get; init; }

    /// <summary>The part of its total that has paid costs, and is no shortage; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? Costs { get; init; }

    public static MissingCash None(Currency currency) => new([], Money.Zero(currency));

    public Money Lost() => Changes.Aggregate(Money.Zero(UsedByOthers.Currency), (sum, change) => sum + change.Amount);

    public Money Total() => Lost() + UsedByOthers;

    /// <summary>As the debt for costs counts it: cash that other projects have used is gone too.</summary>
    public MissingCash Gone() => None(UsedByOthers.Currency).Plus(Changes.Concat(Uses ?? [])) with
    {
        OwedFrom = OwedFrom,
    };

    public bool IsOwedOn(DateOnly day) => day >= OwedFrom;

    /// <summary>What was lost by the end of a day.</summary>
    public MissingCash Until(DateOnly day) => this with
    {
        Changes = Changes.RemoveAll(change => change.On > day),
        UsedByOthers = Money.Zero(UsedByOthers.Currency),
    };

    public MissingCash Plus(IEnumerable<DatedAmount> more) => this with { Changes = ByDay(Changes.Concat(more)) };

    public MissingCash PlusUses(IEnumerable<DatedAmount> more) =>
        this with { Uses = ByDay(more.Concat(Uses ?? [])) is [_, ..] some ? some : null };

    /// <summary>The changes that lead from an earlier state to this one; null if the two are the same.</summary>
    public MissingCash? Since(MissingCash earlier)
    {
        var difference = Plus(earlier.Changes.Select(Undone)).PlusUses((earlier.Uses ?? []).Select(Undone));
        var isSame = difference is { Changes.IsEmpty: true, Uses: null }
            && UsedByOthers == earlier.UsedByOthers && OwedFrom == earlier.OwedFrom && Costs == earlier.Costs;
        return isSame ? null : difference;
    }

    private static DatedAmount Undone(DatedAmount change) => change with { Amount = -change.Amount };

    private static ImmutableArray<DatedAmount> ByDay(IEnumerable<DatedAmount> changes) =>
    [
        .. from change in changes
           group change.Amount by change.On into day
           let sum = day.Aggregate((total, amount) => total + amount)
           where !sum.IsZero
           orderby day.Key
           select new DatedAmount(day.Key, sum),
    ];
}

public static class MissingCashCommands
{
    /// <summary>States all missing cash of the project, so sending it twice changes nothing.</summary>
    public sealed record NoteMissingCash(EntityId EntityId, CommandId CommandId, ActorId By, MissingCash Missing)
        : IFundingCommand;

    /// <summary>
    /// Makes the project's lost cash, up to an amount, a loss of the investors who have covered it. ILLEGAL_STATE if
    /// that lowers no debt.
    /// </summary>
    public sealed record WriteOffLostCash(
        EntityId EntityId, CommandId CommandId, ActorId By, Money LostCash, string Reason, LoanSums? Loans)
        : IFundingCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with { Loans = null };
    }
}

public static class MissingCashEvents
{
    /// <summary>Changes and uses are added to the earlier ones; the other fields replace theirs.</summary>
    public sealed record MissingCashNoted(EventMeta Meta, ProjectKey ProjectKey, MissingCash Difference)
        : IFundingEvent;

    /// <summary><c>LostCash</c> is all that is written off from now on, and <c>Debt</c> what investors lose by it.
    /// </summary>
    public sealed record LostCashWrittenOff(
        EventMeta Meta, ProjectKey ProjectKey, DateOnly On, Money LostCash, Money Debt, string Reason) : IFundingEvent;
}
