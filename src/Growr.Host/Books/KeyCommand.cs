using System.CommandLine;
using System.Security.Cryptography;
using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Host.Cli;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Node.Running;

namespace Growr.Host.Books;

/// <summary><c>growr book key</c>: what it takes to read a full book of this node, to be handed to whoever is to read it.</summary>
internal static class KeyCommand
{
    public static Command Build(TextWriter output, TextWriter errors)
    {
        var book = new Argument<string>("BOOK") { Description = "Name of a full book, such as loans, or its key." };
        var data = DataOption.Of("Data folder of the node.");
        var file = new Option<string?>("--file") { Description = "Write the encryption key to this new file, which "
            + "only you can read, instead of printing it.", HelpName = "PATH" };
        var json = new Option<bool>("--json") { Description = "Print one JSON object, for programs." };
        var command = new Command("key", "Print the key and the encryption key of a full book of this node.") { book,
            data, file, json };
        var owner = new OwnerOptions(command, data);
        command.SetAction((arguments, _) => Task.FromResult(Run(
            arguments.GetValue(book)!, owner.Read(arguments),
            arguments.GetValue(file), new Output(output, errors, arguments.GetValue(json)), errors)));
        return command;
    }

    private static int Run(string nameOrKey, BookOwner owner, string? file, Output print, TextWriter errors)
    {
        using var keys = owner.OpenKeys();
        var books = Find(nameOrKey, owner, keys);
        if (file is not null && books.Count > 1)
            throw new UserError($"{books.Count} organizations of this node have a book {nameOrKey}. Name one by its "
                + $"key: {string.Join(", ", books.Select(book => $"{book.Key} of {book.Organization}"))}.");
        if (file is not null) Write(file, books[0].EncryptionKey);
        errors.WriteLine("Anyone with the encryption key can read the whole book, future entries included, and you "
            + "cannot take the key back. Give it only to people who may read everything, over a safe channel.");
        if (print.IsJson) print.Json(new
        {
            books = books.Select(book => new
            {
                organization = book.Organization, name = book.Name, key = book.Key.ToId(), keyHex = book.Key.ToHex(), encryptionKey = file is null ? book.EncryptionKey : null,
            }),
        });
        foreach (var book in books)
        {
            print.Say($"{book.Name} of {book.Organization}");
            print.Say($"  key             {book.Key.ToId()}");
            print.Say($"  encryption key  {(file is null ? book.EncryptionKey : $"in {file}")}");
        }
        print.Progress("To read the book from a node that runs with --share-full-books: growr book read KEY --peer "
            + "HOST:PORT --encryption-key-file PATH");
        return 0;
    }

    /// <exception cref="UserError">There is none.</exception>
    private static List<FullBook> Find(string nameOrKey, BookOwner owner, KeyStore keys)
    {
        var byKey = CoreKey.TryParse(nameOrKey, out var key);
        var books = (
            from organization in owner.Organizations(keys)
            from kind in AllBooks.Kinds
            where !kind.IsPublic
            let name = BookCores.NameOf(organization.Id, kind, organization.BookEdition)
            let core = keys.Writer(name).CoreKey
            where byKey ? core == key : kind.Name == nameOrKey
            select new FullBook(organization.Label, kind.Name, core, EncryptionKey(keys, name))).ToList();
        return books.Count > 0 ? books : throw new UserError(
            $"This node has no full book {nameOrKey}. Names are {string.Join(", ", AllBooks.Kinds.Select(kind => kind.Name).Distinct())}; public books are read without an encryption key.");
    }

    private static string EncryptionKey(KeyStore keys, string name)
    {
        Span<byte> key = stackalloc byte[BlockEncryption.KeyBytes];
        keys.CopyEncryptionKey(name, key);
        try { return ZBase32.Encode(key); }
        finally { CryptographicOperations.ZeroMemory(key); }
    }

    private static void Write(string path, string key)
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows()) options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        try
        {
            using var file = new StreamWriter(path, options);
            file.WriteLine(key);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new UserError($"The encryption key cannot be written to {path}: {fault.Message} Name a file that does not exist yet.");
        }
    }

    private sealed record FullBook(string Organization, string Name, CoreKey Key, string EncryptionKey);
}
