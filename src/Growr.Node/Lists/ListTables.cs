using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Node.Hosting;

namespace Growr.Node.Lists;

/// <summary>
/// Writes the loans, payments and declined applications of one organization into <see cref="Tables"/>, from which
/// lists and sums are read. Its books call it. All of it can be thrown away, and is then made again from the journal.
/// </summary>
public sealed class ListTables(CheckpointTables database, TenantId tenant, OwnerKey owners) : IJournalTables
{
    private const int StatesMax = 1_000;

    // Most entities change several times in a row, so a state becomes a row only later.
    private readonly Dictionary<EntityId, object> _states = [];
    private readonly Dictionary<EntityId, OwnedRow?> _taken = [];
    private readonly Dictionary<EntityId, StoredView> _views = [];
    private readonly List<ActorId> _erased = [];
    private JournalMark _mark = JournalMark.Start;
    private DateOnly? _today;
    private bool _hasFailed;

    public JournalMark Open()
    {
        Drop();
        Tables.Make(database);
        (var mark, _today) = ListSql.Read(database, tenant, MarkIn);
        if (mark is null)
            Clear();
        return _mark = mark ?? JournalMark.Start;
    }

    public void Clear()
    {
        Drop();
        ListSql.Change(database, tenant, sql =>
        {
            Tables.Loans.Clear(sql);
            StoredViews.Clear(sql);
            Tables.Payments.Clear(sql);
            Tables.Declined.Clear(sql);
            Mark(sql, JournalMark.Start, null);
        });
        (_mark, _today) = (JournalMark.Start, null);
    }

    public void Take(JournalEntry entry)
    {
        if (entry is { Event: LoanEvents.ApplicationDeclined declined, State: Loan { Application: { } asked } })
            _taken[entry.EntityId] =
                new DeclinedEntry(declined.LoanKey, asked.ProjectKey, asked.SubjectDid, asked.Amount, declined.Meta.At);
        else if (entry.State is Loan { Status: not null } or Payment)
            _states[entry.EntityId] = entry.State;
        else if (entry.State is BusinessDay day)
            _today = day.On;
        // An older release that erases a record leaves no other sign of it.
        else if (entry.Event is CreditRecordEvents.RecordErased)
            _erased.Add(new(entry.EntityId.Key));
        if (_states.Count == StatesMax)
            MakeRows();
    }

    public bool TryStore(JournalMark? mark)
    {
        // Somebody may have dropped a table.
        if (_hasFailed)
            Tables.Make(database);
        _hasFailed = true;
        var isOwn = mark is null ? ListSql.Read(database, tenant, IsOwn) : Store(mark);
        _hasFailed = false;
        return isOwn;
    }

    internal static (LoanEntry?, LoanEntry) Replacing(LoanEntry? old, LoanEntry loan) =>
        (old, old is null ? loan : loan with { Owner = old.Owner, IsLinked = old.IsLinked });

    /// <summary>How far the tables are written, and the business date there; no mark for another form.</summary>
    internal static (JournalMark? Mark, DateOnly? Today) MarkIn(ListSql sql) => sql.Rows(
        $"SELECT journal_offset, hash, today FROM {Tables.Marks} WHERE tenant = @p1 AND form = {Tables.Form}",
        row => (new JournalMark(row.Number(), row.Text()), row.Day())).SingleOrDefault();

    // False if another process writes them now, or a crash of the database has lost the last commits.
    private bool IsOwn(ListSql sql) => MarkIn(sql).Mark == _mark;

    private bool Store(JournalMark mark)
    {
        MakeRows();
        var isStored = false;
        ListSql.Change(database, tenant, sql =>
        {
            if (!IsOwn(sql))
                return;
            WriteRows(sql);
            Mark(sql, mark, _today);
            isStored = true;
        });
        if (!isStored)
            return false;
        _mark = mark;
        Drop();
        return true;
    }

    private void WriteRows(ListSql sql)
    {
        var loans = _taken.Values.OfType<LoanEntry>().ToList();
        var payments = _taken.Values.OfType<PaymentEntry>().ToList();
        var known = Tables.LoansOf(sql, loans.Select(one => one.Key).Concat(payments.Select(one => one.LoanKey)));
        var moved = loans.Where(loan => loan.Branch != (known.GetValueOrDefault(loan.Key)?.Branch ?? 0))
            .ToDictionary(loan => loan.Key.Value, loan => loan.Branch);
        if (moved.Count > 0)
            Tables.Payments.Change(sql, Tables.Payments.Rows(sql, new RowQuery().Among("loan", moved.Keys)),
                row => row with { Branch = moved[row.LoanKey.Value] });
        var paid = Tables.Payments.Find(sql, payments.Select(payment => payment.Id));
        Tables.Loans.Write(sql, loans.Select(loan => Replacing(known.GetValueOrDefault(loan.Key), loan)));
        Tables.Payments.Write(sql,
            from payment in payments
            let loan = known.GetValueOrDefault(payment.LoanKey)
            select (paid.GetValueOrDefault(payment.Id), payment with
            {
                Owner = loan?.Owner ?? RowOwner.Nobody,
                Branch = moved.GetValueOrDefault(payment.LoanKey.Value, loan?.Branch ?? 0),
            }));
        Tables.Declined.Write(sql, _taken.Values.OfType<DeclinedEntry>().Select(one => ((DeclinedEntry?)null, one)));
        StoredViews.Write(sql, _views.Values);
        owners.Forget(sql, _erased);
    }

    private void Drop()
    {
        _states.Clear();
        _taken.Clear();
        _views.Clear();
        _erased.Clear();
    }

    private void MakeRows()
    {
        foreach (var (id, state) in _states)
            if (state is Loan loan)
                (_taken[id], _views[id]) = StoredViews.WithRow(loan, _today);
            else
                _taken[id] = PaymentEntry.Of((Payment)state);
        _states.Clear();
    }

    private static void Mark(ListSql sql, JournalMark mark, DateOnly? today) => sql.Run(
        $"""
        INSERT INTO {Tables.Marks} VALUES (@p1, @p2, @p3, @p4, @p5)
        ON CONFLICT (tenant) DO UPDATE SET form = @p2, journal_offset = @p3, hash = @p4, today = @p5
        """, Tables.Form, mark.Offset, mark.Hash, Place.Of(today));
}

internal sealed class ListsFeature : IFeature
{
    public void AddTo(NodeBuilder node) =>
        node.Made<Func<TenantId, IJournalTables>>(on =>
            tenant => new ListTables(on.Checkpoints, tenant, OwnerKey.Of(on, tenant)));
}
