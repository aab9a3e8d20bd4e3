using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;

namespace Growr.Features.Tenancy;

/// <summary>
/// A ZIP file that is written as it is sent, and ends with the checksums of its files. Until it is finished it has no
/// directory, so one that was cut short cannot be taken for a whole one.
/// </summary>
internal sealed class ChecksumZip(Stream output, CancellationToken stop)
{
    private readonly ZipArchive _zip = new(output, ZipArchiveMode.Create, leaveOpen: true);
    private readonly StringBuilder _sums = new();

    public Task AddAsync(string name, byte[] content) => WriteAsync(name, write => write(content));

    public Task AddJsonAsync(string name, object value) => AddAsync(name, Line(value));

    /// <summary>A file with one value of JSON on each line.</summary>
    public Task AddLinesAsync(string name, IAsyncEnumerable<object> values) =>
        WriteAsync(name, async write =>
        {
            await foreach (var value in values)
                await write(Line(value));
        });

    /// <inheritdoc cref="AddLinesAsync(string, IAsyncEnumerable{object})"/>
    public Task AddLinesAsync(string name, IEnumerable<object> values) => AddPartsAsync(name, values.Select(Line));

    public Task AddPartsAsync(string name, IEnumerable<byte[]> parts) => WriteAsync(name, async write =>
    {
        foreach (var part in parts)
            await write(part);
    });

    public async Task FinishAsync()
    {
        await AddAsync("SHA256SUMS", Encoding.UTF8.GetBytes(_sums.ToString()));
        await _zip.DisposeAsync();
    }

    private async Task WriteAsync(string name, Func<Func<byte[], Task>, Task> fill)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        await using var file = await _zip.CreateEntry(name, CompressionLevel.Fastest).OpenAsync(stop);
        await fill(async part =>
        {
            stop.ThrowIfCancellationRequested();
            hash.AppendData(part);
            await file.WriteAsync(part, stop);
        });
        _sums.Append(Convert.ToHexStringLower(hash.GetHashAndReset())).Append("  ").Append(name).Append('\n');
    }

    public static byte[] Line(object value) => [.. JsonSerializer.SerializeToUtf8Bytes(value, Options), (byte)'\n'];

    private static readonly JsonSerializerOptions Options = new(WireTypes.JsonOptions())
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        MaxDepth = 64,
    };
}
