using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using Growr.Actors.Feeds;
using Growr.Host.Tests.Node.Running;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Upgrades;

/// <summary>Damaged data of an earlier release is refused and stays as it is, so that release can run after a repair.
/// </summary>
[Slow]
public sealed class DamagedDataTests(PostgresServer server)
{
    public enum Damage { Halved, Emptied, Overwritten, Lost }

    [Theory]
    [InlineData("format-1/story", "journal.db", Damage.Halved)]
    [InlineData("format-1/story", "journal.db", Damage.Emptied)]
    [InlineData("format-1/story", "accounts.db", Damage.Overwritten)]
    [InlineData("format-2/office", "journal.db", Damage.Overwritten)]
    [InlineData("format-3/office", "accounts.db", Damage.Halved)]
    [InlineData("format-4/office", "organizations.json", Damage.Halved)]
    [InlineData("format-5/office", "organizations.json", Damage.Emptied)]
    [InlineData("format-6/office", "journal.db", Damage.Halved)]
    [InlineData("format-6/office", "accounts.db", Damage.Emptied)]
    [InlineData("format-6/office", "accounts.db", Damage.Lost)]
    [InlineData("format-6/office", "primary.key", Damage.Halved)]
    [InlineData("format-1/story", "primary.key", Damage.Overwritten)]
    [InlineData("format-6/office", "custody/keyring.json", Damage.Halved)]
    public async Task A_damaged_file_is_named_and_the_folder_stays_as_it_is(string data, string file, Damage damage)
    {
        using var folder = ReleasedDataTests.Unpacked(data);
        Spoil(Path.Combine(folder.Path, file), damage);
        var before = StateOf(folder);

        var result = await StartAsync(folder);

        Names(file, result);
        Assert.Equal(before, StateOf(folder));
    }

    [Theory, InlineData(Damage.Emptied), InlineData(Damage.Lost)]
    public async Task A_node_of_this_release_does_not_start_without_its_accounts(Damage damage)
    {
        using var data = RecordedData.InFiles(format: 6);
        await using (await ReplayNode.StartAsync(data.Office, data.Settings)) { }
        Spoil(Path.Combine(data.Folder.Path, "accounts.db"), damage);

        Names("accounts.db", await StartAsync(data.Folder));
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_node_does_not_start_on_a_database_without_accounts()
    {
        using var data = await RecordedData.InDatabaseAsync(format: 5, server);
        await data.RunOnDatabaseAsync("$bin/psql --no-psqlrc --command 'TRUNCATE users CASCADE' $database");

        Names("The database has no accounts", await StartAsync(data.Folder, "--database", data.Settings.Database!));
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task The_database_of_a_damaged_folder_stays_as_it_is()
    {
        // The lines \restrict and \unrestrict contain a random key.
        const string Dump = "$bin/pg_dump $database | grep -v 'restrict '";
        using var data = await RecordedData.InDatabaseAsync(format: 5, server);
        Spoil(Path.Combine(data.Folder.Path, "organizations.json"), Damage.Halved);
        var folder = StateOf(data.Folder);
        var database = await data.RunOnDatabaseAsync(Dump);

        var result = await StartAsync(data.Folder, "--database", data.Settings.Database!);

        Names("organizations.json", result);
        Assert.Equal(folder, StateOf(data.Folder));
        Assert.Equal(database, await data.RunOnDatabaseAsync(Dump));
    }

    [Theory]
    [InlineData("format-2", "office.backup", Damage.Halved)]
    [InlineData("format-3", "office.backup", Damage.Overwritten)]
    [InlineData("format-6", "office.copy", Damage.Halved)]
    public async Task A_damaged_backup_is_named_and_nothing_is_restored(string format, string file, Damage damage)
    {
        var office = new RecordedOffice(format);
        using var place = new TestFolder();
        var backup = Path.Combine(place.Path, file);
        File.Copy(office.PathOf(file), backup);
        Spoil(backup, damage);

        await IsNotRestoredAsync(place, backup, "--keys", office.PathOf($"{file}.keys"),
            "--passphrase-file", place.Write("passphrase", RecordedOffice.Passphrase));
    }

    [Fact]
    public async Task A_damaged_automatic_backup_is_named_and_nothing_is_restored()
    {
        var office = new RecordedOffice("format-4");
        using var place = new TestFolder();
        foreach (var file in Directory.GetFiles(office.PathOf("office.backup")))
            File.Copy(file, Path.Combine(place.Path, Path.GetFileName(file)));
        var backup = Directory.GetFiles(place.Path, "*.tar.gz.age").Single();
        Spoil(backup, Damage.Halved);

        await IsNotRestoredAsync(place, backup, "--recovery-key-file", place.Write("key", office.Fact("recoveryKey")));
    }

    private static async Task IsNotRestoredAsync(TestFolder place, string backup, params string[] options)
    {
        var before = Hashes(place);
        var target = Path.Combine(place.Path, "restored");

        var result = await InProcess.RunAsync(["restore", backup, "--data", target, .. options]);

        Names(Path.GetFileName(backup), result);
        Assert.False(Path.Exists(target));
        Assert.Equal(before, Hashes(place));
    }

    private static void Spoil(string file, Damage damage)
    {
        if (damage == Damage.Lost)
        {
            File.Delete(file);
            return;
        }
        var bytes = File.ReadAllBytes(file);
        File.WriteAllBytes(file, damage switch
        {
            Damage.Halved => bytes[..(bytes.Length / 2)],
            Damage.Emptied => [],
            _ => new byte[bytes.Length],
        });
    }

    // The API's port is taken, so that a node that overlooks the damage ends too.
    private static async Task<GrowrResult> StartAsync(TestFolder folder, params string[] options)
    {
        using var port = new TcpListener(IPAddress.Loopback, 0);
        port.Start();
        return await InProcess.RunAsync(
            ["run", "--data", folder.Path, "--listen", "127.0.0.1:0", "--http", $"{port.LocalEndpoint}", .. options]);
    }

    private static void Names(string file, GrowrResult result)
    {
        result.Fails(file);
        Assert.DoesNotContain("please report", result.Errors[0], StringComparison.Ordinal);
    }

    // RocksDB rewrites its files whenever it is opened, so only the books' stamp is compared.
    private static List<string> StateOf(TestFolder folder)
    {
        using var books = RocksCoreStorage.Open(Path.Combine(folder.Path, NodeFolder.CoresName));
        return [$"stamp of the books: {books.OldestRelease}", .. Hashes(folder)];
    }

    private static List<string> Hashes(TestFolder folder) =>
    [
        .. from path in Directory.GetFiles(folder.Path, "*", SearchOption.AllDirectories)
           let name = Path.GetRelativePath(folder.Path, path)
           where !name.StartsWith($"{NodeFolder.CoresName}/", StringComparison.Ordinal)
           where !IsLeftByReading(path)
           orderby name
           select $"{name}: {Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(path)))}",
    ];

    // SQLite removes these when the process ends.
    private static bool IsLeftByReading(string path) =>
        path.EndsWith("-shm", StringComparison.Ordinal)
        || (path.EndsWith("-wal", StringComparison.Ordinal) && new FileInfo(path).Length == 0);
}
