using System.Security.Cryptography;
using System.Text.Json;
using Growr.Features.Core.Metering;

namespace Growr.Features.Backups.Archives;

/// <summary>A hash that is the same for two archives, full or not, if the node has not changed between them.</summary>
internal sealed class ContentFingerprint : IDisposable
{
    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);

    public IEnumerable<ArchivePart> Over(IEnumerable<ArchivePart> parts)
    {
        foreach (var part in parts)
        {
            // The index stands for the history, and the table of heads for the files of RocksDB, which always differ.
            // Usage grows even while people only read, which is not worth a backup.
            if (!part.IsHistory && part.Table is not (BackupRow.Table or UsageRow.Table)
                && Path.GetDirectoryName(part.Name) != NodeFolder.CoresName)
                _hash.AppendData(part.Content);
            yield return part;
        }
    }

    public string Finish(ArchiveIndex index, NodeKeys keys)
    {
        _hash.AppendData(JsonSerializer.SerializeToUtf8Bytes(index));
        foreach (var file in keys.Files.OrderBy(file => file.Key, StringComparer.Ordinal)) _hash.AppendData(file.Value);
        return Convert.ToHexStringLower(_hash.GetHashAndReset());
    }

    public void Dispose() => _hash.Dispose();
}
