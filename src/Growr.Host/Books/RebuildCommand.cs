using System.CommandLine;
using System.Globalization;
using Growr.Actors.Feeds;
using Growr.Host.Cli;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Node.Running;

namespace Growr.Host.Books;

/// <summary>
/// <c>growr book rebuild</c>: empties damaged books of a stopped node, so that the next start writes them anew from the journal. Their
/// bytes follow from the journal alone; the node checks that it comes to the head it once signed before it shows them to anybody.
/// </summary>
internal static class RebuildCommand
{
    public static Command Build(TextWriter output, TextWriter errors)
    {
        var keys = new Argument<string[]>("KEY") { Description = "Keys of damaged books, as growr book audit prints "
            + "them.", Arity = ArgumentArity.OneOrMore };
        var data = DataOption.Of("Data folder of a stopped node.");
        var rebuild = new Command("rebuild",
            "Empty damaged books of this node. The next start writes them again from the journal.") { keys, data };
        var owner = new OwnerOptions(rebuild, data);
        rebuild.SetAction((arguments, _) => Task.FromResult(Run(
            [.. arguments.GetValue(keys)!.Select(Arguments.Key)], owner.Read(arguments),
            new Output(output, errors, json: false))));
        return rebuild;
    }

    private static int Run(HashSet<CoreKey> keys, BookOwner owner, Output print)
    {
        var folder = owner.Folder;
        var (cores, rebuilt, kept) = (Path.Combine(folder, NodeFolder.CoresName), Path.Combine(folder, NodeFolder.RebuiltName), FreeName(folder));
        FeedQuarantine quarantine;
        using (var books = new StoredBooks(owner))
        {
            RequireOwn(keys, books);
            foreach (var book in books.Books.Where(book => keys.Contains(book.Key))) RequireInDatabase(book, books);
            quarantine = books.Quarantine;
            // What an earlier rebuild left when it was cut short.
            if (Directory.Exists(rebuilt)) Directory.Delete(rebuilt, recursive: true);
            books.Cores.RewriteWithout(keys, rebuilt);
        }
        Directory.Move(cores, kept);
        Directory.Move(rebuilt, cores);
        FolderFlush.Flush(Path.GetDirectoryName(Path.GetFullPath(cores))!);
        foreach (var key in keys) quarantine.Remove(key);
        print.Say($"{keys.Count} {(keys.Count == 1 ? "book is" : "books are")} empty now. " + (owner.Database is null
            ? $"Start the node to write everything again: growr run --data {folder}"
            : "Start the member to fetch everything from the database."));
        print.Say($"The previous files are in {kept}. Remove them once growr book audit finds no damage.");
        return 0;
    }

    /// <exception cref="UserError">A core is not one that this node can write from its journal.</exception>
    private static void RequireOwn(HashSet<CoreKey> keys, StoredBooks books)
    {
        foreach (var key in keys)
            if (!books.Books.Any(book => book.Key == key && book.Kind is not null))
                throw new UserError($"{key} is not a book that this node writes, so its journal cannot replace it. "
                    + "Restore the folder from a backup.");
    }

    /// <exception cref="UserError">The copy is what keeps the cluster from signing a second version.</exception>
    private static void RequireInDatabase(StoredBook book, StoredBooks books)
    {
        try
        {
            if (books.LengthsOf(book)?.Finding() is { } old)
                throw new UserError(
                    $"{book.Key} cannot be rebuilt, because {old.Text} Restore the newest backup first.");
        }
        catch (CoreDamagedException) { }    // a head that cannot be read proves nothing, and is a reason to rebuild
    }

    private static string FreeName(string folder) => Enumerable.Range(1, int.MaxValue)
        .Select(number => Path.Combine(folder, string.Create(CultureInfo.InvariantCulture, $"{NodeFolder.CoresName}.damaged-{number}")))
        .First(path => !Directory.Exists(path));
}
