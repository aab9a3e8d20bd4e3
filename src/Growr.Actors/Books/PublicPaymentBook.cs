using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;

namespace Growr.Actors.Books;

/// <summary>
/// Nothing of a single payment: per public project and month, how many and how much by direction and rail, where five borrowers
/// or more stand behind a figure. A month is cut when its last day is closed and said a day later; what cannot be said is carried
/// over to the next month, so that it cannot be computed from the running totals of the loan book.
/// </summary>
/// <remarks>
/// The loan book's running total of repayments leaves out what was paid too much. So does a month that is cut with
/// <see cref="BusinessDayEvents.DayClosed.OmitsCredit"/>, or the difference of the two could be one person's.
/// </remarks>
public sealed class PublicPaymentBook : IBook
{
    /// <summary>The rail of a figure that may only be said over all rails.</summary>
    public const string AllRails = "ALL";

    private readonly PublicProjects _public = new();
    private readonly Dictionary<string, Items<PaymentKey, ImmutableArray<Movement>>> _unsaid = [];
    private readonly Dictionary<string, Items<PaymentKey, Movement>> _unsaidCredits = [];
    private readonly List<string> _cutMonths = [];
    private Items<PaymentKey, long> _credits = new();
    private Items<LoanKey, string> _borrowers = new();
    private readonly MonthEnd _monthEnd = new();

    public IEnumerable<BookRow> Project(JournalEntry entry)
    {
        switch (entry.Event)
        {
            case IProjectEvent:
                _public.Learn(entry);
                break;
            case LoanEvents.ApplicationReceived received:
                _borrowers = _borrowers.SetItem(received.LoanKey, received.Application.SubjectDid);
                break;
            case LoanEvents.LoanImported imported:
                _borrowers = _borrowers.SetItem(imported.LoanKey, imported.Application.SubjectDid);
                break;
            case PaymentEvents.PaymentConfirmed confirmed:
                Add(confirmed.PaymentKey, confirmed.Facts, confirmed.Facts.Amount);
                NoteCredit(confirmed.PaymentKey, confirmed.Facts, confirmed.Allocation);
                break;
            case PaymentEvents.PaymentReallocated again:
                NoteCredit(again.PaymentKey, ((Payment)entry.State).Facts!, again.Allocation);
                break;
            case PaymentEvents.PaymentReversed reversed:
                Reverse(reversed);
                NoteCredit(reversed.PaymentKey, reversed.Facts, allocation: null);
                break;
            case BusinessDayEvents.DayClosed closed:
                return _monthEnd.Close(closed, _public, month => Cut(month, closed.OmitsCredit));
        }
        return [];
    }

    private void Add(PaymentKey key, PaymentFacts facts, Money amount)
    {
        var unsaid = Unsaid(facts.ProjectKey);
        var movement = MovementOf(facts, amount, isPayment: amount.IsPositive);
        _unsaid[facts.ProjectKey.Value] = unsaid.SetItem(key, unsaid.GetValueOrDefault(key, []).Add(movement));
    }

    // Kept apart from the payments, so that months without OmitsCredit keep their bytes.
    private void NoteCredit(PaymentKey key, PaymentFacts facts, RepaymentAllocation? allocation)
    {
        var credit = allocation?.Credited.MinorUnits ?? 0;
        var change = new Money(credit - _credits.GetValueOrDefault(key, 0), facts.Amount.Currency);
        if (facts.Direction != PaymentDirection.Repayment || change.IsZero) return;
        _credits = credit == 0 ? _credits.Remove(key) : _credits.SetItem(key, credit);
        var unsaid = _unsaidCredits.GetValueOrDefault(facts.ProjectKey.Value) ?? new();
        var amount = unsaid.TryGetValue(key, out var earlier) ? earlier.Amount - change : -change;
        _unsaidCredits[facts.ProjectKey.Value] = unsaid.SetItem(key, MovementOf(facts, amount, isPayment: false));
    }

    private Movement MovementOf(PaymentFacts facts, Money amount, bool isPayment) => new(
        _borrowers.GetValueOrDefault(facts.LoanKey, ""), facts.Direction, facts.Rail, amount, _cutMonths.Count,
        isPayment);

    private void Reverse(PaymentEvents.PaymentReversed reversed)
    {
        var (key, facts, unsaid) = (reversed.PaymentKey, reversed.Facts, Unsaid(reversed.Facts.ProjectKey));
        if (unsaid.ContainsKey(key)) _unsaid[facts.ProjectKey.Value] = unsaid.Remove(key);
        else Add(key, facts, -facts.Amount);
    }

    private List<BookRow> Cut(string month, bool omitsCredit)
    {
        var rows = new List<BookRow>();
        _cutMonths.Add(month);
        foreach (var project in _unsaid.Keys.Order(StringComparer.Ordinal).ToList())
        {
            var key = new ProjectKey(project);
            var cells = _public.Shows(key) ? Cells(project, omitsCredit) : [];
            if (cells.Count > 0)
                rows.Add(new BookRow(BookKeys.PaymentMonth(key, month), new JsonObject { ["projectKey"] = project, ["month"] = month, ["cells"] = cells, ["v"] = 1 }));
        }
        return rows;
    }

    private JsonArray Cells(string project, bool omitsCredit)
    {
        var (cells, unsaid) = (new JsonArray(), _unsaid[project].ToList());
        var movements = omitsCredit ? WithoutCredit(project) : unsaid.SelectMany(payment => payment.Value);
        var directions = movements.GroupBy(movement => movement.Direction);
        foreach (var direction in directions.OrderBy(group => group.Key).ToList())
        {
            if (!MaySay(direction)) continue;
            var rails = direction.GroupBy(movement => movement.Rail).OrderBy(group => group.Key).ToList();
            // One rail that must be left out would be the difference between the total and the others.
            if (rails.TrueForAll(MaySay)) foreach (var rail in rails) cells.Add(Cell(rail, Rows.Value(rail.Key)));
            else cells.Add(Cell(direction, AllRails));
            unsaid.RemoveAll(payment => payment.Value[0].Direction == direction.Key);
            if (direction.Key == PaymentDirection.Repayment) _unsaidCredits[project] = new();
        }
        _unsaid[project] = unsaid.Aggregate(new Items<PaymentKey, ImmutableArray<Movement>>(),
            (left, payment) => left.SetItem(new PaymentKey(payment.Key), payment.Value));
        return cells;
    }

    /// <summary>For each payment, how much more of it the loan has taken than was said before.</summary>
    private IEnumerable<Movement> WithoutCredit(string project) =>
        _unsaid[project].SelectMany(payment => payment.Value.Select(one => KeyValuePair.Create(payment.Key, one)))
            .Concat(_unsaidCredits.GetValueOrDefault(project) ?? new())
            .GroupBy(part => part.Key, part => part.Value)
            .Select(parts => parts.Aggregate((sum, part) => sum with { Amount = sum.Amount + part.Amount }))
            .Where(movement => !movement.Amount.IsZero);

    private static bool MaySay(IEnumerable<Movement> movements) =>
        KAnonymity.MaySay(movements.Select(movement => (movement.Borrower, movement.Amount.MinorUnits)));

    private JsonObject Cell(IEnumerable<Movement> movements, JsonNode? rail)
    {
        var all = movements.ToList();
        return new JsonObject
        {
            ["direction"] = Rows.Value(all[0].Direction),
            ["rail"] = rail,
            ["currency"] = all[0].Amount.Currency.Code,
            ["count"] = all.Count(movement => movement.IsPayment),
            ["sum"] = Rows.Value(all.Select(movement => movement.Amount).Aggregate((sum, amount) => sum + amount)),
            ["since"] = all.Min(movement => _cutMonths[movement.CutsBefore]),
        };
    }

    private Items<PaymentKey, ImmutableArray<Movement>> Unsaid(ProjectKey project) =>
        _unsaid.GetValueOrDefault(project.Value) ?? new();

    /// <summary>Its amount is negative for a payment that was said before and then taken back.</summary>
    private sealed record Movement(
        string Borrower, PaymentDirection Direction, PaymentRail Rail, Money Amount, int CutsBefore, bool IsPayment);
}
