using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;

namespace Growr.Node.Lists;

/// <summary>
/// The sums of a <see cref="ListTable{T}"/>. The upper and lower halves of amounts are added apart, so that no absurd
/// amount can overflow a column: PostgreSQL would refuse the write for ever, and SQLite would round.
/// </summary>
public sealed class SumTable(string name)
{
    private const int AmountsMax = 6;
    private const string Key = "tenant, scope, kind, slot, part, currency, traits";

    private static readonly string[] Figures =
        ["n", .. Enumerable.Range(0, AmountsMax).SelectMany(at => (string[])[$"high{at}", $"low{at}"])];

    private static readonly string Added = Each(figure => $"CAST(SUM({figure}) AS BIGINT)");

    private static readonly string Left = Each(figure => $"CAST({WholeLessScopes(figure)} AS BIGINT)");

    public List<RowSum> Read(ListSql sql, SumQuery query)
    {
        var (slot, part) = (query.IsBySlot ? "slot" : "0", query.IsByPart ? "part" : "''");
        var isRest = query.Scope == BranchScope.HeadOffice;
        return sql.Rows(
            $"""
            SELECT {slot}, {part}, currency, traits, {(isRest ? Left : Added)} FROM {name}
            WHERE tenant = @p1 AND scope {(isRest ? $"IN (@p2, {BranchScope.Others})" : "= @p2")}
                AND kind = @p3 AND slot BETWEEN @p4 AND @p5 AND @p6 IN ('', part)
            GROUP BY currency, traits{(query.IsBySlot ? ", slot" : "")}{(query.IsByPart ? ", part" : "")}
            {(isRest ? $"HAVING {WholeLessScopes("n")} <> 0" : "")}
            """,
            row => new RowSum(
                new(query.Kind, (int)row.Number(), row.Text(), row.Text(), row.Number()), (int)row.Number(),
                [.. Enumerable.Range(0, AmountsMax).Select(_ => ((Int128)row.Number() << 32) + row.Number())]),
            isRest ? "" : query.Scope ?? "", (long)query.Kind, query.From ?? 0, query.Until ?? int.MaxValue,
            query.Part ?? "");
    }

    /// <summary>The projects that have rows, with their currencies.</summary>
    public List<(ProjectKey Key, Currency Currency)> Projects(ListSql sql) => sql.Rows(
        $"SELECT DISTINCT part, currency FROM {name} WHERE tenant = @p1 AND scope = '' AND kind = {SumKind.All:D}",
        row => (new ProjectKey(row.Text()), Currency.Parse(row.Text())));

    internal void Make(CheckpointTables database, string marks)
    {
        var text = ListSql.TextIn(database);
        database.Make(name, $"""
            CREATE TABLE {name} (tenant {text}, scope {text}, kind BIGINT, slot BIGINT, part {text}, currency {text},
                traits BIGINT, {Each(figure => $"{figure} BIGINT NOT NULL")}, PRIMARY KEY ({Key}))
            {(database.IsFile ? "WITHOUT ROWID" : "")}
            """, $"DELETE FROM {marks}");
    }

    internal void Clear(ListSql sql) => sql.Run($"DELETE FROM {name} WHERE tenant = @p1");

    internal void Change(ListSql sql, IEnumerable<(IEnumerable<Share> Old, IEnumerable<Share> New)> rows)
    {
        var changes = new Dictionary<SumKey, long[]>();
        foreach (var (gone, come) in rows.Select(row => (row.Old.ToList(), row.New.ToList())))
        {
            // A row that gets its agent keeps all the shares that it had.
            var kept = Enumerable.Zip(gone, come).TakeWhile(both =>
                both.First.Key == both.Second.Key && both.First.Amounts.SequenceEqual(both.Second.Amounts)).Count();
            Add(changes, gone.Skip(kept), -1);
            Add(changes, come.Skip(kept), 1);
        }
        sql.RunEach(
            $"""
            INSERT INTO {name} VALUES ({ListSql.Parameters(6 + Figures.Length)})
            ON CONFLICT ({Key}) DO UPDATE SET {Each(figure => $"{figure} = {name}.{figure} + excluded.{figure}")}
            """,
            from change in changes
            where change.Value.AsSpan().ContainsAnyExcept(0)
            select (object[])[.. ValuesOf(change.Key), .. change.Value]);
        sql.RunEach(
            $"DELETE FROM {name} WHERE ({Key}) = ({ListSql.Parameters(6)}) AND n = 0",
            changes.Where(change => change.Value[0] < 0).Select(change => ValuesOf(change.Key)));
    }

    private static void Add(Dictionary<SumKey, long[]> changes, IEnumerable<Share> shares, int sign)
    {
        foreach (var (key, amounts) in shares)
        {
            if (!changes.TryGetValue(key, out var figures))
                changes[key] = figures = new long[Figures.Length];
            figures[0] += sign;
            for (var at = 0; at < amounts.Length; at++)
            {
                figures[2 * at + 1] += sign * (amounts[at] >> 32);
                figures[2 * at + 2] += sign * (amounts[at] & uint.MaxValue);
            }
        }
    }

    private static object[] ValuesOf(SumKey key) =>
        [key.Scope, (long)key.Kind, (long)key.Slot, key.Part, key.Currency, key.Traits];

    private static string WholeLessScopes(string figure) => $"SUM(CASE scope WHEN '' THEN {figure} ELSE -{figure} END)";

    private static string Each(Func<string, string> text) => string.Join(", ", Figures.Select(text));
}
