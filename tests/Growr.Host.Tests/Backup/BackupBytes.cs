using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using Growr.Features.Backups.Archives;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Backup;

/// <summary>Backups taken apart, and put together wrongly.</summary>
internal static class BackupBytes
{
    public static byte[]? Spoiled(string kind, byte[] whole) =>
        kind switch
        {
            "cut" => whole[..^(whole.Length / 3)],
            "flipped" => ToldFolder.Flip(whole),
            "changed" => Packed([
                .. Entries(whole)
                    .Select(entry => entry.Name == "organizations.json" ? (entry.Name, entry.Content[..^1]) : entry),
            ]),
            "unsigned" => Packed([.. Entries(whole).SkipLast(1)]),
            "summed again" => Packed([
                .. Entries(Summed([.. Entries(whole).SkipLast(2).Where(entry => entry.Name != "organizations.json")])),
                Entries(whole).Last(),
            ]),
            "climbing" => Summed(Entries(whole).First(), ("../climbed", [1])),
            "begun" => whole[..64],
            "empty" => [],
            "text" => "pg_dump: error: connection failed\n"u8.ToArray(),
            "foreign" => Packed(("photo.jpg", [1, 2, 3])),
            "newer" => Packed(
                ("backup.json", Encoding.UTF8.GetBytes("""{"format": 4, "growr": "9.1", "is": "round"}"""))
            ),
            _ => null,
        };

    public static byte[] Decrypted(string path, string passphrase)
    {
        using var plain = new MemoryStream();
        using var file = BackupSource.ByHand(path, () => passphrase).Open();
        file.CopyTo(plain);
        return plain.ToArray();
    }

    public static byte[] Unpacked(byte[] backup)
    {
        using var plain = new MemoryStream();
        using var packed = new GZipStream(new MemoryStream(backup), CompressionMode.Decompress);
        packed.CopyTo(plain);
        return plain.ToArray();
    }

    public static IEnumerable<(string Name, byte[] Content)> Entries(byte[] backup)
    {
        using var tar = new TarReader(new GZipStream(new MemoryStream(backup), CompressionMode.Decompress));
        while (tar.GetNextEntry() is { } entry)
        {
            var content = new byte[entry.Length];
            entry.DataStream?.ReadExactly(content);
            yield return (entry.Name, content);
        }
    }

    public static byte[] Summed(params (string Name, byte[] Content)[] files)
    {
        var sums = files.Select(file => $"{Convert.ToHexStringLower(SHA256.HashData(file.Content))}  {file.Name}\n");
        return Packed([.. files, ("SHA256SUMS", Encoding.UTF8.GetBytes(string.Concat(sums)))]);
    }

    public static byte[] Packed(params (string Name, byte[] Content)[] files)
    {
        var packed = new MemoryStream();
        using (var tar = new TarWriter(new GZipStream(packed, CompressionLevel.Fastest, leaveOpen: true)))
            foreach (var (name, content) in files)
            {
                using var stream = new MemoryStream(content);
                tar.WriteEntry(new PaxTarEntry(TarEntryType.RegularFile, name) { DataStream = stream });
            }
        return packed.ToArray();
    }
}
