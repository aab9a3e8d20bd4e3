using System.Text;
using Growr.Actors.Common;
using Growr.Features.Backups;
using Growr.Features.Backups.Age;
using Growr.Features.Backups.Archives;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Backup.Strangers.TarBytes;

namespace Growr.Host.Tests.Backup.Strangers;

/// <summary>Makes files that are small on the disk, and would take gigabytes to read.</summary>
internal sealed class OversizedArchives : IDisposable
{
    private const int Megabyte = 1 << 20;
    private const long Huge = 1500L * Megabyte;

    private static readonly BackupName Name = new("0a0a0a0a", 1, DateTimeOffset.UnixEpoch, "11111111", false);

    private readonly TestFolder _folder = new();
    private readonly RecoveryKey _key = RecoveryKey.New();

    public static BackupNote NodeNote => new() { Format = 2, Growr = "1.4.0", At = Name.At, Node = "00" };

    public static BackupNote CopyNote => NodeNote with
    {
        Format = BackupNote.FilteredFormat,
        Filter = new Dictionary<string, string> { [BackupNote.OrganizationFilter] = Ids.NewRandom() },
    };

    public string PathOf(string name) => Path.Combine(_folder.Path, name);

    /// <returns>The arguments with which a command opens it.</returns>
    public string[] Make(string kind) =>
    [
        Write(kind),
        "--recovery-key-file", _folder.Write("key", _key.Reveal()),
        "--passphrase-file", _folder.Write("passphrase", "four random words here"),
    ];

    public void Dispose() => _folder.Dispose();

    private string Write(string kind) => kind switch
    {
        "long name" => Archive(CopyNote, 'L', "././@LongLink", Huge),
        "long name at the start" => Automatic(Filled(Header('L', "././@LongLink", Huge), Huge)),
        "long link" => Archive(CopyNote, 'K', "././@LongLink", Huge),
        "extended header" => Archive(CopyNote, 'x', "PaxHeaders", Huge),
        "global header" => Archive(CopyNote, 'g', "PaxHeaders", Huge),
        "chain of headers" => Automatic(Repeated(Start(CopyNote), Entry('x', "PaxHeaders", [.. "6 a=b\n"u8]), Huge)),
        "sparse entry" => Archive(CopyNote, 'S', "sparse", Huge),
        "sparse entry of pax" => Extended("34 GNU.sparse.realsize=1572864000\n"),
        "size in an extended header" => Extended("19 size=1572864000\n"),
        "note" => Automatic(Filled(Header('0', BackupNote.FileName, 30 * Megabyte), 30 * Megabyte)),
        "list of damage" => Archive(NodeNote, '0', "damage.json", 500 * Megabyte),
        "list of sums" => Archive(CopyNote, '0', "SHA256SUMS", Huge),
        "entry of a copy" => Archive(CopyNote, '0', "organizations.json", Huge),
        "entry of a node" => Archive(NodeNote, '0', "organizations.json", Huge),
        "entry of 500 MB" => Archive(NodeNote, '0', "organizations.json", 500 * Megabyte),
        "number of entries" => Automatic(Repeated(Start(CopyNote), Header('0', "empty", 0), Huge)),
        "age header" => Keys(file => file.Write(Encoding.ASCII.GetBytes(
            $"age-encryption.org/v1\n{string.Concat(Enumerable.Repeat("-> other\n\n", 100_000))}"))),
        "number of keys" => Keys(file => Encrypt(file, [KeysWith(emptyFiles: 100_000)])),
        "keys" => Keys(file => file.SetLength(Huge)),
        "keys of 900 MB" => Keys(file => file.SetLength(900_000_000)),
        "keys that swell" => Keys(file => Encrypt(file,
            [[.. "{\"node\":\"\\n"u8], .. Enumerable.Repeat(Spaces(), 150), [.. "\"}"u8]])),
        "keys by hand" => ByHand(Huge),
        "keys of 900 MB by hand" => ByHand(900_000_000),
        _ => throw new ArgumentException($"There is no kind {kind}.", nameof(kind)),
    };

    private string Archive(BackupNote note, char type, string name, long length) =>
        Automatic(Filled([.. Start(note), .. Header(type, name, length)], length));

    private string Extended(string line) => Automatic(Filled(
        [.. Start(CopyNote), .. Entry('x', "PaxHeaders", Encoding.ASCII.GetBytes(line)), .. Header('0', "a", 0)],
        Huge));

    private string Automatic(IEnumerable<byte[]> archive)
    {
        Encrypt(File.Create(PathOf(Name.Archive)), archive);
        Encrypt(File.Create(PathOf(Name.Keys)), [KeysWith(emptyFiles: 0)]);
        return _folder.Path;
    }

    private string Keys(Action<FileStream> write)
    {
        var place = Automatic([Gzip(Start(CopyNote))]);
        using var file = File.Create(PathOf(Name.Keys));
        write(file);
        return place;
    }

    private string ByHand(long keysBytes)
    {
        File.WriteAllBytes(PathOf("copy.tar.gz"), Gzip(Start(CopyNote)));
        using var keys = File.Create(PathOf("copy.tar.gz.keys"));
        keys.Write("""{"format":2,"growr":"1.4.0","node":"00","salt":"AAAAAAAAAAAAAAAAAAAAAA=="}"""u8);
        keys.Write("\n"u8);
        keys.SetLength(keysBytes);
        return PathOf("copy.tar.gz");
    }

    private void Encrypt(Stream ownedFile, IEnumerable<byte[]> pieces)
    {
        using var file = new AgeWriter(ownedFile, _key.Recipient);
        foreach (var piece in pieces) file.Write(piece);
    }

    private static byte[] KeysWith(int emptyFiles)
    {
        var files = Enumerable.Range(0, emptyFiles).ToDictionary(number => $"{number}", _ => Array.Empty<byte>());
        files["primary.key"] = new byte[32];
        var json = new MemoryStream();
        new NodeKeys(Name.At, NodeNote.Node, files).Write(json);
        return json.ToArray();
    }

    private static byte[] Start(BackupNote note) => Entry('0', BackupNote.FileName, note.Encode());

    private static byte[] Spaces() => Encoding.ASCII.GetBytes(new string(' ', Megabyte));

    private static IEnumerable<byte[]> Filled(byte[] start, long length) => Repeated(start, Spaces(), length);

    private static IEnumerable<byte[]> Repeated(byte[] start, byte[] piece, long length)
    {
        var megabyte = Gzip([.. Enumerable.Repeat(piece, Megabyte / piece.Length).SelectMany(bytes => bytes)]);
        return Enumerable.Repeat(megabyte, (int)(length / Megabyte)).Prepend(Gzip(start));
    }
}
