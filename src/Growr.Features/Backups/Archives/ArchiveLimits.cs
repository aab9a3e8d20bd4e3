using System.Text.Json;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// How large the pieces of an archive and its keys may be. Anybody can make and sign such files, so each size is
/// checked before memory is taken for it.
/// </summary>
internal static class ArchiveLimits
{
    // LIMIT: What a row or a list among the keys becomes in memory is not known beforehand. If that exceeds the
    // heap, the command ends with the message about memory, and has loaded nothing.

    /// <summary>A long name or an extended header of the tar. Growr's own have a few hundred bytes.</summary>
    public const int TarHeaderBytesMax = 8_000;

    /// <summary>The note, the damage and the signature. It is enough for 100,000 findings or data keys.</summary>
    public const long ManifestBytesMax = 16_000_000;

    /// <summary>The limits of a copy, unpacked. An entry is held in memory, and all of them go to a disk.</summary>
    public const long CopyPartBytesMax = 32_000_000, CopyBytesMax = 100_000_000_000;

    /// <summary>A value of two bytes takes about fifty in memory.</summary>
    public const int CopyPartValuesMax = 2_000_000;

    public const long NodePartBytesMax = 1 << 29;

    public const int KeysBytesMax = 1_000_000_000;

    /// <summary>A copy can have so many entries, and its keys so many files, however small these are.</summary>
    public const int SmallItemsMax = 10_000;

    /// <summary>Each further one needs so many bytes of content. Growr's own are at least twice as large.</summary>
    public const int BytesPerEntry = 4_000, BytesPerKey = 64;

    // Bytes are held as they are read, and as they are parsed. A higher number would refuse backups that can fit.
    private const int TimesInMemory = 2;

    private const long Megabyte = 1_000_000;

    /// <summary>Checks the size of something that is read into memory as a whole.</summary>
    /// <param name="what">Begins the message.</param>
    /// <param name="bytes">Its size.</param>
    /// <param name="bytesMax">Its limit on any machine.</param>
    /// <exception cref="UserError">It is above that limit, or cannot fit into this program's memory.</exception>
    public static void RequireSize(string what, long bytes, long bytesMax)
    {
        if (bytes > bytesMax) throw TooLarge(what, bytesMax);
        if (bytes <= Megabyte) return;
        var memory = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;
        if (bytes > memory / TimesInMemory)
            throw new UserError($"{what} has {bytes / Megabyte} MB, and the limit is "
                + $"{memory / TimesInMemory / Megabyte} MB with {memory / Megabyte} MB of memory. If you trust the "
                + "file, give growr more memory.");
    }

    public static UserError TooLarge(string what, long bytesMax) => new($"{what} is larger than the limit of "
        + (bytesMax < Megabyte ? $"{bytesMax / 1000} KB" : $"{bytesMax / Megabyte} MB") + ". Use another backup.");

    /// <summary>Counts the files of keys before they are parsed. Their names and their Base64 have no commas.</summary>
    /// <exception cref="UserError">There are too many.</exception>
    public static void RequireKeyCount(string name, ReadOnlySpan<byte> json)
    {
        if (json.Count((byte)',') > SmallItemsMax + json.Length / BytesPerKey)
            throw new UserError($"{name} has too many keys. The limit is {SmallItemsMax}, and one more for each "
                + $"{BytesPerKey} bytes. Use another backup.");
    }

    /// <exception cref="JsonException">It is large, and not JSON.</exception>
    public static bool HasTooManyValues(ReadOnlySpan<byte> json)
    {
        if (json.Length <= CopyPartValuesMax) return false;
        var reader = new Utf8JsonReader(json, new JsonReaderOptions { MaxDepth = RowBatch.DepthMax });
        for (var count = 1; reader.Read(); count++)
            if (count > CopyPartValuesMax) return true;
        return false;
    }
}
