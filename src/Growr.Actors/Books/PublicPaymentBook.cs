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
/// <remarks>LIMIT: a payment may exceed what was owed; the loan book's running total of repayments leaves that credit out, and the
/// difference of the two is one person's when only one overpaid.</remarks>
public sealed class PublicPaymentBook : IBook
{
    /// <summary>The rail of a figure that may only be said over all rails.</summary>
    public const string AllRails = "ALL";

    private readonly PublicProjects _public = new();
    private readonly Dictionary<string, Items<PaymentKey, ImmutableArray<Movement>>> _unsaid = [];
    private readonly List<string> _cutMonths = [];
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
                break;
            case PaymentEvents.PaymentReversed reversed:
                Reverse(reversed);
                break;
            case BusinessDayEvents.DayClosed closed:
                return _monthEnd.Close(closed, _public, Cut);
        }
        return [];
    }

    private void Add(PaymentKey key, PaymentFacts facts, Money amount)
    {
        var (unsaid, borrower) = (Unsaid(facts.ProjectKey), _borrowers.GetValueOrDefault(facts.LoanKey, ""));
        var movement = new Movement(borrower, facts.Direction, facts.Rail, amount, _cutMonths.Count);
        _unsaid[facts.ProjectKey.Value] = unsaid.SetItem(key, unsaid.GetValueOrDefault(key, []).Add(movement));
    }

    private void Reverse(PaymentEvents.PaymentReversed reversed)
    {
        var (key, facts, unsaid) = (reversed.PaymentKey, reversed.Facts, Unsaid(reversed.Facts.ProjectKey));
        if (unsaid.ContainsKey(key)) _unsaid[facts.ProjectKey.Value] = unsaid.Remove(key);
        else Add(key, facts, -facts.Amount);
    }

    private List<BookRow> Cut(string month)
    {
        var rows = new List<BookRow>();
        _cutMonths.Add(month);
        foreach (var project in _unsaid.Keys.Order(StringComparer.Ordinal).ToList())
        {
            var key = new ProjectKey(project);
            var cells = _public.Shows(key) ? Cells(project) : [];
            if (cells.Count > 0)
                rows.Add(new BookRow(BookKeys.PaymentMonth(key, month), new JsonObject { ["projectKey"] = project, ["month"] = month, ["cells"] = cells, ["v"] = 1 }));
        }
        return rows;
    }

    private JsonArray Cells(string project)
    {
        var (cells, unsaid) = (new JsonArray(), _unsaid[project].ToList());
        var directions = unsaid.SelectMany(payment => payment.Value).GroupBy(movement => movement.Direction);
        foreach (var direction in directions.OrderBy(group => group.Key).ToList())
        {
            if (!MaySay(direction)) continue;
            var rails = direction.GroupBy(movement => movement.Rail).OrderBy(group => group.Key).ToList();
            // One rail that must be left out would be the difference between the total and the others.
            if (rails.TrueForAll(MaySay)) foreach (var rail in rails) cells.Add(Cell(rail, Rows.Value(rail.Key)));
            else cells.Add(Cell(direction, AllRails));
            unsaid.RemoveAll(payment => payment.Value[0].Direction == direction.Key);
        }
        _unsaid[project] = unsaid.Aggregate(new Items<PaymentKey, ImmutableArray<Movement>>(),
            (left, payment) => left.SetItem(new PaymentKey(payment.Key), payment.Value));
        return cells;
    }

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
            ["count"] = all.Count(movement => movement.Amount.IsPositive),
            ["sum"] = Rows.Value(all.Select(movement => movement.Amount).Aggregate((sum, amount) => sum + amount)),
            ["since"] = all.Min(movement => _cutMonths[movement.CutsBefore]),
        };
    }

    private Items<PaymentKey, ImmutableArray<Movement>> Unsaid(ProjectKey project) =>
        _unsaid.GetValueOrDefault(project.Value) ?? new();

    /// <summary>Its amount is negative for a payment that was said before and then taken back.</summary>
    private sealed record Movement(
        string Borrower, PaymentDirection Direction, PaymentRail Rail, Money Amount, int CutsBefore);
}
