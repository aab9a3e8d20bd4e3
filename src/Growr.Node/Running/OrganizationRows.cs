using System.Data.Common;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Node.Upgrades;

namespace Growr.Node.Running;

/// <summary>
/// The organizations of a cluster, a row each. Every change has a version of its own, so one number shows whether
/// another member has changed something.
/// </summary>
internal sealed class OrganizationRows : OrganizationList
{
    private readonly Database _database;
    private readonly Lock _turn = new();
    private volatile Known _known = new([], 0);

    /// <exception cref="UserError">An organization cannot be read.</exception>
    public OrganizationRows(Database database)
    {
        _database = database;
        Refresh();
    }

    /// <summary>Makes the table, and fills it.</summary>
    public static void MakeTable(DbConnection connection, IReadOnlyList<Organization> organizations)
    {
        connection.Run(
            """
            CREATE TABLE growr_organization (
                id text PRIMARY KEY, place bigint NOT NULL, version bigint NOT NULL UNIQUE, content text NOT NULL)
            """
        );
        for (var i = 0; i < organizations.Count; i++)
            Write(connection, organizations[i], i + 1);
    }

    /// <summary>Called after this member may have changed an organization.</summary>
    public Action? Stored { get; set; }

    /// <summary>Called before an organization that was not known here can be found.</summary>
    public Action? BeforeNew { get; set; }

    public override IReadOnlyList<Organization> Read() => _known.List;

    /// <summary>Learns what other members have changed.</summary>
    /// <exception cref="UserError">An organization cannot be read.</exception>
    public void Refresh()
    {
        lock (_turn)
            _known = _database.Use(connection => Newest(connection, _known));
    }

    /// <summary>Adds one at the end of the caller's transaction, so that it appears together with its data.</summary>
    /// <exception cref="UserError">The id or the name is taken.</exception>
    public void AddIn(DbConnection connection, Organization organization)
    {
        connection.Lock(Locks.Organizations);
        var known = Newest(connection, _known);
        Write(connection, RequireNew(known.List, organization), known.Version + 1);
    }

    /// <summary>Changes one at the end of the caller's transaction.</summary>
    /// <exception cref="RefusedError">The rules refuse it.</exception>
    public void ChangeIn(DbConnection connection, TenantId id, OrganizationChange change, DateTimeOffset now)
    {
        connection.Lock(Locks.Organizations);
        var known = Newest(connection, _known);
        Write(connection, Changed(known.List, id, change, now).OrThrow(), known.Version + 1);
    }

    protected override void Store(Func<IReadOnlyList<Organization>, Organization?> rule)
    {
        lock (_turn)
            _known = _database.Change(
                Locks.Organizations,
                connection =>
                {
                    // Also when nothing is stored: a command that is sent again must see what the first one did.
                    var known = _known = Newest(connection, _known);
                    if (rule(known.List) is not { } next)
                        return known;
                    Write(connection, next, known.Version + 1);
                    return new Known(With(known.List, next), known.Version + 1);
                }
            );
        Stored?.Invoke();
    }

    /// <summary>Its row stays without content, so that other members see the change.</summary>
    internal override void Remove(TenantId id, Func<Organization, bool> rule)
    {
        lock (_turn)
            _database.Change(
                Locks.Organizations,
                connection =>
                {
                    _known = Newest(connection, _known);
                    if (Find(id) is { } found && rule(found))
                        connection.Run(
                            "UPDATE growr_organization SET version = @p2, content = '' WHERE id = @p1",
                            id.Value,
                            _known.Version + 1
                        );
                    return true;
                }
            );
        Stored?.Invoke();
        Refresh();
    }

    private Known Newest(DbConnection connection, Known known)
    {
        var changed = connection.Rows(
            "SELECT id, version, content FROM growr_organization WHERE version > @p1 ORDER BY place",
            row => (Id: row.GetString(0), Version: row.GetInt64(1), Content: row.GetString(2)),
            known.Version
        );
        if (changed.Exists(row => row.Content is not "" && Find(new TenantId(row.Id)) is null))
            BeforeNew?.Invoke();
        foreach (var gone in changed.Where(one => one.Content is ""))
            Removed(new TenantId(gone.Id));
        return changed.Count == 0
            ? known
            : new Known(
                changed.Aggregate(known.List, (list, one) => one.Content is ""
                    ? [.. list.Where(other => other.Id.Value != one.Id)]
                    : With(list, Parse(one.Id, one.Content))),
                changed.Max(one => one.Version)
            );
    }

    private static void Write(DbConnection connection, Organization organization, long version) =>
        connection.Run(
            """
            INSERT INTO growr_organization (id, place, version, content) VALUES (@p1, @p2, @p2, @p3)
            ON CONFLICT (id) DO UPDATE SET version = excluded.version, content = excluded.content
            """,
            organization.Id.Value,
            version,
            JsonSerializer.Serialize(organization, Options)
        );

    private static Organization Parse(string id, string content)
    {
        try
        {
            return BasicPolicy.ReadOrganization(JsonSerializer.Deserialize<JsonObject>(content, Options), Options);
        }
        catch (JsonException wrong)
        {
            throw Unreadable(id, wrong);
        }
    }

    private static UserError Unreadable(string id, JsonException wrong) =>
        new(
            $"The organization {id} in the database cannot be read ({wrong.Path}). If "
                + "a newer growr has changed it, use that release for all members."
        );

    private static readonly JsonSerializerOptions Options = WireTypes.JsonOptions();

    private sealed record Known(IReadOnlyList<Organization> List, long Version);
}
