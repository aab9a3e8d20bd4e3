using System.IO.Compression;
using System.Text;
using Growr.Features.Backups.Age;
using Growr.Features.Backups.Archives;
using Growr.Host.Tests.Simulation;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;
using static Growr.Host.Tests.Backup.Strangers.TarBytes;

namespace Growr.Host.Tests.Backup.Strangers;

/// <summary>A changed header or entry gives the signed content or a refusal in words, with little memory.</summary>
public sealed class ArchiveFuzzTests
{
    private const long AllocatedBytesMax = ArchiveLimits.CopyPartBytesMax + 2_000_000;

    private static readonly ArchivePart[] Parts =
    [
        new("organizations.json", [.. "[]"u8]),
        new("empty", []),
        new("whole block", new byte[BlockBytes]),
        new($"organizations/{new string('é', 90)}/notes/1.json", [.. """[["Id"],["a"]]"""u8]),
    ];

    private static readonly string[] Sizes =
    [
        Octal(0), Octal(1), Octal(513), Octal(8_001), Octal(1_500_000_000), "777777777777", "           ",
        "-0000000001", "99999999999", "\u0080\0\0\0\u007f\u00ff\u00ff\u00ff\u00ff\u00ff\u00ff\u00ff",
    ];

    private static readonly string[] Records =
    [
        "", "\n", "0 ", "=", "9 path=\n", "14 path=../up\n", "12 path=a\0b\n", "11 size=-1\n", "9 size=0\n",
        "28 size=9223372036854775807\n", "29 size=99999999999999999999\n", "22 GNU.sparse.major=1\n", "99999999999 a=",
    ];

    private readonly Random _dice = new(Depth.Seed);

    [Theory, InlineData(false), InlineData(true)]
    public void A_fuzzed_tar_gives_its_signed_parts_or_is_refused(bool isPax)
    {
        var archive = isPax ? BackupBytes.Packed([.. BackupBytes.Entries(Signed())]) : Signed();
        var tar = new MemoryStream();
        using (var gzip = new GZipStream(new MemoryStream(archive), CompressionMode.Decompress)) gzip.CopyTo(tar);
        Fuzz(archive, () => Gzip(ChangedTar(tar.ToArray())), bytes =>
        {
            using var file = new BackupFile(new("The copy", () => new MemoryStream(bytes)));
            Assert.Equal(Parts.Select(Shown), file.Parts().ToList().Select(Shown));
        });

        static string Shown(ArchivePart part) => $"{part.Name} {Convert.ToHexString(part.Content)}";
    }

    [Fact]
    public void A_fuzzed_age_header_gives_the_content_or_is_refused()
    {
        var key = RecoveryKey.New();
        var encrypted = new MemoryStream();
        using (var writer = new AgeWriter(encrypted, key.Recipient)) writer.Write("content"u8);
        Fuzz(encrypted.ToArray(), () => ChangedLine(encrypted.ToArray()), bytes =>
        {
            using var reader = new StreamReader(new AgeReader(new MemoryStream(bytes), key, "The copy"));
            Assert.Equal("content", reader.ReadToEnd());
        });
    }

    [Fact]
    public void A_header_that_was_changed_by_accident_counts_as_damage_and_not_as_a_limit()
    {
        var header = Header('0', BackupNote.FileName, length: 0);
        header[SizeAt] = (byte)'1';
        var source = new BackupSource("The copy", () => new MemoryStream(Gzip(header)));
        Assert.Contains("damaged", Assert.Throws<UserError>(() => BackupFile.Verify(source, Progress.None)).Message);
    }

    [Theory]
    [InlineData("null")]
    [InlineData("[]")]
    [InlineData("""{"node":"00"}""")]
    [InlineData("""{"node":"00","files":{"primary.key":"AAAA"}}""")]
    [InlineData("""{"node":"00","files":{"primary.key":"KEY","custody/a.json":null}}""")]
    [InlineData("""{"node":"00","files":{"primary.key":"KEY","custody/\u0000":""}}""")]
    public void Keys_of_another_form_are_refused(string json)
    {
        var bytes = Encoding.UTF8.GetBytes(json.Replace("KEY", Convert.ToBase64String(new byte[32])));
        var refusal = Assert.Throws<UserError>(() => NodeKeys.Read(bytes, "The file"));
        Assert.Contains("does not contain the keys", refusal.Message);
    }

    [Fact]
    public void A_file_of_keys_with_a_salt_of_another_length_is_refused()
    {
        using var folder = new TestFolder();
        var head = """{"format":2,"growr":"1.4.0","node":"00","salt":"AAAA"}""";
        var path = folder.Write("keys", $"{head}\n{new string(' ', 100)}");
        Assert.Contains("does not contain the keys",
            Assert.Throws<UserError>(() => KeysFile.Open(path, "four random words here")).Message);
    }

    private static void Fuzz(byte[] whole, Func<byte[]> change, Action<byte[]> read)
    {
        read(whole);
        var refused = 0;
        for (var round = 0; round < Depth.Pick(500, 2_000, 100_000); round++)
        {
            var bytes = change();
            var before = GC.GetAllocatedBytesForCurrentThread();
            var fault = Record.Exception(() => read(bytes));
            var allocated = GC.GetAllocatedBytesForCurrentThread() - before;
            Assert.True(fault is null or UserError && allocated < AllocatedBytesMax,
                $"Seed {Depth.Seed}, round {round}: {allocated} bytes were allocated. {fault}");
            if (fault is not null) refused++;
        }
        Assert.NotEqual(0, refused);
    }

    private static byte[] Signed()
    {
        using var scratch = new TestFolder();
        using var signer = KeyPair.FromSeed(new byte[KeyPair.SeedBytes]);
        var archive = new MemoryStream();
        var note = OversizedArchives.CopyNote with { Node = signer.PublicKey.ToHex() };
        BackupFile.Write(archive, note, Parts, () => [], signer, scratch.Path);
        return archive.ToArray();
    }

    private byte[] ChangedTar(byte[] tar)
    {
        var headers = Enumerable.Range(0, tar.Length / BlockBytes).Select(block => block * BlockBytes)
            .Where(start => tar.AsSpan(start + MagicAt).StartsWith("ustar"u8));
        var at = _dice.Pick([.. headers]);
        switch (_dice.Next(7))
        {
            case 0: tar[at + TypeAt] = (byte)_dice.Pick([.. "\01257xgLKSDMV"]); break;
            case 1: Encoding.Latin1.GetBytes(_dice.Pick(Sizes)).CopyTo(tar, at + SizeAt); break;
            case 2: tar[at + _dice.Next(BlockBytes)] = (byte)_dice.Next(256); break;
            case 3: tar[_dice.Next(tar.Length)] = (byte)_dice.Next(256); break;
            case 4: return tar[.._dice.Next(tar.Length)];
            case 5: return [.. tar[..(at + BlockBytes)], .. tar[at..]];
            default:
                var extra = Entry(_dice.Pick('x', 'L'), "extra", Encoding.UTF8.GetBytes(_dice.Pick(Records)));
                return [.. tar[..at], .. extra, .. tar[at..]];
        }
        FixChecksum(tar.AsSpan(at));
        return tar;
    }

    private byte[] ChangedLine(byte[] file)
    {
        const int headerLines = 4;
        var lines = Encoding.Latin1.GetString(file).Split('\n');
        var at = _dice.Next(headerLines);
        var line = lines[at];
        lines[at] = _dice.Next(5) switch
        {
            0 => line[.._dice.Next(line.Length)],
            1 => line.Insert(_dice.Next(line.Length), _dice.Pick(" ", "\n", "=", "A", "\0", "\u00ff")),
            2 => line + new string('A', _dice.Pick(1, 21, 64, 70_000)),
            3 => string.Join('\n', Enumerable.Repeat(line, _dice.Pick(2, 2_000))),
            _ => $"-> {_dice.Pick("X25519", "X25519 AA", "scrypt AA 99", "a")}\n{_dice.Pick("", "A", "AA")}\n{line}",
        };
        return Encoding.Latin1.GetBytes(string.Join('\n', lines));
    }
}
