using System.Data.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Node.Custody;
using Growr.Node.Hosting;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Core;

/// <summary>
/// One organization's data while its copy is written, or arrives. Features change it here, where they see nobody else's
/// rows and no node runs. The host is the node that it leaves, or the one at which it arrives.
/// </summary>
internal sealed class MovingData(NodeFeatures features, KeyStore secret, PersonKeyFiles custody, DbConnection journal)
{
    private const int EventsPerRead = 500;

    private readonly List<string> _clashes = [];

    public required Organization Organization { get; set; }

    /// <summary>A scratch SQLite with the tables of this release, and only the rows that travel.</summary>
    public required DbConnection Tables { get; init; }

    /// <summary>
    /// The host's tables, which are only read. Those of an old host can be of an earlier release. Those of a new one
    /// still have the rows of the same organization, if the copy replaces it.
    /// </summary>
    public required DbConnection Host { get; init; }

    public TenantId Tenant => Organization.Id;

    public NodeFeatures Features => features;

    /// <summary>The host's secret, with the organization's seeds.</summary>
    public KeyStore Secret => secret;

    /// <summary>The host's data keys, with the keys of the organization and its people.</summary>
    public PersonKeyFiles Custody => custody;

    public AccountKeys Keys => field ??= new(secret, custody.Ring, new KeyOwners(
        tenant => tenant == Tenant ? Organization : null, tenant => CarriedAnswers.Read(Tables, tenant), () => true));

    public IReadOnlyList<string> Clashes => _clashes;

    /// <summary>Gives a reason why the organization cannot arrive. All are listed, and nothing is loaded.</summary>
    public void Clash(string sentence) => _clashes.Add(sentence);

    /// <summary>Changes <see cref="Tables"/> through their rows.</summary>
    public void Change(Action<AccountsDb> change)
    {
        using var db = new AccountsDb(AccountsDb.Sqlite(features, Tables.ConnectionString));
        db.Database.SetDbConnection(Tables);
        db.Database.AutoTransactionBehavior = AutoTransactionBehavior.Never;
        change(db);
        db.SaveChanges();
    }

    /// <summary>Streams its events of some kinds of entity, or of all, oldest first.</summary>
    public IEnumerable<StoredEvent> Events(params string[] kinds)
    {
        if (!journal.Has("journal")) yield break;
        var ofKinds =
            string.Join(" OR ", kinds.DefaultIfEmpty("%").Select(kind => $"persistence_id LIKE '%/{kind}/%'"));
        var next = $"{JournalQueries.OwnerOf(journal is SqliteConnection)} = @p1 AND ordering > @p2 AND ({ofKinds}) "
            + $"ORDER BY ordering LIMIT {EventsPerRead}";
        for (var after = 0L; ;)
        {
            var events = JournalReader.ReadWhere(journal, features.Messages, next, [Tenant.Value, after]);
            foreach (var stored in events) yield return stored;
            if (events.Count < EventsPerRead) yield break;
            after = events[^1].Offset;
        }
    }
}
