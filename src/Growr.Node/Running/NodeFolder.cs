using System.Globalization;
using System.Text;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Feeds;
using Growr.Actors.Identity.Custody;
using Growr.Hypercore.Log;
using Growr.Node.Clustering;
using Growr.Node.Custody;
using Growr.Node.Databases;
using Growr.Node.Documents;
using Growr.Node.Upgrades;

namespace Growr.Node.Running;

/// <summary>
/// Everything a node keeps on disk: <c>cores/</c> (books), <c>journal.db</c> (events), <c>primary.key</c> (the secret all book keys
/// derive from), <c>custody/</c> (keys of persons, wrapped), <c>documents/</c> (what was signed), <c>organizations.json</c>; with PostgreSQL the events are there. Opening it locks it against a second process.
/// </summary>
public sealed class NodeFolder : IDisposable
{
    public const string CoresName = "cores";
    public const string HeardName = "cores.heard";
    public const string QuarantineName = "quarantine";
    internal const string JournalName = "journal.db";
    internal const string CustodyName = "custody";
    internal const string DocumentsName = "documents";

    /// <summary>There when the events are in a database.</summary>
    internal const string DatabaseMark = "journal.postgresql";

    /// <summary>There when the organizations are in the database of a cluster.</summary>
    internal const string ClusterMark = "organizations.postgresql";

    /// <summary>There while the folder is being restored.</summary>
    internal const string RestoreMark = "restore.unfinished";

    /// <summary>The offset up to which events were restored; there until public books go on.</summary>
    internal const string RestoredName = "restored.events";

    /// <summary>The newest offset at a start after which no witness has answered yet.</summary>
    internal const string StartedName = "started.events";

    /// <summary>What a rebuild writes before it takes the place of the cores.</summary>
    public const string RebuiltName = "cores.rebuilt";

    private readonly DatabaseClaim? _claim;
    private readonly List<DatabaseWatch> _databases = [];

    /// <param name="path">The folder.</param>
    /// <param name="database">Connection string of the PostgreSQL that has the events; null for a file in the folder.</param>
    /// <param name="member">What the process is in a cluster; null for a node of one process.</param>
    /// <param name="keysDatabase">Connection string of the PostgreSQL with the keys of a cluster; null where they are in the same.</param>
    /// <param name="keyFile">The secret, for a command that opens the folder of a stopped member.</param>
    /// <param name="mayUpgrade">False to refuse the data of an earlier release, instead of stamping it.</param>
    /// <param name="needsAccounts">True for a node that is to run, which must not have lost them.</param>
    /// <exception cref="UserError">The folder or the database cannot be made or used.</exception>
    /// <exception cref="IOException">Another process uses the folder, or a file in it cannot be read or written.</exception>
    public NodeFolder(
        string path, string? database = null, MemberSettings? member = null, string? keysDatabase = null,
        string? keyFile = null, bool mayUpgrade = true, bool needsAccounts = false)
    {
        Path = System.IO.Path.GetFullPath(path);
        try
        {
            PrivateFolder.Create(Path);
            PrivateFolder.Protect(Path);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new UserError($"{Path} cannot be used as data folder: {fault.Message} Choose a folder that you can "
                + "write to with --data.");
        }
        RequireWhole(Path);
        if (!Directory.Exists(File(CoresName)) && Directory.Exists(File(RebuiltName)))
            throw new UserError($"A rebuild was interrupted. To finish it, rename {File(RebuiltName)} to {CoresName}.");
        RequireOneJournal(Path, database);
        Quarantine = new FeedQuarantine(File(QuarantineName));
        var disk = member is null ? null : new MemberDisk(Path, Quarantine);
        CoresOnDisk = disk?.Cores ?? RocksCoreStorage.Open(File(CoresName));
        Cores = CoresOnDisk;
        if (disk is null) MemberDisk.Unmark(Path);
        Pause = StoredPause(RestoredName);
        try
        {
            Keys = (member?.KeyFile ?? keyFile) is { } named
                ? KeyStore.OpenFile(named)
                : KeyStore.Open(Path, mayCreate: Cores.Keys.Count == 0);
            ServerMark.Recall(Path, database, keysDatabase);
            Release = new DataRelease(CoresOnDisk, database, member?.Release);
            if (Release.IsOutdated && !mayUpgrade)
                throw new UserError($"{Path} has the data of an earlier release. Start it with this release first.");
            if (Release.IsOutdated) UpgradeCheck.Require(Path, Keys, hasDatabase: database is not null);
            if (needsAccounts) LostAccounts.RequireNone(Path, database);
            Journal = database is null ? SqliteDatabase.Create(File(JournalName)) : new PostgresDatabase(database);
            Checkpoints = new CheckpointTables(Journal);
            if (database is not null)
            {
                _claim = DatabaseClaim.Take(database, Keys.Writer("identity").KeyPair.PublicKey.ToHex(), isMember: member is not null);
                System.IO.File.WriteAllBytes(File(DatabaseMark), []);
                _databases.Add(DatabaseWatch.Begin(database, File(ServerMark.OfData)));
                if (member is null) Journal = Journal.With(new() { Holder = _claim.Holder });
            }
            Release.Stamp();
            if (member is not null)
            {
                // Here every organization is fenced by itself.
                Homes = new MemberHomes(member, Journal, disk!);
                var cores = BookCores.OfMember(Cores, Keys, new BookCommits(Journal, Homes.Fence), File(HeardName));
                (Cores, Homes.Fence.WhyNotStored) = (cores, cores.WhyNotWritten);
            }
            var shared = database is null ? null : Journal;
            // What was a cluster once goes on with its tables: the files are from before.
            if (shared is null || member is null && !SharedTables.AreIn(shared))
            {
                Organizations = new OrganizationFile(Path);
                PersonKeys = new PersonKeyFiles(Keys, File(CustodyName));
                Documents = new DocumentStore(File(DocumentsName));
            }
            else
            {
                var keys = keysDatabase is null ? shared : new PostgresDatabase(keysDatabase);
                SharedTables.Make(shared, keys, Path);
                if (keysDatabase is not null && keysDatabase != database)
                    _databases.Add(DatabaseWatch.Begin(keysDatabase, File(ServerMark.OfKeys)));
                System.IO.File.WriteAllBytes(File(ClusterMark), []);
                if (member is not null) Pause = SharedPause.Join(shared, Pause);
                var organizations = new OrganizationRows(shared);
                Organizations = organizations;
                PersonKeys = new PersonKeyFiles(Keys, new CustodyRows(keys));
                // One that another member has taken in brings its own keys. Derived ones would give it another DID.
                organizations.BeforeNew = PersonKeys.Ring.Refresh;
                Documents = new DocumentRows(shared);
            }
            UnlockedKeys = new UnlockedKeys(PersonKeys);
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    public string Path { get; }
    public ICoreStorage Cores { get; }
    public KeyStore Keys { get; }

    public Database Journal { get; }
    public CheckpointTables Checkpoints { get; }
    public FeedQuarantine Quarantine { get; }
    public OrganizationList Organizations { get; }

    /// <summary>The files behind <see cref="Cores"/>. A cluster member writes them only through that.</summary>
    internal RocksCoreStorage CoresOnDisk { get; }

    internal DataRelease Release { get; }

    /// <summary>Where organizations live; null without a cluster.</summary>
    internal MemberHomes? Homes { get; }

    /// <summary>Learns what other members of a cluster have changed. It costs two looks at a number.</summary>
    internal void Refresh()
    {
        (Organizations as OrganizationRows)?.Refresh();
        PersonKeys.Refresh();
    }

    internal PersonKeyFiles PersonKeys { get; }

    /// <summary>The same, by which they are used.</summary>
    internal UnlockedKeys UnlockedKeys { get; }

    internal IDocuments Documents { get; }

    /// <summary>For public books that wait for peers after a restore or a start; null once it is over.</summary>
    internal PublicationPause? Pause { get; private set; }

    /// <summary>Whether the pause is that of an ordinary start, and not of a restore.</summary>
    internal bool IsStartPause { get; private set; }

    /// <summary>
    /// Any folder or database may be an old copy, so public books take nothing new until the witnesses have answered.
    /// The offset is stored, or the next start would publish what has waited. A cluster asks only at a cold start.
    /// </summary>
    internal void PauseForWitnesses(long newest, MemberSettings? member)
    {
        if (Pause is not null) return;
        Pause = member is null ? PauseFrom(newest) : SharedStart.Join(Journal, member.Name, newest);
        IsStartPause = Pause is not null;
    }

    private PublicationPause? PauseFrom(long newest)
    {
        if (!System.IO.File.Exists(File(StartedName)))
        {
            var draft = File($"{StartedName}.next");
            using (var file = System.IO.File.Create(draft))
            {
                file.Write(Encoding.ASCII.GetBytes(newest.ToString(CultureInfo.InvariantCulture)));
                file.Flush(flushToDisk: true);
            }
            System.IO.File.Move(draft, File(StartedName));
            FolderFlush.Flush(Path);
        }
        return StoredPause(StartedName);
    }

    private PublicationPause? StoredPause(string name) => System.IO.File.Exists(File(name))
        ? new(long.Parse(System.IO.File.ReadAllText(File(name)), CultureInfo.InvariantCulture))
        : null;

    /// <summary>Public books go on, also after the next start.</summary>
    internal void EndPause()
    {
        if (Homes is not null && IsStartPause) SharedStart.End(Journal);
        System.IO.File.Delete(File(StartedName));
        Pause?.End();
        Pause = null;
        System.IO.File.Delete(File(RestoredName));
    }

    /// <summary>Its PostgreSQL databases; none with files.</summary>
    internal IReadOnlyList<DatabaseWatch> Databases => _databases;

    /// <summary>
    /// Ends when another process has taken the database, and fails when a database has gone back; never for files.
    /// </summary>
    internal Task DatabaseLost => field ??=
        _claim is null ? Never : Task.WhenAny([_claim.Lost, .. _databases.Select(watch => watch.Lost)]).Unwrap();

    /// <summary>Books know how far they have come. From an older journal they would leave out what comes next, as if it were written.</summary>
    /// <param name="newest">The offset of the journal's newest event, before anybody wrote another one.</param>
    /// <param name="written">The offset up to which the books were written.</param>
    /// <exception cref="UserError">The journal ends before that.</exception>
    internal void RequireNewestJournal(long newest, long written)
    {
        if (newest < written)
            throw new UserError($"The journal ends with event {newest}, but the books with {written}. It is an old "
                + "copy, and later events would be lost. Restore the newest copy of "
                + $"{(Journal.IsFile ? File(JournalName) : "the database")}.");
    }

    public void Dispose()
    {
        Checkpoints?.Dispose();
        _claim?.Dispose();
        _databases.ForEach(watch => watch.Dispose());
        Keys?.Dispose();
        Cores.Dispose();
    }

    /// <summary>Whether a folder is that of a member of a cluster, or was.</summary>
    internal static bool IsOfCluster(string folder) =>
        System.IO.File.Exists(System.IO.Path.Combine(folder, ClusterMark));

    /// <summary>The key file that was named, or else the one in the folder.</summary>
    /// <exception cref="UserError">The folder is a member's, and has none.</exception>
    internal static string KeyFileOf(string folder, string? named)
    {
        var own = System.IO.Path.Combine(folder, KeyStore.FileName);
        return named ?? (System.IO.File.Exists(own) || !IsOfCluster(folder) ? own
            : throw new UserError(
                $"{folder} belongs to a member of a cluster. Name the members' key with --key-file."));
    }

    /// <summary>A folder that is being restored lacks something until the end.</summary>
    /// <exception cref="UserError">The restore was interrupted.</exception>
    internal static void RequireWhole(string folder)
    {
        if (System.IO.File.Exists(System.IO.Path.Combine(folder, RestoreMark)))
            throw new UserError($"A restore into {folder} was interrupted. Empty the folder, and the database if there "
                + "is one, and restore again.");
    }

    /// <summary>Books that were written from one journal must not go on from another.</summary>
    /// <exception cref="UserError">The events of the folder are not where the caller looks for them.</exception>
    internal static void RequireOneJournal(string folder, string? database)
    {
        var journal = System.IO.Path.Combine(folder, JournalName);
        if (database is null && System.IO.File.Exists(System.IO.Path.Combine(folder, DatabaseMark)))
            throw new UserError($"The events of {folder} are in a PostgreSQL database. Name it with --database or "
                + $"{NodeSettings.DatabaseVariable}.");
        if (database is not null && System.IO.File.Exists(journal))
            throw new UserError($"The events of {folder} are in {journal}. Leave out --database, or choose "
                + "another folder with --data.");
    }

    /// <summary>Each is new, because a shared one would keep all that ever waited for it, and so every node.</summary>
    internal static Task Never => new TaskCompletionSource().Task;

    private string File(string name) => System.IO.Path.Combine(Path, name);
}
