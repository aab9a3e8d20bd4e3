using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Growr.Features.Core.Store;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Core;

/// <summary>
/// Frees the copy of an older organization from the node's keys; <see cref="OrganizationKeys"/> explains why. Each
/// feature asks the questions that it will ask again at the next host, and their answers go into the copy.
/// </summary>
internal sealed partial class Carrying : ICarriedAnswers
{
    private readonly KeySet _own;
    private readonly List<MarkedTextStep> _markedTextSteps;
    private readonly List<(string Table, string Column)> _hashColumns = [];

    private Carrying(MovingData data)
    {
        var shared = new KeySet(data.Secret, owner: null);
        _own = new(data.Secret, data.Tenant);
        _markedTextSteps = [.. data.Features.All<MarkedTextStep>()];
        Data = data;
        Keys = new(shared, this);
        Before = new(shared);
        After = new(_own);
    }

    public MovingData Data { get; }

    public TenantId Tenant => Data.Tenant;

    /// <summary>The copy carries what these keys open, and what their Carried methods answer.</summary>
    public OrganizationKeys Keys { get; }

    /// <summary>The keys that the organization has here. Nothing is carried for them.</summary>
    public OrganizationKeys Before { get; }

    /// <summary>The keys that it will have at the next host.</summary>
    public OrganizationKeys After { get; }

    /// <summary>Runs after all other steps of leaving, so that nothing is carried that they remove.</summary>
    public static void Run(MovingData data)
    {
        if (data.Organization.HasOwnKeys) return;
        var carrying = new Carrying(data);
        data.Tables.KeepStatements();
        data.Tables.Run("CREATE TEMP TABLE rehashed (was TEXT PRIMARY KEY, becomes TEXT) WITHOUT ROWID");
        foreach (var step in data.Features.All<CarryingStep>()) step.Run(carrying);
        foreach (var text in data.EventTexts().Concat(carrying.MarkedCells())) carrying.MarkedTextsIn(text);
        foreach (var (table, column) in carrying._hashColumns)
            data.Tables.Run($"""UPDATE {table} SET "{column}" = becomes FROM rehashed WHERE was = "{column}" """);
        data.Organization = data.Organization with { HasOwnKeys = true };
    }

    /// <summary>Streams the copy's rows of a table.</summary>
    public IEnumerable<TRow> Rows<TRow>(Func<IQueryable<TRow>, IQueryable<TRow>>? query = null) where TRow : class
    {
        using var db = new AccountsDb(AccountsDb.Sqlite(Data.Features, Data.Tables.ConnectionString));
        db.Database.SetDbConnection(Data.Tables);
        var rows = db.Set<TRow>().AsNoTracking();
        foreach (var row in query?.Invoke(rows) ?? rows) yield return row;
    }

    /// <summary>Carries the text of a box, and the marked boxes within it.</summary>
    /// <returns>Null for what does not open here either, such as typed words that look like a box.</returns>
    public string? Text(string place, string field, string? box)
    {
        if (box is null or "") return null;
        string text;
        try { text = Keys.OpenAlike(place, field, box); }
        catch (Exception fault) when (fault is CryptographicException or FormatException) { return null; }
        MarkedTextsIn(text);
        return text;
    }

    /// <summary>Carries the answer to a question that is only a guess, if it gives an ID that is in use.</summary>
    public void IdIfUsed(string used, Func<OrganizationKeys, string> derive)
    {
        if (derive(Before) == used) derive(Keys);
    }

    /// <summary>Carries what <see cref="Call.NewKey"/> has made for commands that a client may still repeat.</summary>
    public void NewKeys<TFirstEvent>(string kind) where TFirstEvent : IDomainEvent
    {
        var newest = Data.Tables.Rows("""SELECT COALESCE(MAX("At"), 0) FROM audit""", row => row.GetInt64(0))[0];
        var since = DateTimeOffset.FromUnixTimeMilliseconds(newest) - CommandMemory.Kept;
        foreach (var (entity, first) in Data.Events<TFirstEvent>().Where(stored => stored.Event.Meta.At >= since))
            IdIfUsed(entity.Key, keys => keys.CarriedId(kind, first.Meta.By, first.Meta.CommandId));
    }

    /// <summary>Hashes a column again once all steps have run. A hash of none of these values stays as it is.</summary>
    public void Rehash<T>(string table, string column, IEnumerable<T> values, Func<OrganizationKeys, T, string> hash)
    {
        _hashColumns.Add((table, column));
        foreach (var value in values)
            Data.Tables.Run(
                "INSERT OR IGNORE INTO rehashed VALUES (@p1, @p2)", hash(Before, value), hash(After, value));
    }

    string ICarriedAnswers.Answer(string question, Func<string> derive)
    {
        var answer = derive();
        var row = CarriedAnswers.RowOf(_own, Tenant, question, answer);
        Data.Tables.Run("""INSERT OR IGNORE INTO carried ("TenantId", "Id", "Answer") VALUES (@p1, @p2, @p3)""",
            row.TenantId, row.Id, row.Answer);
        return answer;
    }

    private IEnumerable<string> MarkedCells() =>
        from table in Data.Features.TravellingTables()
        from column in Data.Tables.Rows(
            "SELECT name FROM pragma_table_info(@p1) WHERE type = 'TEXT'", row => row.GetString(0), table.Name)
        from text in Data.Tables.Rows(
            $"""SELECT "{column}" FROM "{table.Name}" WHERE "{column}" LIKE '%sealed:%'""", row => row.GetString(0))
        select text;

    private void MarkedTextsIn(string text)
    {
        foreach (Match found in MarkedBox().Matches(text))
            foreach (var step in _markedTextSteps)
                step(this, found.Groups[1].Value, found.Groups[2].Value);
    }

    [GeneratedRegex("""sealed:([^:\s"]+):([A-Za-z0-9_-]{38,})""")]
    private static partial Regex MarkedBox();
}

internal sealed record CarryingStep(Action<Carrying> Run);

internal delegate void MarkedTextStep(Carrying carrying, string label, string box);

internal static class CarryingDeclarations
{
    extension(NodeBuilder node)
    {
        /// <summary>Carries, or hashes again, what a feature has made with an older organization's keys.</summary>
        public NodeBuilder Carried(Action<Carrying> step) => node.Add(new CarryingStep(step));

        /// <summary>The same for each text <c>sealed:LABEL:BOX</c> in any event, row or carried text.</summary>
        public NodeBuilder CarriedAnywhere(MarkedTextStep step) => node.Add(step);
    }
}
