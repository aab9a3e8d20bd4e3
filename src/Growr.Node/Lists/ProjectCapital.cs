using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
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
    private readonly Int128[] _sums = new Int128[4], _moved = new Int128[2];
    private readonly Int128[] _secured = new Int128[2];
    private readonly List<RowSum> _exposures = [];
    private bool _hasRows;

    private ProjectCapital(ListReader lists, ProjectKey project) => (_lists, _project) = (lists, project);

    /// <summary>Null while the project has no loan.</summary>
    public Currency? Currency { get; private set; }

    /// <summary>The offset of the last event that it includes.</summary>
    public long Offset { get; private set; }

    /// <summary>The keys of all loans. It reads all rows of the project.</summary>
    public IEnumerable<LoanKey> Keys => Merged(_lists.Loans(new() { Project = _project })).Select(loan => loan.Key);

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

    /// <param name="currency">The project's.</param>
    /// <param name="on">The business date.</param>
    /// <param name="impaired">Running principal that is to count as lost.</param>
    public LoanSums SumsIn(Currency currency, DateOnly on, Money? impaired = null)
    {
        var moved = Money.Min(impaired ?? Money.Zero(currency), Sum(0, currency));
        var lost = Sum(1, currency) + moved;
        return new(on, Sum(0, currency) - moved, lost, Sum(2, currency), Money.Min(lost, Sum(3, currency)));
    }

    /// <summary>The exposures of all loans.</summary>
    public IEnumerable<Exposure> Exposures => _exposures.Select(ExposureSums.Read);

    /// <summary>The exposures of loans that the book shows as more than 30 days late.</summary>
    public IEnumerable<Exposure> MarkedLate => _exposures.Where(ExposureSums.IsMarkedLate).Select(ExposureSums.Read);

    /// <summary>Null if nothing of this running principal is secured.</summary>
    public SecuredShares? SecuredOf(Money principal) => SecuredShares.Of(
        new(checked((long)_secured[0]), principal.Currency), new(checked((long)_secured[1]), principal.Currency),
        principal);

    public LoanPosition? PositionOf(LoanKey key) =>
        (_newer.GetValueOrDefault(key) ?? _lists.LoansOf([key]).Values.Select(Sound).SingleOrDefault())?.Position;

    /// <summary>The loans that have a part in deposits or losses. It reads all rows of the project.</summary>
    public List<LoanPosition> WithDepositOrLoss() =>
    [
        .. Merged(_lists.Loans(new() { Project = _project })).Select(loan => loan.Position)
            .Where(loan => (loan.Deposit + loan.DepositReturned + loan.Lost).IsPositive)
            .OrderBy(loan => loan.Key.Value, StringComparer.Ordinal),
    ];

    /// <summary>The next loans in the order of <see cref="LoanEntry.PublicPlace"/>.</summary>
    public IEnumerable<LoanEntry> After(string? place, int count, bool isNewestFirst = false)
    {
        var order = isNewestFirst ? "among_newest" : "loan_ref";
        // A loan that has changed since its row was written can have another place by now.
        var query = new RowQuery { Order = order, Limit = count + _newer.Count };
        return Merged(_lists.Rows(Tables.Loans, query.Where("project", "=", _project.Value).Where(order, ">", place)))
            .Where(loan => string.CompareOrdinal(loan.PublicPlace(isNewestFirst), place) > 0)
            .OrderBy(loan => loan.PublicPlace(isNewestFirst), StringComparer.Ordinal).Take(count);
    }

    /// <summary>The loans that are approved, or paid out and not ended.</summary>
    public IEnumerable<LoanEntry> OpenLoans() =>
        Merged(Open.SelectMany(status => _lists.Loans(new() { Project = _project, Status = status }, ByStatus)))
            .Where(loan => Open.Contains(loan.Status)).DistinctBy(loan => loan.Key);

    /// <summary>What senior terms need to know. It reads the plans of all approved and running loans.</summary>
    public LoanOutlook OutlookOn(JournalReader journal, Currency currency, DateOnly today)
    {
        var risk = PortfolioRisk.Of(currency, Exposures, today);
        var sound = OpenLoans().Where(loan => !loan.RiskOn(today).IsAtRisk);
        var planned = sound.Chunk(PlansPerRead).SelectMany(some => ViewsOf(journal, some))
            .SelectMany(loan => PlanOf(loan, today)).Where(one => one.On >= today)
            .AggregateBy(one => one.On, Money.Zero(currency), (sum, one) => sum + one.Amount);
        return new(SumsIn(currency, today), risk.AtRiskPercent, risk.Sound(),
            [.. planned.OrderBy(day => day.Key).Select(day => new PlannedPrincipal(day.Key, day.Value))])
        {
            Moved = new(new(checked((long)_moved[0]), currency), new(checked((long)_moved[1]), currency)),
        };
    }

    private IEnumerable<LoanView> ViewsOf(JournalReader journal, LoanEntry[] loans)
    {
        var stored = loans.Where(loan => !_newer.ContainsKey(loan.Key)).ToList() is [_, ..] rows
            ? _lists.ViewsOf(rows)
            : [];
        var others = loans.Where(loan => !stored.ContainsKey(loan.Key))
            .Select(loan => LendingGateway.IdOf(_lists.Tenant, loan.Key));
        return stored.Values.Concat(LoanReplay.At(journal, others, Offset).Select(LoanViews.Of));
    }

    // A loan that still waits for its payout is repaid that much later than its estimate says.
    private static IEnumerable<PlannedPrincipal> PlanOf(LoanView loan, DateOnly today) =>
        loan.Schedule.Select(line => new PlannedPrincipal(
            line.Due.AddDays(loan.PlannedOn is { } planned ? today.DayNumber - planned.DayNumber : 0),
            line.Principal - line.PaidPrincipal));

    private IEnumerable<LoanEntry> Merged(IEnumerable<LoanEntry> rows) =>
        (_hasRows ? rows : []).Select(Sound).Where(row => !_newer.ContainsKey(row.Key)).Concat(_newer.Values);

    private LoanEntry Sound(LoanEntry row) => row.Check == CapitalCheck.Of(row) ? row : throw _lists.Discard();

    /// <returns>The offset of the last event that they include.</returns>
    private long ReadSums()
    {
        var first = new LoanFilter { Project = _project }.Query(LoanOrder.AppliedOn) with { Limit = 1 };
        var (mark, sums, exposures, slotted, some) = _lists.Read(sql => sql.AtOneMoment(() => (
            ListTables.MarkIn(sql).Mark,
            SumsOf(sql, SumKind.Capital).Concat(SumsOf(sql, SumKind.Check)).ToList(),
            Tables.Loans.Sums.Read(sql, new(SumKind.Exposure, Part: _project.Value) { IsBySlot = true }),
            Slotted.SelectMany(kind => Tables.Loans.Sums.Read(sql, new(kind, Part: _project.Value) { IsBySlot = true })
                .Select(sum => (kind, sum))).ToList(),
            Tables.Loans.Rows(sql, first))));
        if (mark is not { Offset: > 0 })
            return 0;
        if (sums is not [] || some is not [])
            Add(CapitalCheck.Holds(sums) ? sums[0] : throw _lists.Discard(), 1);
        _exposures.AddRange(exposures);
        AddSlotted(slotted, 1);
        _hasRows = true;
        return mark.Offset;
    }

    private List<RowSum> SumsOf(ListSql sql, SumKind kind) =>
        Tables.Loans.Sums.Read(sql, new(kind, Part: _project.Value));

    private void CatchUp(JournalReader journal, long written)
    {
        (var changed, Offset) = LoanReplay.ChangedAfter(journal, _lists.Tenant, written);
        foreach (var loan in EntriesAt(written))
            Add(loan, -1);
        foreach (var loan in EntriesAt(Offset))
            Add(_newer[loan.Key] = loan, 1);

        IEnumerable<LoanEntry> EntriesAt(long offset) => LoanReplay.At(journal, changed, offset)
            .Where(loan => loan.Application?.ProjectKey == _project)
            .Select(loan => LoanEntry.Of(loan, today: null)).OfType<LoanEntry>();
    }

    private void Add(LoanEntry loan, int sign)
    {
        Add(RowSum.Of(loan.CapitalShares().First(share => share.Key.Kind == SumKind.Capital)), sign);
        _exposures.AddRange(loan.Exposures().Select(one => one with { Amounts = [sign * one.Amounts[0]] }));
        AddSlotted(Slotted.SelectMany(kind => loan.FlowsOf(kind).Select(sum => (kind, sum))), sign);
    }

    private void AddSlotted(IEnumerable<(SumKind Kind, RowSum Sum)> sums, int sign)
    {
        foreach (var (kind, sum) in sums)
            (kind == SumKind.Moved ? _moved : _secured)[sum.Key.Slot] += sign * sum.Amounts[0];
    }

    private void Add(RowSum sum, int sign)
    {
        Currency = sum.Currency;
        for (var at = 0; at < _sums.Length; at++)
            _sums[at] += sign * sum.Amounts[at];
    }

    private Money Sum(int at, Currency currency) => new(checked((long)_sums[at]), currency);

    private const int PlansPerRead = 200;

    // In this order an index leads to the loans of one status.
    private const LoanOrder ByStatus = LoanOrder.AppliedOn;

    private static readonly SumKind[] Slotted = [SumKind.Moved, SumKind.Secured];
    private static readonly LoanStatus[] Open = [LoanStatus.Approved, LoanStatus.Disbursed, LoanStatus.Defaulted];
}
