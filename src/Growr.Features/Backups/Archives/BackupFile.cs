using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Growr.Hypercore.Crypto;
using static Growr.Features.Backups.Archives.ArchiveLimits;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// An archive as one file that other programs can open, too. It is a compressed tar with a <see cref="BackupNote"/>,
/// the parts, the damage that was found in them, the SHA-256 of all these as sha256sum writes it, and the node's
/// signature of that list. Without that end it is not a backup.
/// </summary>
internal sealed class BackupFile : IDisposable
{
    private readonly string _name;
    private readonly PlainTarReader _tar;
    private readonly IncrementalHash _sums = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private BackupNote? _note;
    private long _entries, _bytes, _sumsBytes;

    public BackupFile(BackupSource backup)
    {
        _name = backup.Name;
        _tar = new(new GZipStream(backup.Open(), CompressionMode.Decompress), _name);
    }

    /// <summary>Its damage is known once all parts were read.</summary>
    /// <exception cref="UserError">It is newer than this program, or not a backup.</exception>
    public BackupNote Note => _note ??= Next() is { Name: BackupNote.FileName } first
        && BackupNote.Decode(Whole(first), _name) is { } note ? note : throw Damaged();

    /// <param name="to">Stays open.</param>
    /// <param name="note">What it is.</param>
    /// <param name="parts">Are read once, and not kept.</param>
    /// <param name="damage">Is asked after the last part.</param>
    /// <param name="node">Signs it.</param>
    /// <param name="scratch">A folder for the list of sums, which grows with the node.</param>
    /// <returns>Its <see cref="BackupNote.Hash"/>.</returns>
    public static string Write(
        Stream to, BackupNote note, IEnumerable<ArchivePart> parts, Func<IReadOnlyList<string>> damage, KeyPair node,
        string scratch)
    {
        using var sums = File.Create(Path.Combine(scratch, SumsName));
        using var tar = new TarWriter(new GZipStream(to, Compression, leaveOpen: true), TarEntryFormat.Gnu);
        AddSummed(new(BackupNote.FileName, note.Encode()));
        foreach (var part in parts) AddSummed(part);
        AddSummed(new(DamageName, JsonSerializer.SerializeToUtf8Bytes(damage())));
        sums.Position = 0;
        Add(SumsName, sums);
        sums.Position = 0;
        var hash = SHA256.HashData(sums);
        Add(SignatureName, new MemoryStream(node.Sign(Signed(hash))));
        return Convert.ToHexStringLower(hash);

        void AddSummed(ArchivePart part)
        {
            sums.Write(Line(SHA256.HashData(part.Content), part.Name));
            Add(part.Name, new MemoryStream(part.Content));
        }

        void Add(string name, Stream content) => tar.WriteEntry(
            new GnuTarEntry(TarEntryType.RegularFile, name) { Mode = PrivateFile.OwnerOnly, DataStream = content });
    }

    /// <summary>Reads all of it, and checks its sums and its signature.</summary>
    /// <exception cref="UserError">It is damaged, incomplete, newer than this program, or something else.</exception>
    public static BackupNote Verify(BackupSource backup, Progress progress)
    {
        using var file = new BackupFile(backup);
        foreach (var _ in progress.Over(file.Parts(), "Reading the backup")) { }
        return file.Note;
    }

    /// <summary>Reads on to the end. The large files of the first format come in pieces with the same name.</summary>
    /// <exception cref="UserError">It is damaged or incomplete. This may be found only after the last part.</exception>
    public IEnumerable<ArchivePart> Parts()
    {
        var note = Note;
        TarItem entry;
        while ((entry = Next() ?? throw Damaged()).Name != SumsName)
            if (entry.Name == DamageName)
                _note = note with { Damage = DamageIn(entry) ?? throw Damaged() };
            else if (!note.IsFirstFormat) yield return new(entry.Name, Whole(entry));
            else foreach (var piece in Pieces(entry)) yield return new(entry.Name, piece);
        var sums = HashOfSums(entry);
        if (!sums.SequenceEqual(_sums.GetCurrentHash()) || !(note.IsFirstFormat || IsSigned(sums))
            || Next() is not null)
            throw Damaged();
        _note = Note with { Hash = Convert.ToHexStringLower(sums) };
    }

    public void Dispose()
    {
        _tar.Dispose();
        _sums.Dispose();
    }

    private bool IsSigned(byte[] sums) => Next() is { Name: SignatureName } last && Reading(() =>
        KeyPair.Verify(new PublicKey(Convert.FromHexString(Note.Node)), Signed(sums), Whole(last)));

    private string[]? DamageIn(TarItem entry) => Reading(() => JsonSerializer.Deserialize<string[]>(Whole(entry)));

    private TarItem? Next()
    {
        if (Reading(_tar.Next) is not { } entry) return null;
        if (!ArchivePart.IsInside(entry.Name)) throw Damaged();
        if (_note?.Organization is not null) CountInCopy(entry);
        return entry;
    }

    private void CountInCopy(TarItem entry)
    {
        _bytes += Math.Min(entry.Length, CopyBytesMax);
        if (_bytes > CopyBytesMax || (entry.Length > CopyPartBytesMax && entry.Name != SumsName))
            throw new UserError($"{_name} is larger than a copy may be: {CopyBytesMax / 1_000_000_000} GB unpacked, "
                + $"and {CopyPartBytesMax / 1_000_000} MB for one entry.");
        if (++_entries > SmallItemsMax + _bytes / BytesPerEntry)
            throw new UserError($"{_name} has more entries than a copy may have: {SmallItemsMax}, and one more for "
                + $"each {BytesPerEntry / 1000} KB.");
    }

    private byte[] Whole(TarItem entry)
    {
        var isManifest = entry.Name is BackupNote.FileName or DamageName or SignatureName;
        RequireSize(Label(entry), entry.Length, isManifest ? ManifestBytesMax : NodePartBytesMax);
        return Pieces(entry, (int)NodePartBytesMax).Single();
    }

    // The right list has one line for each entry that was read.
    private byte[] HashOfSums(TarItem entry)
    {
        var bytesMax = Math.Max(_sumsBytes, ManifestBytesMax);
        if (entry.Length > bytesMax) throw TooLarge(Label(entry), bytesMax);
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var piece in Content(entry, PieceBytes)) hash.AppendData(piece);
        return hash.GetHashAndReset();
    }

    private IEnumerable<byte[]> Pieces(TarItem entry, int bytesMax = PieceBytes)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var piece in Content(entry, bytesMax))
        {
            hash.AppendData(piece);
            yield return piece;
        }
        var line = Line(hash.GetHashAndReset(), entry.Name);
        _sums.AppendData(line);
        _sumsBytes += line.Length;
    }

    // An empty file is one empty piece.
    private IEnumerable<byte[]> Content(TarItem entry, int bytesMax)
    {
        var left = entry.Length;
        do
        {
            var count = (int)Math.Min(left, bytesMax);
            yield return Reading(() => _tar.Read(count));
            left -= count;
        }
        while (left > 0);
    }

    private string Label(TarItem entry) => $"The entry {Printable.Text(entry.Name)} of {_name}";

    private T Reading<T>(Func<T> read)
    {
        try { return read(); }
        catch (Exception damage) when (damage is InvalidDataException or EndOfStreamException or JsonException
            or FormatException or ArgumentException or OverflowException or NotSupportedException
            or InvalidOperationException)
        {
            throw Damaged();
        }
    }

    private UserError Damaged() => new(_note is null
        ? $"{_name} is not a backup, or its beginning is damaged. Name a file that growr backup has written."
        : $"{_name}, made at {_note.Moment}, is damaged or incomplete. Use another backup.");

    private static byte[] Line(byte[] hash, string name) =>
        Encoding.UTF8.GetBytes($"{Convert.ToHexStringLower(hash)}  {name}\n");

    private static byte[] Signed(byte[] sums) => [.. "growr/backup/v2\0"u8, .. sums];

    private const string DamageName = "damage.json", SumsName = "SHA256SUMS", SignatureName = "SHA256SUMS.sig";
    private const int PieceBytes = 1 << 16;
    private static readonly ZLibCompressionOptions Compression = new() { CompressionLevel = 2 };
}
