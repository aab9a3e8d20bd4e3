using System.Collections.Concurrent;

namespace Growr.Features.Credentials;

/// <summary>
/// Work on files that a passphrase opens. Each takes 64 MiB for a good part of a second, off the threads that serve requests: as many at a time as there are processors, and one of a person.
/// </summary>
internal sealed class PassphraseWork
{
    private readonly ConcurrentDictionary<EntityId, bool> _worked = [];
    private readonly SemaphoreSlim _turns = new(Environment.ProcessorCount);

    // Only so many of an organization wait for a shared turn, so its flood delays a neighbour by one round at most.
    private readonly ConcurrentDictionary<TenantId, SemaphoreSlim> _ownTurns = [];

    /// <exception cref="RefusedError">RATE_LIMITED: something else of this record is worked on.</exception>
    public async Task<T> RunAsync<T>(EntityId record, Func<Task<T>> work)
    {
        if (!_worked.TryAdd(record, true)) throw new RefusedError(new Refusal(Codes.RateLimited, "A file of yours is being worked on. Send the same again in a moment.") { Retryable = true });
        var own = _ownTurns.GetOrAdd(record.Tenant, _ => new SemaphoreSlim(Environment.ProcessorCount));
        try { return await InTurnAsync(own, () => InTurnAsync(_turns, () => Task.Run(work))); }
        finally { _worked.TryRemove(record, out _); }
    }

    private static async Task<T> InTurnAsync<T>(SemaphoreSlim turns, Func<Task<T>> work)
    {
        await turns.WaitAsync();
        try { return await work(); }
        finally { turns.Release(); }
    }
}
