using System.Globalization;
using System.Text;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// Reads a tar of plain files, in the two formats that releases have written: pax and GNU. The reader of .NET takes as
/// much memory as a header asks for, and has no setting against that.
/// </summary>
/// <remarks>Source: POSIX.1-2017, pax, "ustar Interchange Format" and "pax Extended Header".</remarks>
/// <param name="ownedTar">The unpacked bytes.</param>
/// <param name="name">What messages call it.</param>
internal sealed class PlainTarReader(Stream ownedTar, string name) : IDisposable
{
    private readonly byte[] _block = new byte[BlockBytes];
    private int _paddingBytes;

    /// <summary>Goes to the next file, once all of the previous one was read.</summary>
    /// <returns>Null at the end.</returns>
    /// <exception cref="UserError">A header is too large, or is not that of a plain file.</exception>
    /// <exception cref="InvalidDataException">It is not a tar.</exception>
    /// <exception cref="EndOfStreamException">It is cut.</exception>
    public TarItem? Next()
    {
        if (NextHeader() is not { } item) return null;
        if (item.Type is LongName or Extended)
        {
            if (item.Length > ArchiveLimits.TarHeaderBytesMax)
                throw ArchiveLimits.TooLarge($"A tar header in {name}", ArchiveLimits.TarHeaderBytesMax);
            _paddingBytes = PaddingAfter(item.Length);
            var text = TextOf(Read((int)item.Length));
            var file = NextHeader() ?? throw Malformed;
            item = item.Type == LongName ? file with { Name = text } : text.Split('\n').Aggregate(file, WithRecord);
        }
        if (item.Type != PlainFile)
            throw new UserError($"{name} has a tar entry of the type {Printable.Text($"{item.Type}")}, but a backup "
                + "may have only plain files, with one extra header each. Use another backup.");
        _paddingBytes = PaddingAfter(item.Length);
        return item.Name.Any(char.IsControl) ? throw Malformed : item;
    }

    /// <summary>The next bytes of the present file.</summary>
    public byte[] Read(int count)
    {
        var bytes = new byte[count];
        ownedTar.ReadExactly(bytes);
        return bytes;
    }

    public void Dispose() => ownedTar.Dispose();

    private TarItem? NextHeader()
    {
        var block = _block.AsSpan();
        ownedTar.ReadExactly(block[.._paddingBytes]);
        ownedTar.ReadExactly(block);
        if (!block.ContainsAnyExcept((byte)0)) return null;
        var checksum = NumberIn(block[ChecksumField]);
        block[ChecksumField].Fill((byte)' ');
        if (checksum != _block.Sum(one => one)) throw Malformed;
        return new((char)block[TypeAt], TextOf(block[NameField]), NumberIn(block[SizeField]));
    }

    private static long NumberIn(ReadOnlySpan<byte> field)
    {
        var digits = field.Trim(" \0"u8);
        if (digits.IsEmpty || digits.ContainsAnyExceptInRange((byte)'0', (byte)'7')) throw Malformed;
        return Convert.ToInt64(TextOf(digits), fromBase: 8);
    }

    // A record is its length, a space, a key, an equals sign and a value.
    private static TarItem WithRecord(TarItem file, string line) => line.Split(' ', 2)[^1].Split('=', 2) switch
    {
        ["path", var path] => file with { Name = path },
        ["size", var size] => long.TryParse(size, NumberStyles.None, CultureInfo.InvariantCulture, out var length)
            ? file with { Length = length }
            : throw Malformed,
        [var key, _] when key.StartsWith("GNU.sparse.", StringComparison.Ordinal) => file with { Type = Sparse },
        _ => file,
    };

    private static string TextOf(ReadOnlySpan<byte> field) => Encoding.UTF8.GetString(field.TrimEnd((byte)0));

    private static int PaddingAfter(long length) => (int)((BlockBytes - length % BlockBytes) % BlockBytes);

    private static InvalidDataException Malformed => new("A header of the tar is damaged.");

    private static readonly Range NameField = ..100, SizeField = 124..136, ChecksumField = 148..156;

    private const int BlockBytes = 512, TypeAt = 156;
    private const char PlainFile = '0', LongName = 'L', Extended = 'x', Sparse = 'S';
}

/// <summary>What the headers of a tar say about one entry.</summary>
internal sealed record TarItem(char Type, string Name, long Length);
