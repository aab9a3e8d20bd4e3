using System.Collections.Concurrent;
using Growr.Actors.Identity.Custody;
using Microsoft.Extensions.Logging;

namespace Growr.Web.Ussd;

/// <summary>What the dialogues of one process share: the use cases, and the forms that people have left unfinished.
/// </summary>
internal sealed class Switchboard(UnlockedKeys keys, TimeProvider clock, ILogger<Dialogue> log)
{
    public static readonly TimeSpan ResumedWithin = TimeSpan.FromMinutes(10);

    private readonly ConcurrentDictionary<ActorId, Unfinished> _left = [];
    private DateTimeOffset _sweptAt;
    private Gate? _gate;

    public UnlockedKeys Keys => keys;

    /// <summary>Dialogues are taken from now on.</summary>
    public void Serve(Gate gate) => _gate = gate;

    /// <returns>Null while the node is starting.</returns>
    public Dialogue? Open(Dial dial) => _gate is { } gate ? new(this, gate, log, dial) : null;

    /// <summary>Notes where somebody goes on who dials again soon. It holds no PIN and no code.</summary>
    public void Leave(ActorId user, bool isSignedIn, Func<Dialogue, Task<Step>> resume)
    {
        var now = clock.GetUtcNow();
        _left[user] = new(now + ResumedWithin, isSignedIn, resume);
        if (now < _sweptAt + ResumedWithin)
            return;
        _sweptAt = now;
        foreach (var old in _left.Where(one => one.Value.Until <= now))
            _left.TryRemove(old);
    }

    public void Forget(ActorId user) => _left.TryRemove(user, out _);

    /// <summary>Where somebody can go on; null if nowhere. A registration is not resumed after a sign-in.</summary>
    public Func<Dialogue, Task<Step>>? LeftBy(ActorId user, bool isSignedIn) =>
        _left.TryGetValue(user, out var left) && clock.GetUtcNow() < left.Until && left.IsSignedIn == isSignedIn
            ? left.Resume
            : null;

    private sealed record Unfinished(DateTimeOffset Until, bool IsSignedIn, Func<Dialogue, Task<Step>> Resume);
}
