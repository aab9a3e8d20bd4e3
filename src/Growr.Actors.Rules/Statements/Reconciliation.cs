using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>Whose money was moved.</summary>
[JsonConverter(typeof(CodeEnumConverter<MovementKind>))]
public enum MovementKind
{
    /// <summary>A borrower's.</summary>
    Payment,

    /// <summary>An investor's, or the organization's own capital.</summary>
    Funding,

    /// <summary>Cash that was brought to the bank, or drawn from it.</summary>
    Cash,

    /// <summary>A manual entry of the cash book.</summary>
    Manual,

    /// <summary>Money that is held for others, such as the rest of a transfer.</summary>
    Held,
}

/// <summary>Whether the books contain an entry of a statement.</summary>
[JsonConverter(typeof(CodeEnumConverter<ReconciledAs>))]
public enum ReconciledAs
{
    /// <summary>They contain it.</summary>
    Matched,

    /// <summary>
    /// A payment waits for it, or for approval. Confirm the payment with one of the entry's references as proof.
    /// </summary>
    Awaited,

    /// <summary>They contain its reference, but with another amount or in the other direction.</summary>
    AmountMismatch,

    /// <summary>
    /// They contain it once, but the statement has another entry for it. Or they contain it by bank, before the
    /// statement's days and more than four days earlier, as happens with a standing order.
    /// </summary>
    Repeated,

    /// <summary>They do not contain it.</summary>
    Unmatched,

    /// <summary>It is the provider's fee for a payment that the books contain. Both have the same reference.</summary>
    Charge,
}

/// <summary>A movement of money that the books contain. Cash is left out until it reaches the bank.</summary>
/// <param name="Kind">Whether it is a borrower's payment, capital, cash at the bank, a manual entry, or held
/// money.</param>
/// <param name="Key">Key of the payment, the entry of capital, or the entry of the cash book.</param>
/// <param name="IsIncoming">True if money came in.</param>
/// <param name="Amount">The amount, always above zero. For a divided transfer it is the sum of the parts, and `key` is
/// that of one of them.</param>
/// <param name="On">The day from which the money counts.</param>
/// <param name="Proof">Reference of the bank or provider; null if the payment still waits for one.</param>
public sealed record BookedMovement(
    MovementKind Kind,
    string Key,
    bool IsIncoming,
    Money Amount,
    DateOnly On,
    string? Proof
)
{
    /// <summary>The account in which the books have it; null for Liquid.</summary>
    public PaymentRail? Account { get; init; }

    /// <summary>For money by bank: the number of its account. Null for the first one, 1020.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? BankAccount { get; init; }

    /// <summary>The project of an entry of capital.</summary>
    [JsonIgnore]
    public ProjectKey? Project { get; init; }

    /// <summary>True for a payment that does not count yet, whether or not it has a proof.</summary>
    [JsonIgnore]
    public bool IsPending { get; init; }

    /// <summary>True for both movements of a <see cref="Bounce"/>.</summary>
    [JsonIgnore]
    public bool IsReversed { get; init; }
}

/// <summary>An entry of a statement, compared with the books.</summary>
/// <param name="Entry">The entry of the statement.</param>
/// <param name="Outcome">Whether the books contain it.</param>
/// <param name="Booked">The movement in the books that has the entry's reference; null if there is none.</param>
public sealed record ReconciledEntry(StatementEntry Entry, ReconciledAs Outcome, BookedMovement? Booked)
{
    /// <summary>
    /// By how many days the books have a matched entry later than the statement; below zero if earlier. Unless it is
    /// 0, a late fee or a month's balance can be wrong.
    /// </summary>
    public int DaysApart => Outcome == ReconciledAs.Matched ? Booked!.On.DayNumber - Entry.On.DayNumber : 0;

    /// <summary>
    /// True for an AMOUNT_MISMATCH that takes back the whole of `booked`, as a bounced cheque does. Reverse that.
    /// </summary>
    public bool HasBounced => Outcome == ReconciledAs.AmountMismatch && Reconciliation.TakesBack(Entry, Booked!);

    /// <summary>True if the bank itself names the movement. Anybody could guess an amount and a day.</summary>
    public bool IsProven() => Outcome == ReconciledAs.Matched
        && KnownMovements.IsNamedIn(Booked!, [Entry with { MadeReference = null }]);
}

/// <summary>
/// A statement, compared with the books. This changes nothing. An entry is matched by its references: one of them is
/// the proof or the key of a payment. Spaces, punctuation and capitals make no difference, and a reference can be part
/// of a longer text. An equal amount alone is not a match, except on the same account and day, for a manual entry or
/// for an entry without references.
/// </summary>
/// <param name="Entries">All entries, in the order of the statement.</param>
/// <param name="Missing">Movements that the books contain with a proof for the days of the statement, but that are not
/// in the statement.</param>
/// <param name="Skipped">Lines of the statement that are not entries, and why.</param>
public sealed record Reconciliation(
    ImmutableArray<ReconciledEntry> Entries,
    ImmutableArray<BookedMovement> Missing,
    ImmutableArray<SkippedLine> Skipped
)
{
    /// <summary>Its balances beside those of the ledger; none if it has none, or no `account` was named.</summary>
    public ImmutableArray<BalanceCheck> Balances { get; init; } = [];

    /// <summary>A movement of another day matters only if its canonical proof or key is one of these.</summary>
    public static IEnumerable<string> NamedIn(Statement statement) =>
        statement.Entries.SelectMany(KnownMovements.NamedBy);

    public static Reconciliation Of(
        Statement statement, IReadOnlyCollection<BookedMovement> booked, PaymentRail? account = null,
        int? bankAccount = null)
    {
        booked = JointMovements.Of(booked, statement);
        var (known, taken) = (
            new KnownMovements(booked),
            new HashSet<BookedMovement>(ReferenceEqualityComparer.Instance)
        );
        var entries = statement.Entries.Select(entry => new ReconciledEntry(entry, ReconciledAs.Unmatched, null))
            .ToArray();
        // What is named outright goes first: a text may mention a payment that is not its own.
        Match(entries, entry => known.By(entry.Names()), taken, statement);
        var named = Array.ConvertAll(entries, one => one.Booked is not null);
        Match(entries, known.In, taken, statement);
        for (var i = 0; i < entries.Length; i++)
            if (named[i] && entries[i].Outcome == ReconciledAs.AmountMismatch && IsCharge(entries[i], taken))
                entries[i] = entries[i] with { Outcome = ReconciledAs.Charge };
        var ofAccount = booked.Where(one => account is null || (one.Account, one.BankAccount) == (account, bankAccount))
            .ToList();
        if (account is not null)
        {
            var ofDays = ofAccount.FindAll(one => statement.Periods.Any(period => period.Has(one.On)));
            MatchManual(entries, ofDays.FindAll(one => one.Kind is MovementKind.Manual or MovementKind.Held), taken);
            MatchNameless(entries, ofDays, taken);
        }
        return new Reconciliation(
            [.. entries],
            [
                .. ofAccount
                    .Where(one =>
                        one is { Proof: not null, IsPending: false }
                        && statement.Periods.Any(period => period.Has(one.On))
                        && !taken.Contains(one)
                    )
                    .OrderBy(one => one.On)
                    .ThenBy(one => one.Key, StringComparer.Ordinal),
            ],
            statement.Skipped
        );
    }

    /// <summary>
    /// Money that has gone out since a day and does not count in the books, and lines that could not be read. Each is
    /// named by its reference, or else by # and its line.
    /// </summary>
    /// <param name="since">The first day that matters.</param>
    /// <param name="except">Names to leave out.</param>
    public List<string> UnknownPayouts(DateOnly since, IEnumerable<string> except)
    {
        var going = UnknownDebits(since)
            .Select(entry => entry.BankReference ?? entry.References.FirstOrDefault() ?? $"#{entry.Line}");
        var unread = Skipped.Where(line => line.Because == SkippedBecause.Unreadable).Select(line => $"#{line.Line}");
        return [.. going.Concat(unread).ExceptBy(except.Select(Reference.Canonical), Reference.Canonical)];
    }

    /// <summary>The entries of money that has gone out since a day, and does not count in the books.</summary>
    public IEnumerable<StatementEntry> UnknownDebits(DateOnly since) =>
        from one in Entries
        where one is { Entry.IsCredit: false, Outcome: not (ReconciledAs.Matched or ReconciledAs.Charge) }
            && one.Entry.On >= since
        select one.Entry;

    /// <summary>Whether a line is the opposite of a movement that still counts.</summary>
    internal static bool TakesBack(StatementEntry entry, BookedMovement movement) =>
        movement is { Proof: not null, IsPending: false, IsReversed: false }
        && movement.IsIncoming != entry.IsCredit && movement.Amount == entry.Amount;

    /// <summary>
    /// A charge often has no reference, and a transfer has another one in each of its accounts. One entry can also
    /// stand for all the fees of a statement's payments.
    /// </summary>
    private static void MatchManual(
        ReconciledEntry[] entries, List<BookedMovement> manual, HashSet<BookedMovement> taken)
    {
        var alike = manual.ToLookup(one => (one.On, one.IsIncoming, one.Amount));
        for (var i = 0; i < entries.Length; i++)
            if (entries[i] is { Outcome: ReconciledAs.Unmatched or ReconciledAs.Charge, Entry: var entry }
                && alike[(entry.On, entry.IsCredit, entry.Amount)].FirstOrDefault(taken.Add) is { } same)
                entries[i] = new(entry, ReconciledAs.Matched, same);
        var fees = entries.Where(one => one.Outcome == ReconciledAs.Charge)
            .Sum(one => (decimal)one.Entry.Amount.MinorUnits);
        if (manual.Find(one => one is { Kind: MovementKind.Manual, IsIncoming: false }
            && one.Amount.MinorUnits == fees && !taken.Contains(one)) is { } sum)
            taken.Add(sum);
    }

    /// <summary>Every entry of the books needs a reference, so the office has made one up for such a line.</summary>
    private static void MatchNameless(
        ReconciledEntry[] entries, List<BookedMovement> booked, HashSet<BookedMovement> taken)
    {
        var alike = booked.Where(one => one.Proof is not null).ToLookup(one => (one.On, one.IsIncoming, one.Amount));
        for (var i = 0; i < entries.Length; i++)
            if (entries[i] is { Outcome: ReconciledAs.Unmatched, Entry: { References: [] } entry }
                && alike[(entry.On, entry.IsCredit, entry.Amount)].FirstOrDefault(taken.Add) is { } same)
                entries[i] = Matching(entry, same);
    }

    /// <summary>Where a reference is repeated, a movement belongs to the entry that is nearest to its day.</summary>
    private static void Match(
        ReconciledEntry[] entries, Func<StatementEntry, List<BookedMovement>> find, HashSet<BookedMovement> taken,
        Statement statement)
    {
        var open =
            from one in entries.Index()
            where one.Item.Booked is null
            let entry = one.Item.Entry
            let known = find(entry).OrderBy(movement => DaysBetween(movement, entry)).ToList()
            orderby known.Find(movement => Fits(movement, entry)) is { } nearest ? DaysBetween(nearest, entry) : 0
            select (one.Index, known);
        foreach (var (place, known) in open.ToList())
            entries[place] = Reconciled(entries[place].Entry, known, taken, statement);
    }

    private static int DaysBetween(BookedMovement movement, StatementEntry entry) =>
        Math.Abs(movement.On.DayNumber - entry.On.DayNumber);

    private static bool Fits(BookedMovement movement, StatementEntry entry) =>
        movement.IsIncoming == entry.IsCredit && movement.Amount == entry.Amount;

    private static ReconciledEntry Reconciled(
        StatementEntry entry,
        List<BookedMovement> known,
        HashSet<BookedMovement> taken,
        Statement statement
    )
    {
        // A bank gives its charge of each month the same reference.
        known.RemoveAll(one => one.Kind == MovementKind.Manual && DaysBetween(one, entry) > NearDaysMax);
        if (known.Count == 0)
            return new ReconciledEntry(entry, ReconciledAs.Unmatched, null);
        var fitting = known.FindAll(one => Fits(one, entry));
        if (fitting.Find(one => !taken.Contains(one) && !IsOfEarlierStatement(one, entry, statement)) is { } free)
        {
            taken.Add(free);
            return Matching(entry, free);
        }
        // Of a cheque that was presented twice, the earlier payment has bounced, however near the later one is.
        if (known.Where(one => TakesBack(entry, one)).OrderBy(one => one.On > entry.On).FirstOrDefault() is { } bounced)
            return new ReconciledEntry(entry, ReconciledAs.AmountMismatch, bounced);
        return fitting is [var repeated, ..]
            ? new ReconciledEntry(entry, ReconciledAs.Repeated, repeated)
            : new ReconciledEntry(entry, ReconciledAs.AmountMismatch, known[0]);
    }

    private static ReconciledEntry Matching(StatementEntry entry, BookedMovement booked) =>
        new(entry, booked.Proof is null || booked.IsPending ? ReconciledAs.Awaited : ReconciledAs.Matched, booked);

    // Only banks repeat references. A payment that still waits has none yet.
    private static bool IsOfEarlierStatement(BookedMovement movement, StatementEntry entry, Statement statement) =>
        movement is { Account: PaymentRail.Bank, Proof: not null }
        && entry.On.DayNumber - movement.On.DayNumber > NearDaysMax
        && !statement.Periods.Any(period => period.Has(movement.On));

    private static bool IsCharge(ReconciledEntry one, HashSet<BookedMovement> taken) =>
        taken.Contains(one.Booked!)
        && !one.Entry.IsCredit
        && one.Entry.Amount.Currency == one.Booked!.Amount.Currency
        && one.Entry.Amount < one.Booked.Amount
        && Headings.Words(one.Entry.Text).Any(word => Headings.Of(word) == StatementColumn.Fee);

    private const int NearDaysMax = 4;
}
