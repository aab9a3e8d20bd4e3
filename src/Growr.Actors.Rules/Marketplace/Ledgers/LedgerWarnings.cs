using Growr.Actors.Funding;
using Growr.Actors.Lending;

namespace Growr.Actors.Marketplace.Ledgers;

/// <summary>Something that an investor should know. Each is told once.</summary>
/// <param name="Code">What is wrong, such as NOT_BOOKED.</param>
/// <param name="About">The key of the entry, the ID of the line, the due day, the state or the limit that it is about;
/// null for the whole.</param>
public sealed record LedgerWarning(string Code, string? About = null);

/// <summary>The rules for warnings. A new one is a line in <see cref="Of"/>, with its facts in
/// <see cref="LedgerFacts"/>.</summary>
public static class LedgerWarnings
{
    public const string TakenBack = "TAKEN_BACK", EntryChanged = "ENTRY_CHANGED", Disputed = "DISPUTED",
        NotBooked = "NOT_BOOKED", Unconfirmed = "UNCONFIRMED", NotHeard = "NOT_HEARD", Overdue = "OVERDUE",
        Breach = "BREACH", LendsInBreach = "LENDS_IN_BREACH", AtRisk = "AT_RISK", NotStated = "NOT_STATED",
        MaybeTwice = "MAYBE_TWICE", NearLimit = "NEAR_LIMIT";

    public const int PatienceDays = 7;

    /// <summary>A loan that was approved before a stop can be paid out for this long.</summary>
    public const int ApprovalDays = 30;

    /// <summary>
    /// Releases before 2.0.0 took a refused entry for a reversed one, or for an earlier version of the entry that has
    /// its reference.
    /// </summary>
    internal static IEnumerable<LedgerWarning> CausedBy(List<EntryHistory> refused, List<EntryHistory> entries)
    {
        var references = refused.Select(one => EntryHistory.TransferOf(one.Entry.Proof)).OfType<string>().ToHashSet();
        var unchanged = entries.Where(one => references.Contains(EntryHistory.TransferOf(one.Entry.Proof) ?? "")
            && one is { IsGone: false, IsAltered: false, HasOtherAmount: false }
            && one.Versions.All(version => version.Key == one.Entry.Key));
        return
        [
            .. from one in refused
               from code in (string[])[TakenBack, EntryChanged, Disputed]
               select new LedgerWarning(code, one.Entry.Key.Value),
            .. unchanged.Select(one => new LedgerWarning(EntryChanged, one.Entry.Key.Value)),
        ];
    }

    /// <summary>What a warning about a transfer has as <see cref="LedgerWarning.About"/>.</summary>
    internal static string NameOf(LedgerItem item) => item.FundingKey?.Value ?? (item.Payment ?? item.Arrival)!.Id;

    internal static IEnumerable<LedgerWarning> Of(Ledger ledger, LedgerFacts facts)
    {
        var health = ledger.IsOut ? ledger.Health : null;
        return
        [
            .. ledger.Dues.Where(due => due.DaysLate > 0).Select(due => new LedgerWarning(Overdue, $"{due.On:O}")),
            .. When(Breach, health is { State: not HealthState.Good }, $"{health?.State}".ToUpperInvariant()),
            .. When(LendsInBreach, health is { State: HealthState.Stopped, Since: { } since }
                && facts.Loans?.LastPayoutIn > since.AddDays(ApprovalDays)),
            .. Each(TakenBack, item =>
                item is { IsReverted: true, State: not ItemState.Confirmed } && item.Paid().IsPositive),
            .. Each(EntryChanged, item => item.State == ItemState.Changed),
            .. Each(Disputed, item => item.State == ItemState.Disputed),
            .. Each(MaybeTwice, item => ledger.TwinOf(item) is not null),
            .. Each(NotBooked, item =>
                item.State == ItemState.OnItsWay && facts.Today >= item.On.AddDays(PatienceDays)),
            .. Each(NotStated, item =>
                item.State == ItemState.NotStated && facts.Today >= item.On.AddDays(PatienceDays)),
            .. Each(Unconfirmed, item => item.State == ItemState.Stated),
            .. When(NotHeard, ledger.IsOut && facts.Silence >= TimeSpan.FromDays(PatienceDays)),
            // Where a limit was agreed, the breach is the warning.
            .. When(AtRisk, facts.IsFunded && health?.Terms.AtRiskMax is null
                && ledger.AtRiskPercent > PortfolioRisk.UnwarnedPercentMax),
            .. LedgerLimits.NearIn(facts).SelectMany(limit => When(NearLimit, ledger.IsOut, limit)),
        ];

        IEnumerable<LedgerWarning> Each(string code, Func<LedgerItem, bool> holds) =>
            ledger.Items.Where(holds).Select(item => new LedgerWarning(code, NameOf(item)));

        static IEnumerable<LedgerWarning> When(string code, bool holds, string? about = null) =>
            holds ? [new(code, about)] : [];
    }
}
