using System.Data.Common;
using Akka.Actor;
using Akka.Serialization;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Host.Run;
using Growr.Node.Running;

namespace Growr.Host.Books;

/// <summary>The events of a node that is not running.</summary>
internal sealed class StoredJournal : IAsyncDisposable
{
    private const int EventsPerRead = 500;

    private readonly ActorSystem _system;
    private readonly Database _journal;
    private readonly JournalReader _reader;

    /// <exception cref="UserError">The events of this node are somewhere else.</exception>
    public StoredJournal(BookOwner owner, KeyStore keys, string? database)
    {
        NodeFolder.RequireWhole(owner.Folder);
        NodeFolder.RequireOneJournal(owner.Folder, database);
        _journal = database is null
            ? SqliteDatabase.Create(Path.Combine(owner.Folder, NodeFolder.JournalName))
            : (owner with { Database = database }).Read(connection =>
            {
                var key = keys.Writer("identity").KeyPair.PublicKey.ToHex();
                DatabaseClaim.RequireKey(connection, key, isMember: owner.Database is not null);
                return new PostgresDatabase(database);
            });
        var types = Composition.Features.Messages;
        _system = ActorSystem.Create("growr-journal", BootstrapSetup.Create()
            .WithConfig("akka { loglevel = ERROR, stdout-loglevel = OFF, loggers = [] }")
            .And(SerializationSetup.Create(system =>
                [SerializerDetails.Create("wire", new WireSerializer(system, types), [typeof(IWire)])])));
        _reader = new JournalReader(_system, _journal);
    }

    /// <summary>All events of an organization, as its books take them.</summary>
    public IEnumerable<JournalEntry> EntriesOf(TenantId tenant)
    {
        // A witness is asked because events are missing.
        var fold = AllBooks.Fold().PassingHoles(_ => true);
        for (var events = Read(tenant, 0); events.Count > 0; events = Read(tenant, events[^1].Offset))
            foreach (var stored in events)
                if (fold.Next(stored.Entity, stored.Seq, stored.Event, stored.Offset) is { } entry) yield return entry;
    }

    public async ValueTask DisposeAsync()
    {
        await _system.Terminate();
        _system.Dispose();
        _journal.Close();
    }

    private IReadOnlyList<StoredEvent> Read(TenantId tenant, long after)
    {
        try { return _reader.Read(tenant, after, EventsPerRead); }
        catch (DbException fault) { throw new UserError($"The events cannot be read: {fault.Message}"); }
    }
}
