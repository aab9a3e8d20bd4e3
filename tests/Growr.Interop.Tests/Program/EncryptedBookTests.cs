using Growr.Host.Tests.Support;
using Growr.Interop.Tests.Support;

namespace Growr.Interop.Tests.Program;

/// <summary>An encrypted book written in JavaScript, read by <c>growr book</c> with its key.</summary>
public sealed class EncryptedBookTests
{
    private static readonly byte[] Key = [.. Enumerable.Range(7, 32).Select(i => (byte)(i * 5))];

    [Fact]
    public async Task Growr_prints_verifies_and_follows_a_book_that_javascript_encrypted()
    {
        await using var peer = new JsPeer();
        var book = await peer.CreateAsync("harvest", Key);
        var state = await book.BatchAsync(["put", "maize", "{\"bags\":12}"], ["put", "millet", "plain text"], ["put", "rice", "7"]);
        using var folder = new TestFolder();
        var file = folder.Write("key", Convert.ToHexStringLower(Key));
        string[] options = ["--peer", $"127.0.0.1:{await peer.ListenAsync()}", "--encryption-key-file", file];

        var read = await GrowrProcess.RunAsync(["book", "read", book.Key, .. options]);
        Assert.Equal(["maize  {\"bags\":12}", "millet  \"plain text\"", "rice  7"], read.Output);
        var verified = (await GrowrProcess.RunAsync(["book", "verify", book.Key, .. options, "--json"])).Json;
        Assert.Equal((3UL, state.TreeHash), (verified.GetProperty("entries").GetUInt64(), verified.GetProperty("treeHash").GetString()));

        await using var follow = GrowrProcess.Start(["book", "follow", book.Key, .. options, "--limit", "4"]);
        for (var entry = 0; entry < 3; entry++) await follow.LineAsync();
        await book.BatchAsync(["put", "beans", "3"]);
        Assert.Equal("beans  3", await follow.LineAsync());
        Assert.Equal(0, (await follow.EndAsync()).ExitCode);
    }

    [Fact]
    public async Task The_wrong_key_and_none_end_with_an_error_and_not_with_garbage()
    {
        await using var peer = new JsPeer();
        var book = await peer.CreateAsync("harvest", Key);
        await book.BatchAsync(["put", "maize", "12"], ["put", "millet", "3"]);
        var tcp = $"127.0.0.1:{await peer.ListenAsync()}";
        using var folder = new TestFolder();
        var file = folder.Write("key", new string('1', 64));
        var wrong = await GrowrProcess.RunAsync("book", "read", book.Key, "--peer", tcp, "--encryption-key-file", file);
        Assert.Contains("The encryption key does not open", wrong.Error(exitCode: 1), StringComparison.Ordinal);
        var none = await GrowrProcess.RunAsync("book", "read", book.Key, "--peer", tcp);
        Assert.Contains("If it is encrypted, give its key", none.Error(exitCode: 1), StringComparison.Ordinal);
    }
}
