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
        if (Directory.Exists(path))
            throw new UserError($"{path} is a folder. Name a file.");
        try
        {
            using var file = File.OpenRead(path);
            if (file.Length > bytesMax)
                throw new UserError(
                    $"{path} has more than {bytesMax.ToString(CultureInfo.InvariantCulture)} bytes, which is too large for this."
                );
            var bytes = new byte[file.Length];
            file.ReadExactly(bytes);
            return bytes;
        }
        catch (Exception fault) when (fault is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new UserError($"There is no file {path}.");
        }
        catch (UnauthorizedAccessException)
        {
            throw new UserError($"{path} cannot be read. Allow the user who runs growr to read it.");
        }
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

    private const int BytesMax = 64 * 1024 * 1024;
}
