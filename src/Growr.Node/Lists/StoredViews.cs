using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Lending;

namespace Growr.Node.Lists;

/// <summary>A loan as it showed itself when its row was written.</summary>
/// <param name="Id">Of the row.</param>
/// <param name="EndsOn">The first day on which the loan can show itself otherwise without an event.</param>
/// <param name="Bytes">As <see cref="LoanViewBytes"/> makes them.</param>
internal sealed record StoredView(string Id, DateOnly? EndsOn, byte[] Bytes);

/// <summary>Keeps whole loans beside their rows, so that a page of a list replays none.</summary>
internal static class StoredViews
{
    private const string Table = "checkpoint_views";
    private static readonly ListIndex ById = new("id");

    /// <summary>Not for a loan that is only an application.</summary>
    public static (LoanEntry Row, StoredView View) WithRow(Loan state, DateOnly? today)
    {
        var view = LoanEntry.ViewOf(state, today)!;
        var row = LoanEntry.Of(state, view, today);
        return (row, new(row.Id, EndOf(state, today ?? DateOnly.MinValue), LoanViewBytes.Of(view)));
    }

    /// <summary>Leaves out those that are outdated, damaged or of another form.</summary>
    public static Dictionary<LoanKey, LoanView> Read(ListSql sql, IEnumerable<string> ids, DateOnly? today)
    {
        var (text, values) =
            new RowQuery().Among("id", ids).Where("ends_on", ">", today).In(Table, [ById], sql.IsFile);
        return sql.Rows($"SELECT bytes FROM {text}", row => LoanViewBytes.Read(row.Bytes()), values)
            .OfType<LoanView>().ToDictionary(view => view.Key);
    }

    public static void Write(ListSql sql, IEnumerable<StoredView> views) => sql.RunEach(
        $"""
        INSERT INTO {Table} VALUES (@p1, @p2, @p3, @p4)
        ON CONFLICT (tenant, id) DO UPDATE SET ends_on = excluded.ends_on, bytes = excluded.bytes
        """, views.Select(view => (object[])[view.Id, Place.Of(view.EndsOn), view.Bytes]));

    public static void Clear(ListSql sql) => sql.Run($"DELETE FROM {Table} WHERE tenant = @p1");

    /// <summary>Lists from before there was this table have other columns, and show their owners.</summary>
    public static void Make(CheckpointTables database)
    {
        var text = ListSql.TextIn(database);
        database.Make(Table,
            $"CREATE TABLE {Table} (tenant {text}, id {text}, ends_on {text}, bytes BYTEA NOT NULL)",
            $"CREATE UNIQUE INDEX {ById.NameIn(Table)} ON {Table} (tenant, id)", $"DELETE FROM {Tables.Marks}",
            "DROP TABLE IF EXISTS checkpoint_loans", "DROP TABLE IF EXISTS checkpoint_payments",
            "DROP TABLE IF EXISTS checkpoint_declined", "DROP TABLE IF EXISTS checkpoint_loan_views");
    }

    private static DateOnly? EndOf(Loan state, DateOnly today)
    {
        var debt = LoanEntry.OldestDebtOf(state.Account);
        if (debt <= today || state.Offer is not null)
            return today.AddDays(1);
        var next = LoanEntry.ChangesAfter(state, today).Append(debt).Min();
        // A part of the deposit falls due with each instalment, also with one that was paid ahead.
        return state.Account is { Contract.RiskDeposit.IsPositive: true } account
            ? account.Instalments.Select(one => (DateOnly?)one.DueOn).Append(account.EndsOn).Append(next)
                .Where(day => day > today).Min()
            : next;
    }
}
