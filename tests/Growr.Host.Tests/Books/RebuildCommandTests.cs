using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Books;

/// <summary>A damaged book comes back from the journal, byte for byte.</summary>
public sealed class RebuildCommandTests(ToldFolder told)
{
    [Theory]
    [InlineData('B', 3UL, true)]
    [InlineData('H', null, true)]
    [InlineData('N', 4UL, false)]
    public async Task A_damaged_book_is_written_anew_as_it_was(char kind, ulong? index, bool isPublic)
    {
        using var folder = told.Copy();
        var before = AuditedBooks.Of((await AuditedBooks.AuditAsync(folder.Path)).Json);
        var key = told.Key("loans", isPublic);
        ToldFolder.Change(folder, key, kind, index, bytes => [.. bytes.Select(value => (byte)~value)]);
        await using (var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path }))
            await node.BooksOf(node.Organizations.Single().Id).ShowAsync(BusinessDay.IdOf(node.Organizations.Single().Id), 1);
        Assert.Equal(UserError.Failure, (await AuditedBooks.AuditAsync(folder.Path)).ExitCode);

        var rebuild = await InProcess.RunAsync("book", "rebuild", key.ToId(), "--data", folder.Path);
        Assert.Equal(0, rebuild.ExitCode);
        Assert.Contains("cores.damaged-1", string.Concat(rebuild.Output), StringComparison.Ordinal);
        var emptied = AuditedBooks.Of((await AuditedBooks.AuditAsync(folder.Path)).Json);
        Assert.Equal(0UL, emptied[key.ToId()].Length);
        await AuditedBooks.WriteAsync(folder.Path, before);
        Assert.Equal(before, AuditedBooks.Of((await AuditedBooks.AuditAsync(folder.Path)).Json));
    }

    [Fact, Slow]
    public async Task Books_hurt_by_bits_that_flip_in_the_files_are_rebuilt_together()
    {
        using var folder = told.Copy();
        var before = AuditedBooks.Of((await AuditedBooks.AuditAsync(folder.Path)).Json);
        var table = Directory.GetFiles(Path.Combine(folder.Path, "cores"), "*.sst").OrderByDescending(file => new FileInfo(file).Length).First();
        var bytes = await File.ReadAllBytesAsync(table, TestContext.Current.CancellationToken);
        bytes[bytes.Length / 2] ^= 0x10;
        await File.WriteAllBytesAsync(table, bytes, TestContext.Current.CancellationToken);
        var audit = await AuditedBooks.AuditAsync(folder.Path);
        var damaged = JsonDocument.Parse(audit.Output[0]).RootElement.GetProperty("books").EnumerateArray()
            .Where(book => !book.GetProperty("intact").GetBoolean()).Select(book => book.GetProperty("key").GetString()!).ToList();
        Assert.InRange(damaged.Count, 1, 2);
        Assert.Equal(0, (await InProcess.RunAsync(["book", "rebuild", .. damaged, "--data", folder.Path])).ExitCode);
        await AuditedBooks.WriteAsync(folder.Path, before);
        Assert.Equal(before, AuditedBooks.Of((await AuditedBooks.AuditAsync(folder.Path)).Json));
    }

    [Fact]
    public async Task A_book_of_somebody_else_is_not_emptied()
    {
        using var folder = told.Copy();
        var result = await InProcess.RunAsync("book", "rebuild", new string('a', 64), "--data", folder.Path);
        Assert.Contains("is not a book that this node writes", result.Error(UserError.Failure), StringComparison.Ordinal);
        Assert.False(Directory.Exists(Path.Combine(folder.Path, "cores.damaged-1")));
    }

    [Fact]
    public async Task A_rebuild_that_was_cut_short_is_not_mistaken_for_a_node_without_books()
    {
        using var folder = told.Copy();
        Directory.Move(Path.Combine(folder.Path, "cores"), Path.Combine(folder.Path, "cores.rebuilt"));
        foreach (var command in (string[][])[["run", "--listen", "127.0.0.1:0"], ["book", "audit"]])
            Assert.Contains("A rebuild was interrupted", (await InProcess.RunAsync([.. command, "--data", folder.Path])).Error(UserError.Failure), StringComparison.Ordinal);
    }
}
