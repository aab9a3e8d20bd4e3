using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Growr.Hypercore.Crypto;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// An archive as one file that other programs can open, too. It is a compressed tar with a <see cref="BackupNote"/>,
/// the parts, the damage that was found in them, the SHA-256 of all these as sha256sum writes it, and the node's
/// signature of that list. Without that end it is not a backup.
/// </summary>
internal sealed class BackupFile : IDisposable
{
    /// <summary>The limits of a copy, unpacked. An entry is held in memory, and all of them go to a disk.</summary>
    public const long CopyPartBytesMax = 32_000_000, CopyBytesMax = 100_000_000_000;

    private readonly string _name;
    private readonly TarReader _tar;
    private readonly IncrementalHash _sums = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private BackupNote? _note;
    private long _bytes;

    public BackupFile(BackupSource backup) =>
        (_name, _tar) = (backup.Name, new TarReader(new GZipStream(backup.Open(), CompressionMode.Decompress)));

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
        TarEntry entry;
        while ((entry = Next() ?? throw Damaged()).Name != SumsName)
            if (entry.Name == DamageName)
                _note = note with { Damage = DamageIn(entry) ?? throw Damaged() };
            else if (!note.IsFirstFormat) yield return new(entry.Name, Whole(entry));
            else foreach (var piece in Pieces(entry)) yield return new(entry.Name, piece);
        var sums = Reading(() => SHA256.HashData(entry.DataStream ?? Stream.Null));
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

    private string[]? DamageIn(TarEntry entry) => Reading(() => JsonSerializer.Deserialize<string[]>(Whole(entry)));

    private TarEntry? Next()
    {
        if (Reading(() => _tar.GetNextEntry()) is not { } entry) return null;
        if (!ArchivePart.IsInside(entry.Name) || (_note is null && entry.Length > CopyPartBytesMax)) throw Damaged();
        _bytes += Math.Clamp(entry.Length, EntryBytesMin, CopyBytesMax);
        var isTooLarge = _bytes > CopyBytesMax || (entry.Length > CopyPartBytesMax && entry.Name != SumsName);
        return _note?.Organization is null || !isTooLarge ? entry : throw new UserError(
            $"{_name} is larger than a copy may be: {CopyBytesMax / 1_000_000_000} GB unpacked, and "
            + $"{CopyPartBytesMax / 1_000_000} MB for one entry.");
    }

    private byte[] Whole(TarEntry entry) =>
        entry.Length <= PartBytesMax ? Pieces(entry, PartBytesMax).Single() : throw Damaged();

    private IEnumerable<byte[]> Pieces(TarEntry entry, int bytesMax = PieceBytes)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var (content, left) = (entry.DataStream ?? Stream.Null, entry.Length);
        do
        {
            var piece = new byte[Math.Min(left, bytesMax)];
            left -= Reading(() => content.ReadAtLeast(piece, piece.Length));
            hash.AppendData(piece);
            yield return piece;
        }
        while (left > 0);
        _sums.AppendData(Line(hash.GetHashAndReset(), entry.Name));
    }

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
    private const int PartBytesMax = 1 << 29, PieceBytes = 1 << 16, EntryBytesMin = 1 << 12;
    private static readonly ZLibCompressionOptions Compression = new() { CompressionLevel = 2 };
}
