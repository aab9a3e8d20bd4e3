using System.Collections.Concurrent;

namespace Growr.Features.Core;

/// <summary>
/// The last file of each person, between its preview and its import. It waits in a <see cref="Spool"/> on the home of
/// the organization, so it is encrypted, is in no backup, and ends with the process.
/// </summary>
internal sealed class KeptFiles : IDisposable
{
    private readonly ConcurrentDictionary<ActorId, Kept> _files = [];
    private readonly TimeProvider _clock;
    private readonly Func<TenantId, bool> _isHere;
    private readonly ITimer _sweeper;

    public KeptFiles(TimeProvider clock, Func<TenantId, bool> isHere)
    {
        (_clock, _isHere) = (clock, isHere);
        _sweeper = clock.CreateTimer(_ => Drop(IsOver), null, SweepEvery, SweepEvery);
    }

    /// <returns>The ID by which this person gets it back. Their previous file is dropped.</returns>
    public async Task<string> KeepAsync(TenantId tenant, ActorId person, Stream file, CancellationToken stop)
    {
        var content = new byte[file.Length];
        await file.ReadExactlyAsync(content, stop);
        var kept = new Kept(Ids.NewRandom(), tenant, _clock.GetUtcNow() + Lifetime, new Spool());
        lock (kept)
        {
            while (!_files.TryAdd(person, kept))
                if (_files.TryRemove(person, out var previous))
                    End(previous);
            kept.Content.Add("", content);
        }
        return kept.Id;
    }

    /// <returns>Null if it is not this person's last file, or is gone.</returns>
    public Stream? Open(ActorId person, string id)
    {
        if (!_files.TryGetValue(person, out var kept) || kept.Id != id || IsOver(kept))
            return null;
        lock (kept)
            return _files.GetValueOrDefault(person) == kept ? new MemoryStream(kept.Content.Read().First()) : null;
    }

    /// <summary>Any of an organization's files may name a person who is erased.</summary>
    public void Forget(TenantId tenant) => Drop(kept => kept.Tenant == tenant);

    public void Dispose()
    {
        _sweeper.Dispose();
        Drop(_ => true);
    }

    private bool IsOver(Kept kept) => _clock.GetUtcNow() >= kept.Until || !_isHere(kept.Tenant);

    private void Drop(Func<Kept, bool> isMeant)
    {
        foreach (var one in _files)
            if (isMeant(one.Value) && _files.TryRemove(one))
                End(one.Value);
    }

    private static void End(Kept kept)
    {
        lock (kept)
            kept.Content.Dispose();
    }

    public static readonly TimeSpan Lifetime = TimeSpan.FromHours(1);
    private static readonly TimeSpan SweepEvery = TimeSpan.FromMinutes(1);

    private sealed record Kept(string Id, TenantId Tenant, DateTimeOffset Until, Spool Content);
}
