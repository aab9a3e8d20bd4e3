using Akka.Actor;

namespace Growr.Web.Http.Forwarding;

/// <summary>A request that waits with others, of which there can be so many.</summary>
internal sealed class Waiting : IDisposable
{
    private SemaphoreSlim? _room;

    private Waiting(SemaphoreSlim room) => _room = room;

    /// <exception cref="AskTimeoutException">Too many wait there already: another one would wait too long.</exception>
    public static Waiting In(SemaphoreSlim room) =>
        room.Wait(0) ? new Waiting(room) : throw new AskTimeoutException("Too many requests wait for the same.");

    public void Dispose() => Interlocked.Exchange(ref _room, null)?.Release();
}
