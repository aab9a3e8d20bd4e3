using System.Collections.Concurrent;
using Growr.Actors.Statements;

namespace Growr.Features.Core;

/// <summary>
/// Turns for files that people send. Uploading a file and working on it take turns of its organization alone. All
/// organizations share only the reading, which needs memory and a processor, is short, and waits for no client.
/// </summary>
/// <param name="readWithin">A file whose reading takes longer is refused.</param>
internal sealed class FileTurns(TimeSpan readWithin)
{
    private readonly ConcurrentDictionary<TenantId, (SemaphoreSlim Uploads, SemaphoreSlim Work)> _own = [];
    private readonly SemaphoreSlim _readers = new(ReadersMax);

    /// <summary>Runs a request whose file is still to come, and will wait on the disk.</summary>
    /// <exception cref="RefusedError">TIMEOUT: the organization is sending too many.</exception>
    public async Task<T> ReceiveAsync<T>(TenantId tenant, Func<Task<T>> request, CancellationToken stop)
    {
        var uploads = Of(tenant).Uploads;
        if (!await uploads.WaitAsync(UploadWaitMax, stop))
            throw new RefusedError(new Refusal(
                Codes.Timeout,
                $"Your organization is sending {UploadsMax} other files. Send this one again when they are done.")
            {
                Retryable = true,
            });
        try
        {
            return await request();
        }
        finally
        {
            uploads.Release();
        }
    }

    /// <summary>
    /// Works on one file of an organization at a time, so a corrected list finds what the first one has brought.
    /// </summary>
    /// <exception cref="RefusedError">VALIDATION: it cannot be read, or not before the sender says more.</exception>
    public async Task<T> WorkAsync<T>(
        TenantId tenant, Stream content, Func<SentFile, Task<T>> work, CancellationToken stop)
    {
        var turn = Of(tenant).Work;
        await turn.WaitAsync(stop);
        try
        {
            return await Task.Run(() => work(new SentFile(content, _readers, readWithin, stop)), stop);
        }
        catch (StatementException wrong)
        {
            throw RefusedError.Invalid(wrong.Argument, wrong.Message);
        }
        finally
        {
            turn.Release();
        }
    }

    private (SemaphoreSlim Uploads, SemaphoreSlim Work) Of(TenantId tenant) =>
        _own.GetOrAdd(tenant, _ => (new SemaphoreSlim(UploadsMax), new SemaphoreSlim(1)));

    private const int ReadersMax = 2;
    private const int UploadsMax = 4;
    private static readonly TimeSpan UploadWaitMax = TimeSpan.FromSeconds(20);
}
