using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Funding;

namespace Growr.Actors.Marketplace.Ledgers;

/// <summary>An investor's own record of one project, compared with all that the lender has stated.</summary>
/// <remarks>
/// Each statement of the lender repeats the whole history with the investor's signed lines, as a receipt and a backup.
/// The ledger's limits therefore also count what has ended, and are sized for thirty years.
/// </remarks>
public sealed record Ledger
{
    /// <summary>The currency of the project.</summary>
    public required Currency Currency { get; init; }

    /// <summary>Each transfer once, oldest first.</summary>
    public required ImmutableArray<LedgerItem> Items { get; init; }

    /// <summary>The investor's lines that were not replaced, oldest first.</summary>
    public required ImmutableArray<LedgerLine> Lines { get; init; }

    /// <summary>What the investor should know, with the entry or line that each is about.</summary>
    public ImmutableArray<LedgerWarning> Warnings { get; init; } = [];

    /// <summary>Whether the investor has capital or other money at the lender, by the word of either.</summary>
    public bool IsOut { get; init; }

    /// <summary>What is due by the senior terms that the investor has signed, oldest first. A stated refund counts as
    /// paid unless it is disputed.</summary>
    public ImmutableArray<CapitalDue> Dues { get; init; } = [];

    /// <summary>The due dates that were missed, also those that are paid by now, oldest first.</summary>
    public ImmutableArray<LatePayment> LatePayments { get; init; } = [];

    /// <summary>What is unpaid of the dues whose day is over.</summary>
    public Money Overdue => Dues.Where(due => due.DaysLate > 0).Aggregate(None, (sum, due) => sum + due.Unpaid);

    /// <summary>The higher of what the copied loans show and what the lender states; null if neither tells.</summary>
    [JsonIgnore]
    public int? AtRiskPercent { get; init; }

    /// <summary>Null unless the project has senior terms that concern the investor.</summary>
    [JsonIgnore]
    public LedgerHealth? Health { get; init; }

    /// <summary>Payments that the lender has no entry for.</summary>
    public Money OnItsWay => Sum(item => item.State == ItemState.OnItsWay ? item.Amount : None);

    /// <summary>Payments that the lender does not count, and that have not come back.</summary>
    public Money OwedBack => Sum(item =>
        item is { FundingKey: not null, Counts: false } ? Money.Max(None, item.Paid() - item.Confirmed()) : None);

    /// <summary>Refunds that the investor has confirmed, with their tax and charges.</summary>
    public Money Confirmed => Sum(item => item.PaymentType == FundingDirection.Outgoing ? item.Confirmed() : None);

    /// <summary>Refunds that only the lender has stated, without disputed ones.</summary>
    public Money Stated => Sum(item => item.Stated());

    /// <summary>The amounts of the disputed entries.</summary>
    public Money Disputed => Sum(item => item.State == ItemState.Disputed ? item.Amount : None);

    /// <summary>The newest value of the investor's own, with the money that has moved since; null without one.
    /// </summary>
    public Money? OwnValue => OwnValueOn(DateOnly.MaxValue);

    /// <summary>Compares the lines, all entries ever stated, and the newest statement.</summary>
    public static Ledger Of(LedgerFacts facts)
    {
        var replaced = facts.Lines.Select(line => line.Replaces).ToHashSet();
        var lines = facts.Lines.Where(line => !replaced.Contains(line.Id)).DistinctBy(line => line.Id).ToList();
        var entries = EntryHistory.Of(facts.Earlier, facts.Entries);
        ImmutableArray<LedgerItem> items = [.. WithTax(LedgerItems.Of(lines, entries), facts)];
        var dues = LedgerDues.Of(facts, items, entries);
        var atRisk = new[] { facts.AtRiskPercent, facts.Loans?.Risk.AtRiskPercent }.Max();
        var ledger = new Ledger
        {
            Currency = facts.Currency,
            Lines = [.. lines],
            Items = items,
            Dues = dues.Dues,
            LatePayments = dues.LatePayments,
            AtRiskPercent = atRisk,
            Health = LedgerHealth.Of(facts, dues, atRisk),
            Unfounded = [.. LedgerWarnings.CausedBy(EntryHistory.RefusedOf(facts.Earlier, facts.Entries), entries)],
        };
        ledger = ledger with
        {
            IsOut = facts.IsFunded
                || (ledger.OnItsWay + ledger.OwedBack + ledger.Disputed + ledger.Overdue).IsPositive,
        };
        return ledger with { Warnings = [.. LedgerWarnings.Of(ledger, facts)] };
    }

    /// <summary>Whether an earlier release has raised a warning only because of an entry that was refused.</summary>
    public bool IsUnfounded(LedgerWarning warning) => Unfounded.Contains(warning);

    /// <summary>The transfers that the warnings of one kind are about, oldest first.</summary>
    public IEnumerable<LedgerItem> ItemsWarnedOf(string code)
    {
        var about = Warnings.Where(warning => warning.Code == code).Select(warning => warning.About).ToHashSet();
        return Items.Where(item => about.Contains(LedgerWarnings.NameOf(item)));
    }

    /// <summary>What has changed the investment, on the investor's days where they are known. Gifts do not.</summary>
    public IEnumerable<LedgerMove> Moves() =>
        from item in Items
        where item.Kind != FundingKind.Donation
        from move in (LedgerMove[])
        [
            new(item, item.Payment?.On ?? item.On, item.Paid()),
            new(item, item.Arrival?.On ?? item.On, -item.Confirmed() - item.Stated()),
        ]
        where !move.Change.IsZero
        orderby move.On
        select move;

    /// <summary>
    /// For a note without an entry, an entry without a note that may be the same transfer. Only the investor can tell.
    /// </summary>
    public LedgerItem? TwinOf(LedgerItem note) => note.FundingKey is not null ? null : Items
        .Where(entry => entry.FundingKey is not null && entry.PaymentType == note.PaymentType
            && (entry.Stated().IsPositive || (entry.Payment is null && entry.Paid() > entry.Confirmed()))
            && Math.Abs((entry.Amount - note.Amount).MinorUnits) <= entry.Amount.MinorUnits / 10)
        .MinBy(entry => Math.Abs(entry.On.DayNumber - note.On.DayNumber));

    public Money? OwnValueOn(DateOnly day) =>
        Lines.Where(line => line.Kind == LineKind.Valued && line.On <= day).OrderBy(line => line.On).LastOrDefault()
            is { } valued
            ? Money.Max(None, Moves().Where(move => move.On > valued.On && move.On <= day)
                .Aggregate(valued.Amount, (sum, move) => sum + move.Change))
            : null;

    // The tax only explains an entry, so it is in none of its versions, and one that cannot be true is ignored.
    private static IEnumerable<LedgerItem> WithTax(IEnumerable<LedgerItem> items, LedgerFacts facts)
    {
        var taxed = facts.Entries
            .Where(entry => entry is { Kind: FundingKind.Yield, WithheldTax: { IsPositive: true } tax }
                && tax.Currency == entry.Amount.Currency && tax < entry.Amount)
            .ToLookup(entry => (FundingKey?)entry.Key, entry => entry.WithheldTax);
        return items.Select(item => item with { WithheldTax = taxed[item.FundingKey].LastOrDefault() });
    }

    private ImmutableHashSet<LedgerWarning> Unfounded { get; init; } = [];

    private Money None => Money.Zero(Currency);

    private Money Sum(Func<LedgerItem, Money> part) => Items.Aggregate(None, (sum, item) => sum + part(item));
}

/// <summary>Money that left the investor, or came back.</summary>
/// <param name="Item">The transfer.</param>
/// <param name="On">The investor's day, or else the lender's.</param>
/// <param name="Change">Above zero for a payment; below zero for what came back, with tax and charges.</param>
public sealed record LedgerMove(LedgerItem Item, DateOnly On, Money Change);
