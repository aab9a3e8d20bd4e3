using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Identity.Custody;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Support;
using Growr.Node.Clustering;
using Growr.Node.Custody;
using Growr.Node.Documents;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>A node of one process becomes the first member of a cluster, and brings what it has in files.</summary>
[Requires(Need.PostgreSql)]
public sealed class FormerFilesTests : IAsyncDisposable
{
    private static readonly TenantId Coop = new("coop");
    private static readonly ActorId Amina = new("amina");

    private readonly PostgresServer _server;
    private readonly TestFolder _folder = new();
    private readonly KeyStore _keys;
    private readonly SignableDocument _document = DocumentSamples.Agreement();
    private readonly SealedBox _box;

    public FormerFilesTests(PostgresServer server)
    {
        (_server, _keys) = (server, KeyStore.Open(_folder.Path, mayCreate: true));
        new OrganizationFile(_folder.Path).Add(SharedOrganizationTests.Named("coop", "Ahero"));
        new OrganizationFile(_folder.Path).Add(SharedOrganizationTests.Named("a", "Bomet"));
        new DocumentStore(In("documents")).Keep(Coop, _document, () => ["lender"]);
        using var key = new PersonKeyFiles(_keys, In("custody")).Add(Coop, Amina);
        _box = key.Seal("place", "secret"u8);
    }

    public ValueTask DisposeAsync()
    {
        _keys.Dispose();
        _folder.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Organizations_keys_and_documents_are_brought_once_and_no_key_stays_behind(bool hasKeysApart)
    {
        var (database, keys) = await NewAsync(hasKeysApart);
        var before = Files();
        Assert.False(SharedTables.AreIn(database));
        SharedTables.Make(database, keys, _folder.Path);
        Assert.True(SharedTables.AreIn(database));
        Assert.Empty(Directory.GetFileSystemEntries(In("custody")));
        Assert.Equal(before.Where(file => !$"{file}".Contains("custody", StringComparison.Ordinal)), Files());
        AssertAll(database, keys);

        // From now on the files do not count, and another member needs none.
        new OrganizationFile(_folder.Path).Add(SharedOrganizationTests.Named("late", "Late"));
        new OrganizationRows(database).Add(SharedOrganizationTests.Named("next", "Next"));
        using var other = new TestFolder();
        foreach (var folder in (string[])[_folder.Path, other.Path])
            SharedTables.Make(database, keys, folder);
        Assert.Equal(["Ahero", "Bomet", "Next"], new OrganizationRows(database).Read().Select(one => one.Name));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task When_it_was_cut_off_the_files_still_count_and_everything_is_brought_again(bool hasKeysApart)
    {
        var (database, keys) = await NewAsync(hasKeysApart);
        var damaged = Path.Combine(In("documents"), "coop", "beef.json");
        await File.WriteAllTextAsync(damaged, "{", TestContext.Current.CancellationToken);
        var told = Assert.Throws<UserError>(() => SharedTables.Make(database, keys, _folder.Path));
        Assert.Equal($"{damaged} is damaged. Restore it from a backup, or move it to another folder.", told.Message);
        Assert.False(SharedTables.AreIn(database));
        // The node goes on with its files for a while, and replaces its keys.
        File.Delete(damaged);
        await new PersonKeyFiles(_keys, In("custody")).RotateTenantAsync(Coop, () => Task.CompletedTask);
        SharedTables.Make(database, keys, _folder.Path);
        AssertAll(database, keys);
        Assert.Equal("dk-2", new KeyRing(_keys, new CustodyRows(keys)).NewestOf(Coop));
    }

    [Fact]
    public async Task A_new_member_does_not_begin_with_nothing_beside_a_node_that_is_there()
    {
        var (database, keys) = await NewAsync(hasKeysApart: false);
        database.Change(connection => connection.Run("CREATE TABLE journal AS SELECT 1::bigint AS ordering"));
        using var other = new TestFolder();
        var told = Assert.Throws<UserError>(() => SharedTables.Make(database, keys, other.Path));
        Assert.Contains("Start the member with that folder first", told.Message, StringComparison.Ordinal);
        SharedTables.Make(database, keys, _folder.Path);
        SharedTables.Make(database, keys, other.Path);
    }

    [Fact]
    public async Task Keys_of_another_database_are_neither_used_nor_replaced()
    {
        var (database, keys) = await NewAsync(hasKeysApart: true);
        var (other, otherKeys) = await NewAsync(hasKeysApart: true);
        SharedTables.Make(database, keys, _folder.Path);
        var taken = Assert.Throws<UserError>(() => SharedTables.Make(other, keys, _folder.Path));
        Assert.Contains("those of another cluster", taken.Message, StringComparison.Ordinal);
        var wrong = Assert.Throws<UserError>(() => SharedTables.Make(database, otherKeys, _folder.Path));
        Assert.Contains("in another database", wrong.Message, StringComparison.Ordinal);
        AssertAll(database, keys);
    }

    private void AssertAll(Database database, Database keys)
    {
        Assert.Equal(["Ahero", "Bomet"], new OrganizationRows(database).Read().Select(one => one.Name));
        Assert.Equal(["lender"], new DocumentRows(database).Find(Coop, _document.Hash)!.Signatures);
        using var key = new PersonKeyFiles(_keys, new CustodyRows(keys)).Find(Coop, Amina, _box.KeyId);
        Assert.True(key!.TryOpen("place", _box, out _));
    }

    private async Task<(Database Data, Database Keys)> NewAsync(bool hasKeysApart)
    {
        var database = new PostgresDatabase(await _server.NewDatabaseAsync());
        return (database, hasKeysApart ? new PostgresDatabase(await _server.NewDatabaseAsync()) : database);
    }

    private string In(string name) => Path.Combine(_folder.Path, name);

    private Dictionary<string, string> Files() =>
        Directory.GetFiles(_folder.Path, "*", SearchOption.AllDirectories)
            .ToDictionary(path => path, path => Convert.ToHexString(File.ReadAllBytes(path)));
}
