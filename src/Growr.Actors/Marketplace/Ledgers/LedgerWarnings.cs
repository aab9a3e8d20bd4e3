namespace Growr.Actors.Marketplace.Ledgers;

/// <summary>Something that an investor should know. Each is told once.</summary>
/// <param name="Code">What is wrong, such as NOT_BOOKED.</param>
/// <param name="About">The key of the entry or the ID of the line that it is about; null for the whole.</param>
public sealed record LedgerWarning(string Code, string? About = null);

/// <summary>The rules for warnings. A new one is a line in <see cref="Of"/>, with its facts in
/// <see cref="LedgerFacts"/>.</summary>
public static class LedgerWarnings
{
    public const string TakenBack = "TAKEN_BACK", EntryChanged = "ENTRY_CHANGED", Disputed = "DISPUTED",
        NotBooked = "NOT_BOOKED", Unconfirmed = "UNCONFIRMED", NotHeard = "NOT_HEARD";

    public const int PatienceDays = 7;

    internal static IEnumerable<LedgerWarning> Of(Ledger ledger, LedgerFacts facts)
    {
        return
        [
            .. Each(TakenBack, item =>
                item is { IsReverted: true, State: not ItemState.Confirmed } && item.Paid().IsPositive),
            .. Each(EntryChanged, item => item.State == ItemState.Changed),
            .. Each(Disputed, item => item.State == ItemState.Disputed),
            .. Each(NotBooked, item =>
                item.State == ItemState.OnItsWay && facts.Today >= item.On.AddDays(PatienceDays)),
            .. Each(Unconfirmed, item => item.State == ItemState.Stated),
            .. When(NotHeard, ledger.IsOut && facts.Silence >= TimeSpan.FromDays(PatienceDays)),
        ];

        IEnumerable<LedgerWarning> Each(string code, Func<LedgerItem, bool> holds) => ledger.Items.Where(holds)
            .Select(item => new LedgerWarning(code, item.FundingKey?.Value ?? item.Payment!.Id));

        static IEnumerable<LedgerWarning> When(string code, bool holds) => holds ? [new(code)] : [];
    }
}
