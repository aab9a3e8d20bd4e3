using System.Buffers.Binary;
using System.Net;
using System.Text;
using Akka.Actor;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Swarm;
using Growr.Hypercore.Log;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>
/// One member of a cluster as far as its books go: a folder of its own, and the key and database of all.
/// </summary>
internal sealed class BookMember : IDisposable
{
    /// <summary>A book of an organization "kisumu" that everybody may read.</summary>
    public static readonly string Book = BookCores.NameOf(new TenantId("kisumu"), AllBooks.Kinds[^1]);

    private readonly Database _database;
    private readonly HomeFence _homes;
    private readonly string _folder;
    private ActorSystem? _system;

    /// <param name="name">Its name.</param>
    /// <param name="database">Connection string of the cluster's PostgreSQL.</param>
    /// <param name="folder">The folder of all members; each has one in it, which it finds again.</param>
    public BookMember(string name, string database, string folder)
    {
        _folder = Path.Combine(folder, name);
        _database = new PostgresDatabase(database);
        _homes = new HomeFence(name, () => true);
        using (var connection = _database.OpenForWriting())
        {
            HomeFence.MakeTable(connection);
            BookCommits.MakeTable(connection);
        }
        Keys = KeyStore.Open(folder, mayCreate: true);
        Disk = new FaultyDisk(RocksCoreStorage.Open(Path.Combine(_folder, "cores")));
        Cores = BookCores.OfMember(Disk, Keys, new BookCommits(_database, _homes), Path.Combine(_folder, "heard"));
    }

    public KeyStore Keys { get; }

    public FaultyDisk Disk { get; }

    public MemberCoreStorage Cores { get; }

    /// <summary>Makes it the home of all books of an organization.</summary>
    public void TakeHome(string book)
    {
        using var connection = _database.OpenForWriting();
        _homes.Take(connection, [EntityExtractor.ShardOf(BookCores.TenantOf(book)!.Value)]);
    }

    /// <summary>Takes <see cref="FeedCommands"/>; to be started first.</summary>
    public IActorRef Feeds { get; private set; } = ActorRefs.Nobody;

    /// <summary>Takes <see cref="BookFollowerActor.ThereIsNews"/>.</summary>
    public IActorRef Follower { get; private set; } = ActorRefs.Nobody;

    /// <summary>Starts what a node has around its books, and listens for peers.</summary>
    public async Task<IPEndPoint> StartFeedsAsync()
    {
        _system = ActorSystem.Create("growr", FeedDispatcher.Hocon + "\nakka { stdout-loglevel = OFF, loggers = [] }");
        var shared = new SharedCores();
        var quarantine = new FeedQuarantine(Path.Combine(_folder, "quarantine"));
        Feeds = _system.ActorOf(FeedCatalogActor.Props(Cores, Keys, shared, quarantine));
        Follower = _system.ActorOf(BookFollowerActor.Props(Cores, Feeds));
        var swarm = _system.ActorOf(
            SwarmActor.Props(
                new SwarmSettings
                {
                    Identity = Keys.Writer("identity").KeyPair,
                    Published = shared,
                    ListenOn = new IPEndPoint(IPAddress.Loopback, 0),
                },
                Feeds
            )
        );
        return (await swarm.Ask<SwarmReplies.Listening>(new SwarmCommands.GetEndpoint(), Patience)).Endpoint;
    }

    /// <summary>Asks the feeds for a book as a node does.</summary>
    public async Task<ICoreReader> OpenInFeedsAsync(string book) =>
        (await Feeds.Ask<FeedReplies.Opened>(new FeedCommands.OpenOwn(book, IsShared: true), Patience)).Core;

    /// <summary>Has the feed of an open book append a block.</summary>
    public Task<object> AppendInFeedsAsync(ICoreReader core, string block) =>
        Feeds.Ask<object>(
            new FeedCommands.Append(
                core.Key,
                [Encoding.UTF8.GetBytes(block)],
                new Dictionary<string, ReadOnlyMemory<byte>>(),
                core.Head
            ),
            Patience
        );

    public ICoreStore Open(string book) => Cores.Open(Keys.Writer(book).CoreKey);

    /// <summary>Appends blocks to an open book as its feed does, with the journal's offset beside them.</summary>
    public CommitOutcome Append(ICoreStore core, params string[] blocks) => core.Commit(Plan(core, blocks));

    /// <summary>An append that is signed, and not stored yet.</summary>
    public CoreCommit Plan(ICoreReader core, params string[] blocks)
    {
        var writer = Keys.Writer(core.Key);
        var offset = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(offset, (long)core.Head.LengthBlocks + blocks.Length);
        var data = new Dictionary<string, ReadOnlyMemory<byte>> { ["journal-offset"] = offset };
        var bytes = blocks.Select(block => (ReadOnlyMemory<byte>)Encoding.UTF8.GetBytes(block)).ToList();
        return Feed.PlanAppend(core, writer.Manifest, writer.KeyPair, bytes, data);
    }

    public void Dispose()
    {
        _system?.Terminate().Wait(Patience);
        Cores.Dispose();
        Keys.Dispose();
    }

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);
}

internal static class BookReading
{
    public static FeedWriter Writer(this KeyStore keys, Growr.Hypercore.Crypto.CoreKey core) =>
        keys.TryGetWriter(core, out var writer) ? writer : throw new ArgumentException($"{core} is not ours.");

    /// <summary>All blocks as text.</summary>
    public static string[] Texts(this ICoreReader core) =>
        [
            .. Enumerable
                .Range(0, (int)core.Head.LengthBlocks)
                .Select(i => core.TryGetBlock((ulong)i, out var block) ? Encoding.UTF8.GetString(block.Span) : "-"),
        ];

    /// <summary>The journal's offset that a book has reached.</summary>
    public static long Offset(this ICoreReader core) => BookWriter.OffsetOf(core);
}
