using System.IO.Compression;
using System.Text;

namespace Growr.Host.Tests.Backup.Strangers;

/// <summary>Pieces of a tar, with headers that no library would write.</summary>
internal static class TarBytes
{
    public const int BlockBytes = 512, SizeAt = 124, TypeAt = 156, MagicAt = 257;

    public static byte[] Header(char type, string name, long length)
    {
        var header = new byte[BlockBytes];
        Put(0, name);
        Put(SizeAt, Octal(length));
        Put(TypeAt, $"{type}");
        Put(MagicAt, type is 'x' or 'g' ? "ustar\u000000" : "ustar  ");
        FixChecksum(header);
        return header;

        void Put(int at, string text) => Encoding.ASCII.GetBytes(text).CopyTo(header, at);
    }

    public static void FixChecksum(Span<byte> header)
    {
        header.Slice(ChecksumAt, 8).Fill((byte)' ');
        var sum = header[..BlockBytes].ToArray().Sum(one => one);
        Encoding.ASCII.GetBytes($"{Octal(sum)[^6..]}\0").CopyTo(header[ChecksumAt..]);
    }

    public static byte[] Entry(char type, string name, byte[] content) =>
        [.. Header(type, name, content.Length), .. content, .. new byte[-content.Length & (BlockBytes - 1)]];

    public static string Octal(long number) => Convert.ToString(number, toBase: 8).PadLeft(11, '0');

    /// <summary>One member of a gzip file. A reader joins the members, so repeating one costs no compression.</summary>
    public static byte[] Gzip(byte[] bytes)
    {
        var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Optimal)) gzip.Write(bytes);
        return packed.ToArray();
    }

    private const int ChecksumAt = 148;
}
