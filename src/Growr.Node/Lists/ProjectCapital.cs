using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Node.Running;

namespace Growr.Node.Lists;

/// <summary>
/// The loans of a project as its capital sees them, on any member of a cluster. Only the home can have the tables
/// written, so the loans that have changed since then are read from the journal.
/// </summary>
public sealed class ProjectCapital
{
    private readonly ListReader _lists;
    private readonly ProjectKey _project;
    private readonly Dictionary<LoanKey, LoanEntry> _newer = [];
    private readonly Int128[] _sums = new Int128[6];
    private bool _hasRows;

    private ProjectCapital(ListReader lists, ProjectKey project) => (_lists, _project) = (lists, project);

    /// <summary>Null while the project has no loan.</summary>
    public Currency? Currency { get; private set; }

    /// <summary>Whether anything was written off that deposits would have to cover.</summary>
    public bool HasLosses => _sums[1] > 0;

    public static async Task<ProjectCapital> OfAsync(GrowrNode node, TenantId tenant, ProjectKey project)
    {
        if (node.BooksOf(tenant) is { IsWritten: true } books)
            await books.ListedAsync();
        else
            Tables.Make(node.Checkpoints);
        return Of(new(node.Checkpoints, tenant), node.Journal, project);
    }

    internal static ProjectCapital Of(ListReader lists, JournalReader journal, ProjectKey project)
    {
        var capital = new ProjectCapital(lists, project);
        capital.CatchUp(journal, capital.ReadSums());
        return capital;
    }

    public LoanSums SumsIn(Currency currency, DateOnly on) =>
        new(on, Sum(0, currency), Sum(1, currency), Sum(2, currency), Money.Min(Sum(1, currency), Sum(3, currency)));

    /// <summary>What running loans owe, and those of them that are more than 30 days late.</summary>
    public (Money All, Money Late) PrincipalIn(Currency currency) => (Sum(4, currency), Sum(5, currency));

    public LoanPosition? PositionOf(LoanKey key) =>
        (_newer.GetValueOrDefault(key) ?? _lists.LoansOf([key]).Values.Select(Sound).SingleOrDefault())?.Position;

    /// <summary>The loans that have a part in deposits or losses. It reads all rows of the project.</summary>
    public List<LoanPosition> WithDepositOrLoss() =>
    [
        .. Merged(_lists.Loans(new() { Project = _project })).Select(loan => loan.Position)
            .Where(loan => (loan.Deposit + loan.DepositReturned + loan.Lost).IsPositive)
            .OrderBy(loan => loan.Key.Value, StringComparer.Ordinal),
    ];

    /// <summary>The next loans in the order of their public references.</summary>
    public IEnumerable<LoanEntry> After(string? loanRef, int count) =>
        Merged(_lists.Rows(Tables.Loans, new RowQuery { Order = "loan_ref", Limit = count }
            .Where("project", "=", _project.Value).Where("loan_ref", ">", loanRef)))
        .Where(loan => string.CompareOrdinal(loan.Ref, loanRef) > 0)
        .OrderBy(loan => loan.Ref, StringComparer.Ordinal).Take(count);

    private IEnumerable<LoanEntry> Merged(IEnumerable<LoanEntry> rows) =>
        (_hasRows ? rows : []).Select(Sound).Where(row => !_newer.ContainsKey(row.Key)).Concat(_newer.Values);

    private LoanEntry Sound(LoanEntry row) => row.Check == CapitalCheck.Of(row) ? row : throw _lists.Discard();

    /// <returns>The offset of the last event that they include.</returns>
    private long ReadSums()
    {
        var first = new LoanFilter { Project = _project }.Query(LoanOrder.AppliedOn) with { Limit = 1 };
        var (mark, sums, some) = _lists.Read(sql => sql.AtOneMoment(() => (
            ListTables.MarkIn(sql).Mark,
            SumsOf(sql, SumKind.Capital).Concat(SumsOf(sql, SumKind.Check)).ToList(),
            Tables.Loans.Rows(sql, first))));
        if (mark is not { Offset: > 0 })
            return 0;
        if (sums is not [] || some is not [])
            Add(CapitalCheck.Holds(sums) ? sums[0] : throw _lists.Discard(), 1);
        _hasRows = true;
        return mark.Offset;
    }

    private List<RowSum> SumsOf(ListSql sql, SumKind kind) =>
        Tables.Loans.Sums.Read(sql, new(kind, Part: _project.Value));

    private void CatchUp(JournalReader journal, long written)
    {
        var (changed, newest) = LoanReplay.ChangedAfter(journal, _lists.Tenant, written);
        foreach (var loan in EntriesAt(written))
            Add(loan, -1);
        foreach (var loan in EntriesAt(newest))
            Add(_newer[loan.Key] = loan, 1);

        IEnumerable<LoanEntry> EntriesAt(long offset) => LoanReplay.At(journal, changed, offset)
            .Where(loan => loan.Application?.ProjectKey == _project)
            .Select(loan => LoanEntry.Of(loan, today: null)).OfType<LoanEntry>();
    }

    private void Add(LoanEntry loan, int sign) =>
        Add(RowSum.Of(loan.CapitalShares().First(share => share.Key.Kind == SumKind.Capital)), sign);

    private void Add(RowSum sum, int sign)
    {
        Currency = sum.Currency;
        for (var at = 0; at < _sums.Length; at++)
            _sums[at] += sign * sum.Amounts[at];
    }

    private Money Sum(int at, Currency currency) => new(checked((long)_sums[at]), currency);
}
