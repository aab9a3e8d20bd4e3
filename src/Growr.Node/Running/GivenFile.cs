using System.Globalization;
using System.Text;

namespace Growr.Node.Running;

/// <summary>Reads files that people name on the command line.</summary>
internal static class GivenFile
{
    /// <summary>The bytes as they are.</summary>
    /// <exception cref="UserError">It is not there, is a folder, is too large, or may not be read.</exception>
    public static byte[] Bytes(string path, int bytesMax = BytesMax)
    {
        using var file = Open(path);
        if (file.Length > bytesMax)
            throw new UserError($"{path} has more than {bytesMax.ToString(CultureInfo.InvariantCulture)} bytes, "
                + "which is too large for this.");
        return Read(file, file.Length);
    }

    /// <summary>The first bytes, or all of a shorter file.</summary>
    /// <exception cref="UserError">It is not there, is a folder, or may not be read.</exception>
    public static byte[] Start(string path, int bytesMax)
    {
        using var file = Open(path);
        return Read(file, Math.Min(file.Length, bytesMax));
    }

    /// <summary>The size in bytes, also behind a symbolic link.</summary>
    /// <exception cref="UserError">It is not there, is a folder, or may not be read.</exception>
    public static long Length(string path)
    {
        using var file = Open(path);
        return file.Length;
    }

    /// <summary>The text of a file, as UTF-8 without a byte order mark. Editors and shells of Windows write one, or UTF-16.</summary>
    /// <inheritdoc cref="Bytes"/>
    public static byte[] Text(string path, int bytesMax = BytesMax)
    {
        var bytes = Bytes(path, bytesMax);
        return bytes switch
        {
            [0xEF, 0xBB, 0xBF, ..] => bytes[3..],
            [0xFF, 0xFE, ..] => Encoding.Convert(Encoding.Unicode, Encoding.UTF8, bytes[2..]),
            [0xFE, 0xFF, ..] => Encoding.Convert(Encoding.BigEndianUnicode, Encoding.UTF8, bytes[2..]),
            _ => bytes,
        };
    }

    private static FileStream Open(string path)
    {
        if (Directory.Exists(path))
            throw new UserError($"{path} is a folder. Name a file.");
        try { return File.OpenRead(path); }
        catch (Exception fault) when (fault is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new UserError($"There is no file {path}.");
        }
        catch (UnauthorizedAccessException)
        {
            throw new UserError($"{path} cannot be read. Allow the user who runs growr to read it.");
        }
    }

    private static byte[] Read(FileStream file, long count)
    {
        var bytes = new byte[count];
        file.ReadExactly(bytes);
        return bytes;
    }

    private const int BytesMax = 64 * 1024 * 1024;
}
