using System.Diagnostics;
using System.Security.Cryptography;
using Growr.Actors.Books;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Log;
using Growr.Node.Running;

namespace Growr.Host.Books;

/// <summary>What is written in a remote book, decrypted when there is a key for it.</summary>
internal sealed class BookContent(RemoteBook book, byte[]? ownedKey) : IDisposable
{
    private BlockEncryption? _encryption;

    public RemoteBook Book => book;

    /// <summary>The entries of the newest version.</summary>
    public List<BookEntryView> Entries(string prefix, ulong? limit) =>
        Read(book.Core.Head.LengthBlocks, tree => tree.Range(BookReader.Below(prefix, limit)).Select(BookEntryView.Of));

    /// <summary>The entries of the newest version of a sparse copy; what it takes to read them is fetched.</summary>
    public async Task<List<BookEntryView>> FetchEntriesAsync(string prefix, ulong? limit, TimeSpan patience, Action<string> tell, CancellationToken stop)
    {
        var (fetched, told) = (0, Stopwatch.GetTimestamp());
        while (true)
        {
            try { return Entries(prefix, limit); }
            catch (BeeBlockMissingException missing)
            {
                if (fetched++ == 0) book.AskAdvice(BookReader.Below(prefix, limit));
                await book.FetchAsync(missing.BlockIndex, patience, stop);
            }
            if (Stopwatch.GetElapsedTime(told) < TimeSpan.FromSeconds(1)) continue;
            tell($"{fetched} blocks were asked for one by one");
            told = Stopwatch.GetTimestamp();
        }
    }

    /// <summary>How many blocks are here.</summary>
    public ulong CountHeld()
    {
        var held = 0UL;
        for (var block = 0UL; block < book.Core.Head.LengthBlocks; block++) held += book.Core.HasBlock(block) ? 1UL : 0;
        return held;
    }

    /// <exception cref="UserError">The core is verified, but no book, or not one that the key opens.</exception>
    public List<BookEntryView> Read(ulong length, Func<BeeTree, IEnumerable<BookEntryView>> read)
    {
        if (length == 0) return [];
        var tree = BeeTree.At(BookReader.Plain(book.Core, _encryption ??= Encryption()), length);
        try { tree.ReadHeader(); }
        catch (BeeCorruptException cause) { throw CannotOpen(cause); }
        try { return [.. read(tree)]; }
        catch (BeeCorruptException cause) { throw new UserError($"{book.Key} is a verified log, but not a book: {cause.Message}"); }
    }

    public void Dispose()
    {
        _encryption?.Dispose();
        CryptographicOperations.ZeroMemory(ownedKey);
    }

    /// <summary>Once blocks are here the manifest is known, which says how the key is used.</summary>
    private BlockEncryption? Encryption()
    {
        if (ownedKey is null) return null;
        var isCompat = Manifest.TryOf(book.Core, out var manifest) && manifest!.IsCompatWith(book.Key);
        return isCompat ? BlockEncryption.ForCompatCore(book.Key, ownedKey) : BlockEncryption.ForCore(book.Key, ownedKey);
    }

    private UserError CannotOpen(BeeCorruptException cause)
    {
        if (ownedKey is null)
            return new UserError($"{book.Key} is a verified log, but not a book: {cause.Message} If it is encrypted, give its key with --encryption-key-file.");
        return new UserError(IsPlain()
            ? $"Book {book.Key} is not encrypted. Leave out the encryption key."
            : $"The encryption key does not open {book.Key}. It belongs to another book, or this log is not a book.");
    }

    private bool IsPlain()
    {
        try
        {
            BeeTree.Newest(new CoreBeeBlocks(book.Core)).ReadHeader();
            return true;
        }
        catch (BeeCorruptException) { return false; }
    }
}
