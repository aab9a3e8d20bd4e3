using System.CommandLine;
using System.Security.Cryptography;
using System.Text;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Node.Running;

namespace Growr.Host.Books;

/// <summary>
/// The key of an encrypted book. It comes from a file or the environment, because others can read the list of
/// processes. What was given is never printed.
/// </summary>
internal sealed class EncryptionKeyOption
{
    public const string Variable = "GROWR_ENCRYPTION_KEY";
    private const int FileBytesMax = 4096;

    private readonly Option<string?> _file = new("--encryption-key-file")
    {
        Description = "A file with the key of an encrypted book: 52 characters (z-base-32), 64 (hex) or its 32 bytes; "
            + $"/dev/stdin for standard input. By default, the key is read from {Variable}.",
        HelpName = "PATH",
    };

    public void AddTo(Command command) => command.Options.Add(_file);

    /// <summary>The key's bytes, the caller's to wipe; null when none was given.</summary>
    /// <exception cref="UserError">What was given is no key, or cannot be read.</exception>
    public byte[]? Read(ParseResult arguments)
    {
        if (arguments.GetValue(_file) is { } file) return FromFile(file);
        return Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } variable ? Parse(variable, Variable) : null;
    }

    private static byte[] FromFile(string path)
    {
        var read = new byte[FileBytesMax];
        try
        {
            using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read, bufferSize: 0);
            var bytes = read.AsSpan(0, file.ReadAtLeast(read, read.Length, throwOnEndOfStream: false));
            return bytes.Length == BlockEncryption.KeyBytes ? bytes.ToArray() : Parse(Encoding.ASCII.GetString(bytes), path);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new UserError($"The encryption key cannot be read from {path}: {fault.Message}");
        }
        finally { CryptographicOperations.ZeroMemory(read); }
    }

    private static byte[] Parse(string text, string from)
    {
        text = text.Trim();
        if (text.Length is 52 or 64 && CoreKey.TryParse(text, out var key)) return key.Span.ToArray();
        throw new UserError(
            $"{from} does not contain an encryption key. A key has 32 bytes, written as 52 characters (z-base-32) or "
                + "64 (hex).", UserError.Usage);
    }
}
