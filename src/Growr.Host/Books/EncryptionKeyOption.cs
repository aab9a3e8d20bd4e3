using System.CommandLine;
using System.Security.Cryptography;
using System.Text;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Node.Running;

namespace Growr.Host.Books;

/// <summary>
/// The key of an encrypted book. A file or the environment keep it from the list of processes and the shell's history; the
/// option is for trying things out. What was given is never printed.
/// </summary>
internal sealed class EncryptionKeyOption
{
    public const string Variable = "GROWR_ENCRYPTION_KEY";
    private const int FileBytesMax = 4096;

    private readonly Option<string?> _key = new("--encryption-key")
    {
        Description = $"Key of an encrypted book: 52 characters (z-base-32) or 64 (hex). Others can see it in the list of processes; use a file or {Variable} instead.",
        HelpName = "KEY",
    };

    private readonly Option<string?> _file = new("--encryption-key-file")
    {
        Description = "A file with that key, as text or as its 32 bytes; /dev/stdin for standard input.",
        HelpName = "PATH",
    };

    public void AddTo(Command command)
    {
        command.Options.Add(_key);
        command.Options.Add(_file);
    }

    /// <summary>The key's bytes, the caller's to wipe; null when none was given.</summary>
    /// <exception cref="UserError">What was given is no key, cannot be read, or was given twice.</exception>
    public byte[]? Read(ParseResult arguments)
    {
        var (key, file) = (arguments.GetValue(_key), arguments.GetValue(_file));
        if (key is not null && file is not null)
            throw new UserError("Give either --encryption-key or --encryption-key-file, not both.", UserError.Usage);
        if (file is not null) return FromFile(file);
        if (key is not null) return Parse(key, "--encryption-key");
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
