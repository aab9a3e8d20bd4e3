using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Features.Backups.Archives;
using Growr.Host.Books;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Node.Custody;
using Growr.Node.Running;
using static Growr.Host.Tests.Backup.BackupBytes;

namespace Growr.Host.Tests.Backup;

/// <summary>A stopped node comes back from its backup, and anything but a whole backup leaves nothing behind.</summary>
public sealed class BackupTests : IDisposable
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const string Passphrase = "four random words here";

    private readonly ToldFolder _told;
    private readonly TestFolder _place = new();
    private readonly string _passphrase;

    public BackupTests(ToldFolder told) =>
        (_told, _passphrase) = (told, _place.Write("passphrase", "four random words here\n"));

    [Fact]
    public async Task A_stopped_node_comes_back_with_every_book_byte_for_byte()
    {
        using var folder = _told.Copy();
        var before = await AuditedBooks.ReadAsync(folder.Path);
        var made = (await BackupAsync(folder.Path, In("coop.tar.gz"), "--json")).Json;
        Assert.True(made.GetProperty("events").GetInt64() > 0);
        Assert.Equal(0, (await VerifyAsync()).ExitCode);

        var restored = await RestoreAsync("coop.tar.gz", "restored");
        Assert.Equal(0, restored.ExitCode);
        var next = $"growr run --data {In("restored")}";
        Assert.Contains(restored.Output, line => line.EndsWith(next, StringComparison.Ordinal));
        using (var books = new StoredBooks(In("restored")))
            foreach (var book in books.Books)
                Assert.True(books.Cores.Open(book.Key).TryGetUserData("growr/rebuilt-from", out _));
        await AuditedBooks.WriteAsync(In("restored"), before);
        Assert.Equal(before, await AuditedBooks.ReadAsync(In("restored")));
    }

    [Fact, Requires(Need.Tools)]
    public async Task Tar_and_strings_see_nothing_in_a_backup_and_age_opens_it_with_the_passphrase()
    {
        using var folder = _told.Copy();
        await BackupAsync(folder.Path, In("coop.tar.gz"));

        // The program age takes a passphrase only from a terminal.
        var seen = await Bash.RunAsync("""
            { tar -xOf coop.tar.gz || true; gzip -cdf coop.tar.gz; } 2>/dev/null | strings >closed
            script -qec 'age -d -o opened.tar.gz coop.tar.gz' /dev/null <passphrase >/dev/null
            tar -xOf opened.tar.gz | strings >opened
            grep -lE 'Ahero|"currency"|backup\.json' closed opened
            """, _place.Path);

        Assert.Equal("opened", seen.Trim());
        Assert.Equal(0, (await RestoreAsync("coop.tar.gz", "restored")).ExitCode);
    }

    [Fact, Slow]
    public async Task The_folder_comes_from_the_environment_as_in_a_container()
    {
        using var folder = _told.Copy();
        await using var growr = GrowrProcess.StartWith(new Dictionary<string, string> { ["GROWR_DATA"] = folder.Path },
            ["backup", "--to", _place.Path, "--passphrase-file", _passphrase, "--json"]);

        Assert.True((await growr.EndAsync()).Json.GetProperty("events").GetInt64() > 0);
    }

    [Fact]
    public async Task An_index_that_does_not_fit_its_table_gives_no_good_backup()
    {
        using var folder = _told.Copy();
        using var journal = new SqliteDatabase(Path.Combine(folder.Path, "journal.db"), DatabaseOptions.Unpooled);
        using (var connection = journal.Open())
            connection.Run("""
                CREATE INDEX damaged ON journal (sequence_number);
                PRAGMA writable_schema = ON;
                UPDATE sqlite_master SET sql = 'CREATE INDEX damaged ON journal (created)' WHERE name = 'damaged';
                """);

        (await BackupAsync(folder.Path, In("coop.tar.gz"))).Fails("journal.db is damaged");
    }

    [Fact]
    public async Task A_book_in_conflict_stays_in_conflict()
    {
        using var folder = _told.Copy();
        ToldFolder.Contradict(folder, "loans", isPublic: true);
        await BackupAsync(folder.Path, In("coop.tar.gz"));
        await RestoreAsync("coop.tar.gz", "restored");
        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = In("restored") });
        var stopped = Assert.Single(node.BooksOf(node.Organizations.Single().Id).OutOfService);
        Assert.Equal(_told.Key("loans", isPublic: true), stopped.Key);
        Assert.Contains("is in conflict", stopped.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Everything_that_a_node_stores_is_in_its_backup_or_known_to_be_needless()
    {
        using var folder = _told.Copy();
        await BackupAsync(folder.Path, In("coop.tar.gz"));
        await RestoreAsync("coop.tar.gz", "restored");
        Assert.Equal(Names(folder.Path).Except(["quarantine", "checkpoints.db"]),
            Names(In("restored")).Except(["restored.events"]));

        static IEnumerable<string?> Names(string at) =>
            Directory.EnumerateFileSystemEntries(at).Select(Path.GetFileName).Order(StringComparer.Ordinal);
    }

    [Fact]
    public async Task Only_the_second_file_has_the_keys_and_only_its_owner_reads_either()
    {
        using var folder = _told.Copy();
        await BackupAsync(folder.Path, In("coop.tar.gz"));
        var secret = File.ReadAllBytes(Path.Combine(folder.Path, "primary.key"));
        Assert.Equal(-1, Unpacked(Decrypted(In("coop.tar.gz"), Passphrase)).AsSpan().IndexOf(secret));
        var keys = File.ReadAllBytes(In("coop.tar.gz.keys"));
        Assert.Equal(-1, keys.AsSpan().IndexOf(secret));
        Assert.Equal(-1, keys.AsSpan().IndexOf("primary.key"u8));
        if (OperatingSystem.IsWindows())
            return;
        foreach (var file in Directory.GetFiles(_place.Path, "coop*"))
            Assert.Equal(OwnerOnly, File.GetUnixFileMode(file));
    }

    [Theory]
    [InlineData("cut", "is damaged or incomplete")]
    [InlineData("flipped", "is damaged or incomplete")]
    [InlineData("changed", "is damaged or incomplete")]
    [InlineData("unsigned", "is damaged or incomplete")]
    [InlineData("summed again", "is damaged or incomplete")]
    [InlineData("climbing", "is damaged or incomplete")]
    [InlineData("begun", "is not a backup, or its beginning is damaged")]
    [InlineData("empty", "is not a backup, or its beginning is damaged")]
    [InlineData("text", "is not a backup, or its beginning is damaged")]
    [InlineData("foreign", "is not a backup, or its beginning is damaged")]
    [InlineData("newer", "was made by a newer growr (9.1). Use that one.")]
    [InlineData("missing", "There is no file")]
    public async Task Anything_but_a_whole_backup_is_refused_in_one_line_and_leaves_nothing(string kind, string says)
    {
        using var folder = _told.Copy();
        await BackupAsync(folder.Path, In("coop.tar.gz"));
        var whole = Decrypted(In("coop.tar.gz"), Passphrase);
        File.Delete(In("coop.tar.gz"));
        if (Spoiled(kind, whole) is { } bytes)
            File.WriteAllBytes(In("coop.tar.gz"), bytes);
        (await InProcess.RunAsync("backup", "verify", In("coop.tar.gz"))).Fails(says);
        (await RestoreAsync("coop.tar.gz", "restored")).Fails(says);
        Assert.False(Path.Exists(In("restored")));
        Assert.False(Path.Exists(In("climbed")));
    }

    [Theory, InlineData("cut"), InlineData("flipped"), InlineData("begun")]
    public async Task Damage_to_the_encrypted_file_is_refused_and_leaves_nothing(string kind)
    {
        using var folder = _told.Copy();
        await BackupAsync(folder.Path, In("coop.tar.gz"));
        File.WriteAllBytes(In("coop.tar.gz"), Spoiled(kind, File.ReadAllBytes(In("coop.tar.gz")))!);

        (await RestoreAsync("coop.tar.gz", "restored")).Fails("is damaged or incomplete");
        Assert.False(Path.Exists(In("restored")));
    }

    [Fact]
    public async Task Keys_that_do_not_fit_are_refused_in_one_line_and_leave_nothing()
    {
        using var folder = _told.Copy();
        await BackupAsync(folder.Path, In("older.tar.gz"));
        await BackupAsync(folder.Path, In("coop.tar.gz"));
        await RefusedAsync("before the backup, so newer keys are missing", "--keys", In("older.tar.gz.keys"));
        await RefusedAsync("does not contain the keys of a node", "--keys", In("coop.tar.gz"));
        await RefusedAsync("are not in", "--keys", In("nowhere"));
        _place.Write("passphrase", "four other words here");
        await RefusedAsync("cannot be opened: the passphrase is wrong");
        _place.Write("passphrase", "short");
        (await RestoreAsync("coop.tar.gz", "restored")).Fails("needs 12 characters or more", UserError.Usage);
        _place.Write("passphrase", "four random words here");
        Assert.Equal(0, (await RestoreAsync("older.tar.gz", "restored", "--keys", In("coop.tar.gz.keys"))).ExitCode);

        async Task RefusedAsync(string says, params string[] options)
        {
            (await RestoreAsync("coop.tar.gz", "restored", options)).Fails(says);
            Assert.False(Path.Exists(In("restored")));
        }
    }

    [Fact]
    public async Task Keys_from_after_a_rotation_lose_personal_data_without_the_keys_of_the_backup()
    {
        using var folder = _told.Copy();
        var tenant = new TenantId("without-accounts");
        using (var keys = KeyStore.Open(folder.Path, mayCreate: false))
        {
            var custody = new PersonKeyFiles(keys, Path.Combine(folder.Path, "custody"));
            custody.Ring.NewestOf(tenant);
            await BackupAsync(folder.Path, In("coop.tar.gz"));
            await custody.RotateTenantAsync(tenant, () => BackupAsync(folder.Path, In("during.tar.gz")));
        }
        await BackupAsync(folder.Path, In("newer.tar.gz"));
        foreach (var (backup, restored) in new[] { ("coop.tar.gz", "restored"), ("during.tar.gz", "restored too") })
        {
            string[] newer = ["--keys", In("newer.tar.gz.keys")];
            Assert.Empty((await RestoreAsync(backup, restored, newer)).Errors);
            File.Delete(In($"{backup}.keys"));
            var without = await RestoreAsync(backup, $"{restored} without", newer);
            Assert.Equal(0, without.ExitCode);
            Assert.Contains($"The data key of {tenant} was changed", Assert.Single(without.Errors));
        }
    }

    [Fact]
    public void A_copy_whose_keys_did_not_fit_for_a_moment_is_made_again()
    {
        using var folder = _told.Copy();
        var ring = Path.Combine(folder.Path, "custody/keyring.json");
        File.Move(ring, In("ring"));
        var copies = 0;

        var writer = new NodeArchive(
            Composition.Features, new(folder.Path), In("scratch"), TimeProvider.System, Progress.None);
        var note = writer.Write(() =>
        {
            if (copies++ == 0) File.Move(In("ring"), ring);
            return Stream.Null;
        }).Note;

        Assert.Equal((2, false), (copies, note.IsDamaged));
    }

    [Fact]
    public async Task Two_nodes_that_write_to_one_place_at_the_same_moment_do_not_mix()
    {
        using var folder = _told.Copy();
        await using (await OwnNode.StartAsync(new NodeSettings { DataFolder = In("other") })) { }
        var left = 0;
        var clock = new CopyClock(() =>
        {
            Assert.Equal(0, BackupAsync(In("other"), In("coop.tar.gz")).GetAwaiter().GetResult().ExitCode);
            left = Directory.GetDirectories(_place.Path, "*.unfinished").Length;
        });
        var refused = Assert.Throws<UserError>(() => MakeBackup(folder.Path, clock));
        Assert.Contains("exists", refused.Message, StringComparison.Ordinal);
        Assert.Equal(1, left);
        var verified = await InProcess.RunAsync(
            "backup",
            "verify",
            In("coop.tar.gz"),
            "--passphrase-file",
            _passphrase
        );
        Assert.Equal(0, verified.ExitCode);
    }

    [Fact]
    public async Task A_forgotten_passphrase_is_found_out_before_the_day_it_is_needed()
    {
        using var folder = _told.Copy();
        await BackupAsync(folder.Path, In("coop.tar.gz"));
        (await InProcess.RunAsync("backup", "verify", In("coop.tar.gz"))).Fails("with a passphrase", UserError.Usage);
        Assert.True((await VerifyAsync()).Json.GetProperty("keysVerified").GetBoolean());
        _place.Write("passphrase", "four other words here");
        (await VerifyAsync()).Fails("cannot be opened");
    }

    [Fact]
    public async Task Copies_of_keys_in_a_folder_of_backups_go_after_30_days_once_there_are_newer_ones()
    {
        using var folder = _told.Copy();
        var backups = Directory.CreateDirectory(In("backups")).FullName;
        using var store = KeyStore.Open(folder.Path, mayCreate: false);
        var node = store.Writer("identity").KeyPair.PublicKey.ToHex();
        _place.Write("backups/growr-20200101-000000.tar.gz.keys", Keys("2020-01-01", node));
        _place.Write("backups/growr-20200102-000000.tar.gz.keys", Keys("2020-01-02", "another"));
        _place.Write("backups/growr-20990101-000000.tar.gz.keys", Keys("2099-01-01", node));
        _place.Write("backups/growr-photo.tar.gz.keys", "of somebody else");
        File.CreateSymbolicLink(In("backups/growr-unreadable.tar.gz.keys"), In("nowhere"));
        var made = (await BackupAsync(folder.Path, backups, "--json")).Json;
        Assert.Equal(backups, Path.GetDirectoryName(made.GetProperty("file").GetString()));
        var left = Directory.GetFiles(backups).Select(Path.GetFileName).ToList();
        Assert.Equal(6, left.Count);
        Assert.DoesNotContain("growr-20200101-000000.tar.gz.keys", left);

        static string Keys(string on, string node) =>
            $$"""{"format":1,"growr":"0.1","at":"{{on}}T00:00:00Z","node":"{{node}}","salt":"AAAA"}""" + "\nsealed";
    }

    [Fact]
    public async Task What_a_killed_backup_left_in_a_folder_of_backups_goes_with_the_next_night()
    {
        using var folder = _told.Copy();
        var killed = Directory.CreateDirectory(In("backups/growr-20261201-020000.tar.gz.unfinished")).FullName;
        var running = Directory.CreateDirectory(In("backups/growr-20261202-020000.tar.gz.unfinished")).FullName;
        _place.Write("backups/growr-20261201-020000.tar.gz.unfinished/journal.db", "people's data");
        Directory.SetLastWriteTimeUtc(killed, TimeProvider.System.GetUtcNow().UtcDateTime.AddDays(-1));
        Assert.Equal(0, (await BackupAsync(folder.Path, In("backups"))).ExitCode);
        Assert.Equal([running], Directory.GetDirectories(In("backups")));
    }

    [Fact, Requires(Need.Tools)]
    public async Task A_disk_of_its_own_has_a_folder_that_only_root_can_read()
    {
        if (OperatingSystem.IsWindows())
            return;
        using var folder = _told.Copy();
        await BackupAsync(folder.Path, In("coop.tar.gz"));
        var found = Directory.CreateDirectory(In("restored/lost+found")).FullName;
        File.SetUnixFileMode(found, UnixFileMode.None);
        try
        {
            // Root, too, then reads only what the modes allow.
            string[] user = Environment.IsPrivilegedProcess
                ? ["--bounding-set=-dac_override,-dac_read_search"]
                : ["--no-new-privs"];
            var growr = Path.Combine(AppContext.BaseDirectory, "growr");
            using var restore = Process.Start(
                "setpriv",
                [
                    .. user,
                    growr,
                    "restore",
                    In("coop.tar.gz"),
                    "--data",
                    In("restored"),
                    "--passphrase-file",
                    _passphrase,
                ]
            );
            await restore.WaitForExitAsync(TestContext.Current.CancellationToken);
            Assert.Equal(0, restore.ExitCode);
        }
        finally
        {
            File.SetUnixFileMode(found, OwnerOnly | UnixFileMode.UserExecute);
        }
    }

    [Fact]
    public async Task Nothing_that_exists_is_replaced()
    {
        using var folder = _told.Copy();
        await BackupAsync(folder.Path, In("coop.tar.gz"));
        (await BackupAsync(folder.Path, In("coop.tar.gz"))).Fails("exists already");
        Directory.CreateDirectory(In("restored"));
        var kept = _place.Write("restored/letter", "dear all");
        (await RestoreAsync("coop.tar.gz", "restored")).Fails("is not empty. Name");
        Assert.Equal([kept], Directory.GetFileSystemEntries(In("restored")));
    }

    [Fact]
    public async Task Without_a_node_or_a_place_there_is_no_backup()
    {
        Directory.CreateDirectory(In("photos"));
        (await BackupAsync(In("photos"), In("coop.tar.gz"))).Fails("is not the data folder of a node");
        using var folder = _told.Copy();
        (await BackupAsync(folder.Path, In("nowhere/coop.tar.gz"))).Fails("There is no folder");
        Assert.Empty(Directory.GetFiles(_place.Path, "coop*"));
    }

    [Fact]
    public async Task A_node_does_not_start_on_a_restore_that_was_interrupted()
    {
        using var folder = _told.Copy();
        File.WriteAllBytes(Path.Combine(folder.Path, "restore.unfinished"), []);
        var refused = await InProcess.RunAsync("run", "--data", folder.Path, "--listen", "127.0.0.1:0");
        refused.Fails("was interrupted. Empty the folder");
        (await BackupAsync(folder.Path, In("coop.tar.gz"))).Fails("was interrupted");
    }

    public void Dispose() => _place.Dispose();

    private string In(string name) => Path.Combine(_place.Path, name);

    private Task<GrowrResult> BackupAsync(string folder, string to, params string[] options) =>
        InProcess.RunAsync(["backup", "--data", folder, "--to", to, "--passphrase-file", _passphrase, .. options]);

    private Task<GrowrResult> VerifyAsync() =>
        InProcess.RunAsync("backup", "verify", In("coop.tar.gz"), "--json", "--passphrase-file", _passphrase);

    private void MakeBackup(string folder, TimeProvider clock) =>
        NodeBackup.Make(Composition.Features, new(folder), In("coop.tar.gz"), "four random words here", clock,
            Progress.None);

    private Task<GrowrResult> RestoreAsync(string from, string to, params string[] options) =>
        InProcess.RunAsync(["restore", In(from), "--data", In(to), "--passphrase-file", _passphrase, .. options]);
}
