using Akka.Actor;
using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Actors.Swarm;
using Growr.Host.Books;
using Growr.Host.Cli;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;

namespace Growr.Host.Tests.Books;

/// <summary>This program's full books, served to whoever has their keys.</summary>
public sealed class EncryptedBookTests(ToldFolder told)
{
    [Fact]
    public async Task A_full_book_is_read_verified_and_followed_with_its_key_and_not_without()
    {
        using var folder = told.Copy();
        var (key, secret, expected) = FullLoans(folder);
        await using var server = await BookServer.StartAsync(folder);
        string[] peer = ["--peer", server.Endpoint, "--patience", "60"];

        var hex = folder.Write("hex.key", Convert.ToHexStringLower(secret));
        var read = await InProcess.RunAsync(["book", "read", key, .. peer, "--encryption-key-file", hex]);
        Assert.Equal(0, read.ExitCode);
        Assert.Equal(expected, read.Output.Select(line => line.Split("  ")[0]));
        var file = folder.Write("loans.key", ZBase32.Encode(secret) + "\n");
        var verified = (await InProcess.RunAsync(["book", "verify", key, .. peer, "--encryption-key-file", file, "--json"])).Json;
        Assert.Equal((ulong)expected.Count, verified.GetProperty("entries").GetUInt64());
        await File.WriteAllBytesAsync(file, secret, TestContext.Current.CancellationToken);
        await using (var follow = GrowrProcess.StartWith(
            EncryptionKeyOption.Variable, Convert.ToHexStringLower(secret), ["book", "follow", key, .. peer, "--limit", $"{expected.Count}"]))
            Assert.Equal(expected.Count, (await follow.EndAsync()).Output.Length);
        Assert.Equal(expected.Count, (await InProcess.RunAsync(["book", "read", key, .. peer, "--encryption-key-file", file])).Output.Length);

        var without = await InProcess.RunAsync(["book", "read", key, .. peer]);
        Assert.Contains("If it is encrypted, give its key", without.Error(UserError.Failure), StringComparison.Ordinal);
        secret[5] ^= 1;
        folder.Write("hex.key", Convert.ToHexStringLower(secret));
        foreach (var command in new[] { "read", "verify", "follow" })
        {
            var wrong = await InProcess.RunAsync(["book", command, key, .. peer, "--encryption-key-file", hex]);
            Assert.Contains($"The encryption key does not open {key}", wrong.Error(UserError.Failure), StringComparison.Ordinal);
        }
    }

    [Fact, Slow]
    public async Task A_node_that_shares_its_full_books_gives_them_to_who_was_handed_the_key_and_shows_nothing_to_others()
    {
        using var folder = told.Copy();
        var (key, secret, expected) = FullLoans(folder);
        await using var node = GrowrProcess.Start("run", "--data", folder.Path, "--listen", "127.0.0.1:0", "--share-full-books", "--json");
        var ready = await node.JsonAsync();
        Assert.Equal(4, ready.GetProperty("books").GetArrayLength());
        Assert.Contains(ready.GetProperty("fullBooks").EnumerateArray(), book => book.GetProperty("key").GetString() == key);
        var tcp = ready.GetProperty("tcp").GetString()!;

        var file = Path.Combine(folder.Path, "loans.key");
        var handed = await InProcess.RunAsync("book", "key", "loans", "--data", folder.Path, "--file", file);
        Assert.Contains(handed.Output, line => line.EndsWith(key, StringComparison.Ordinal));
        Assert.Contains(handed.Errors, line => line.Contains("cannot take the key back", StringComparison.Ordinal));
        Assert.DoesNotContain(ZBase32.Encode(secret), string.Concat(handed.Output), StringComparison.Ordinal);
        var read = await InProcess.RunAsync("book", "read", key, "--peer", tcp, "--encryption-key-file", file);
        Assert.Equal(expected, read.Output.Select(line => line.Split("  ")[0]));

        Assert.Contains("If it is encrypted, give its key", (await InProcess.RunAsync("book", "read", key, "--peer", tcp)).Error(UserError.Failure), StringComparison.Ordinal);
        Assert.True(CoreKey.TryParse(key, out var core));
        await using var copy = await RemoteBook.OpenAsync(core, new BookSource.Peer(Arguments.Peer(tcp), TimeSpan.FromSeconds(60)), isSparse: false);
        var head = await copy.CatchUpAsync(copy.Patience, _ => { }, TestContext.Current.CancellationToken);
        var seen = string.Concat(Enumerable.Range(0, (int)head.LengthBlocks).Select(i => copy.Core.TryGetBlock((ulong)i, out var block) ? System.Text.Encoding.Latin1.GetString(block.Span) : ""));
        Assert.All(expected, entry => Assert.DoesNotContain(entry, seen, StringComparison.Ordinal));
        await node.SignalAsync("TERM");
        Assert.Equal(0, (await node.EndAsync()).ExitCode);
    }

    [Fact]
    public async Task Keys_are_told_for_full_books_alone_and_never_written_over_a_file()
    {
        using var folder = told.Copy();
        var (key, secret, _) = FullLoans(folder);
        var handed = (await InProcess.RunAsync("book", "key", key, "--data", folder.Path, "--json")).Json.GetProperty("books")[0];
        Assert.Equal(("loans", key, ZBase32.Encode(secret)),
            (handed.GetProperty("name").GetString(), handed.GetProperty("key").GetString(), handed.GetProperty("encryptionKey").GetString()));
        var open = await InProcess.RunAsync("book", "key", told.Key("loans", isPublic: true).ToId(), "--data", folder.Path);
        Assert.Contains("public books are read without an encryption key", open.Error(UserError.Failure), StringComparison.Ordinal);
        var taken = folder.Write("taken", "mine");
        var refused = await InProcess.RunAsync("book", "key", "loans", "--data", folder.Path, "--file", taken);
        Assert.Contains("Name a file that does not exist yet", refused.Error(UserError.Failure), StringComparison.Ordinal);
        Assert.Equal("mine", await File.ReadAllTextAsync(taken, TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task A_key_for_a_book_that_is_not_encrypted_is_one_too_many()
    {
        using var folder = told.Copy();
        await using var server = await BookServer.StartAsync(folder);
        var result = await InProcess.RunAsync(
            "book", "read", told.Key("loans", isPublic: true).ToId(), "--peer", server.Endpoint,
            "--encryption-key-file", folder.Write("key", new string('a', 64)));
        Assert.Contains("is not encrypted. Leave out the encryption key", result.Error(UserError.Failure), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_that_is_not_there_is_said_to_be_missing_and_one_with_no_key_in_it_is_misunderstood()
    {
        using var folder = new TestFolder();
        var key = told.Key("loans", isPublic: false).ToId();
        var missing = await InProcess.RunAsync("book", "read", key, "--peer", "127.0.0.1:1", "--encryption-key-file", Path.Combine(folder.Path, "none"));
        Assert.Contains("The encryption key cannot be read from", missing.Error(UserError.Failure), StringComparison.Ordinal);
        var file = folder.Write("key", "secret-that-is-none");
        var malformed = (await InProcess.RunAsync("book", "read", key, "--peer", "127.0.0.1:1", "--encryption-key-file", file)).Error(UserError.Usage);
        Assert.Contains($"{file} does not contain an encryption key", malformed, StringComparison.Ordinal);
        Assert.DoesNotContain("secret-that-is-none", malformed, StringComparison.Ordinal);
    }

    /// <summary>The full loan book of a stopped node: its key, its encryption key and the keys of its entries.</summary>
    private (string Key, byte[] Secret, List<string> Entries) FullLoans(TestFolder folder)
    {
        using var books = new StoredBooks(folder.Path);
        var book = books.Books.Single(book => book.Kind is { Name: "loans", IsPublic: false });
        var entries = new BookReader(books.Cores.Open(book.Key), book.Encryption).Rows().Select(row => row.Key).ToList();
        Assert.NotEmpty(entries);
        Assert.Equal(told.Key("loans", isPublic: false), book.Key);
        using var derivation = new Corestore(File.ReadAllBytes(Path.Combine(folder.Path, KeyStore.FileName)));
        var organization = new OrganizationFile(folder.Path).Read().Single();
        using var pair = derivation.DeriveKeyPair(
            Corestore.Namespace(Corestore.RootNamespace, "block encryption"), BookCores.NameOf(organization.Id, book.Kind!));
        var secret = new byte[32];
        pair.CopySeed(secret);
        return (book.Key.ToId(), secret, entries);
    }

    /// <summary>Serves every core of a folder, whoever asks.</summary>
    private sealed class BookServer : IAsyncDisposable
    {
        private readonly StoredBooks _books;
        private readonly KeyStore _keys = KeyStore.Ephemeral();
        private readonly ActorSystem _system = ActorSystem.Create("books", FeedDispatcher.Hocon + "\nakka { loglevel = ERROR, stdout-loglevel = OFF, loggers = [] }");

        private BookServer(TestFolder folder) => _books = new StoredBooks(folder.Path);

        public string Endpoint { get; private set; } = "";

        public static async Task<BookServer> StartAsync(TestFolder folder)
        {
            var server = new BookServer(folder);
            var shared = new SharedCores();
            var feeds = server._system.ActorOf(FeedCatalogActor.Props(server._books.Cores, server._keys, shared, server._books.Quarantine));
            foreach (var book in server._books.Books) await feeds.Ask<FeedReplies.Opened>(new FeedCommands.OpenReplica(book.Key, IsShared: true));
            var swarm = server._system.ActorOf(SwarmActor.Props(
                new SwarmSettings { Identity = server._keys.Writer("identity").KeyPair, Published = shared }, feeds));
            server.Endpoint = (await swarm.Ask<SwarmReplies.Listening>(new SwarmCommands.GetEndpoint())).Endpoint.ToString();
            return server;
        }

        public async ValueTask DisposeAsync()
        {
            await _system.Terminate();
            _books.Dispose();
            _keys.Dispose();
        }
    }
}
