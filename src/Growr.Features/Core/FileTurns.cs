using System.Collections.Concurrent;
using Growr.Actors.Statements;

namespace Growr.Features.Core;

/// <summary>
/// Turns for files that have arrived. Working on one takes a turn of its organization alone. All organizations share
/// only the reading, which needs memory and a processor, is short, and waits for no client.
/// </summary>
/// <param name="readWithin">A file whose reading takes longer is refused.</param>
internal sealed class FileTurns(TimeSpan readWithin)
{
    private readonly ConcurrentDictionary<TenantId, SemaphoreSlim> _own = [];
    private readonly SemaphoreSlim _readers = new(ReadersMax);

    /// <summary>
    /// Works on one file of an organization at a time, so a corrected list finds what the first one has brought.
    /// </summary>
    /// <exception cref="RefusedError">VALIDATION: it cannot be read, or not before the sender says more.</exception>
    public async Task<T> WorkAsync<T>(
        TenantId tenant, Stream content, Func<SentFile, Task<T>> work, CancellationToken stop)
    {
        var turn = _own.GetOrAdd(tenant, _ => new SemaphoreSlim(1));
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

    private const int ReadersMax = 2;
}
