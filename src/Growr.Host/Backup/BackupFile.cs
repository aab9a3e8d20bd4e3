using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using Growr.Node.Running;

namespace Growr.Host.Backup;

/// <summary>
/// A backup as one file that other programs can open, too: a compressed tar, which begins with <see cref="BackupNote"/>
/// and ends with the SHA-256 of everything before, as sha256sum writes it. Without that end it is not a backup.
/// </summary>
internal static class BackupFile
{
    /// <summary>Writes a file, synced to disk when this returns.</summary>
    /// <param name="path">A file that does not exist yet.</param>
    /// <param name="note">What it is.</param>
    /// <param name="parts">The name of each file in it, and where its bytes are.</param>
    /// <param name="stop">Ends it before it is complete.</param>
    public static void Write(
        string path, BackupNote note, IEnumerable<(string Name, string Source)> parts, CancellationToken stop)
    {
        using var file = PrivateFile.Create(path);
        var sums = new StringBuilder();
        using (var packed = new GZipStream(file, CompressionLevel.Fastest, leaveOpen: true))
        using (var tar = new TarWriter(packed, TarEntryFormat.Pax))
        {
            Add(BackupNote.FileName, new MemoryStream(note.Encode()));
            foreach (var (name, source) in parts)
            {
                stop.ThrowIfCancellationRequested();
                Add(name, PrivateFile.Read(source));
            }
            Add(SumsName, new MemoryStream(Encoding.UTF8.GetBytes(sums.ToString())));

            void Add(string name, Stream content)
            {
                using (content)
                {
                    sums.Append(Line(SHA256.HashData(content), name));
                    content.Position = 0;
                    var entry = new PaxTarEntry(TarEntryType.RegularFile, name) { Mode = PrivateFile.OwnerOnly };
                    entry.DataStream = content;
                    tar.WriteEntry(entry);
                }
            }
        }
        file.Flush(flushToDisk: true);
    }

    /// <summary>Reads all of it and compares every file with its hash.</summary>
    /// <exception cref="UserError">It is damaged, incomplete, newer than this program, or something else.</exception>
    public static BackupNote Verify(string path, CancellationToken stop) => Read(path, _ => Stream.Null, stop);

    /// <summary>Puts the files into a folder.</summary>
    /// <inheritdoc cref="Verify"/>
    public static BackupNote Extract(string path, string folder, CancellationToken stop)
    {
        return Read(path, Target, stop);

        Stream Target(string name)
        {
            var target = Path.Combine(folder, name);
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            return PrivateFile.Create(target);
        }
    }

    private static BackupNote Read(string path, Func<string, Stream> target, CancellationToken stop)
    {
        BackupNote? note = null;
        try
        {
            using var file = Open(path);
            using var tar = new TarReader(new GZipStream(file, CompressionMode.Decompress));
            var sums = new StringBuilder();
            while (tar.GetNextEntry() is { } entry)
            {
                stop.ThrowIfCancellationRequested();
                var content = entry.DataStream ?? Stream.Null;
                if (note is null)
                {
                    if (entry.Name != BackupNote.FileName || entry.Length > NoteBytesMax) break;
                    var bytes = new byte[entry.Length];
                    content.ReadExactly(bytes);
                    if ((note = BackupNote.Decode(bytes, path)) is null) break;
                    sums.Append(Line(SHA256.HashData(bytes), entry.Name));
                }
                else if (entry.Name == SumsName)
                {
                    using var written = new StreamReader(content, Encoding.UTF8);
                    if (written.ReadToEnd() != sums.ToString() || tar.GetNextEntry() is not null) break;
                    return note;
                }
                // A name that leads out of the folder was written by somebody else.
                else if (Path.IsPathRooted(entry.Name) || entry.Name.Split('/', '\\').Contains("..")) break;
                else sums.Append(Line(Copy(content, target(entry.Name), stop), entry.Name));
            }
        }
        catch (Exception damage) when (damage is InvalidDataException or EndOfStreamException) { }
        throw new UserError(note is null
            ? $"{path} is not a backup, or its beginning is damaged. Name a file that growr backup has written."
            : $"{path}, made at {note.Moment}, is damaged or incomplete. Use another backup.");
    }

    private static byte[] Copy(Stream content, Stream ownedTarget, CancellationToken stop)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        using (ownedTarget)
        {
            var buffer = new byte[BufferBytes];
            for (int read; (read = content.Read(buffer)) > 0;)
            {
                stop.ThrowIfCancellationRequested();
                hash.AppendData(buffer.AsSpan(0, read));
                ownedTarget.Write(buffer.AsSpan(0, read));
            }
            if (ownedTarget is FileStream file) file.Flush(flushToDisk: true);
        }
        return hash.GetHashAndReset();
    }

    private static FileStream Open(string path)
    {
        if (Directory.Exists(path)) throw new UserError($"{path} is a folder. Name a backup in it.");
        try { return PrivateFile.Read(path); }
        catch (Exception fault) when (fault is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new UserError($"There is no file {path}.");
        }
    }

    private static string Line(byte[] hash, string name) => $"{Convert.ToHexStringLower(hash)}  {name}\n";

    private const string SumsName = "SHA256SUMS";
    private const int NoteBytesMax = 1 << 20;
    private const int BufferBytes = 1 << 17;
}
