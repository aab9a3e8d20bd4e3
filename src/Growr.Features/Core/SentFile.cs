using Growr.Actors.Statements;

namespace Growr.Features.Core;

/// <summary>A file that has arrived whole. It is read in a turn of the node, and only while somebody waits.</summary>
internal sealed class SentFile(Stream content, SemaphoreSlim readers, TimeSpan readWithin, CancellationToken stop)
{
    /// <summary>Nobody waits for the answer any more.</summary>
    public CancellationToken Stop => stop;

    public long Bytes => content.Length;

    /// <inheritdoc cref="StatementFile.Read(Stream, StatementHints)"/>
    public Task<Statement> ReadStatementAsync(StatementHints hints) =>
        ReadAsync(until => StatementFile.Read(content, hints with { Stop = until }));

    /// <inheritdoc cref="ListFile.Read"/>
    public Task<ListFile> ReadListAsync(ListForm form, StatementHints hints) =>
        ReadAsync(until => ListFile.Read(content, form, hints with { Stop = until }));

    /// <summary>All of it; null if it is larger than a limit.</summary>
    public async Task<byte[]?> ReadBytesAsync(int bytesMax) =>
        content.Length > bytesMax ? null : await ReadStartAsync(bytesMax);

    /// <summary>Its first bytes, or all of a shorter file.</summary>
    public async Task<byte[]> ReadStartAsync(int length)
    {
        var bytes = new byte[Math.Min(length, content.Length)];
        content.Position = 0;
        await content.ReadExactlyAsync(bytes, stop);
        return bytes;
    }

    private async Task<T> ReadAsync<T>(Func<CancellationToken, T> read)
    {
        using var until = CancellationTokenSource.CreateLinkedTokenSource(stop);
        await readers.WaitAsync(stop);
        try
        {
            until.CancelAfter(readWithin);
            return read(until.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw new StatementException(
                $"Reading this file takes more than {readWithin.TotalSeconds} seconds. Send it in parts.");
        }
        finally
        {
            readers.Release();
        }
    }
}
