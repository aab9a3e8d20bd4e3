using Akka.Actor;
using Growr.Actors.Identity.Sessions;
using Growr.Node.Tenancy;

namespace Growr.Features.Live;

/// <summary>
/// Sessions in which something is open, and how much. What is open closes with its session, be that ended, idle or run out; being open does
/// not use a session.
/// </summary>
internal sealed class LiveSessions(SessionGateway sessions, TimeProvider clock)
{
    /// <summary>A screen shows some ten things that change.</summary>
    public const int PlacesPerSession = 32;

    /// <summary>Who signs in again and again leaves room for others.</summary>
    public const int PlacesPerUser = 128;

    /// <summary>Each holds some ten kilobytes. Beyond it an organization still gets its share, up to twice as many.
    /// </summary>
    public const int PlacesMax = 10_000;

    private readonly Lock _gate = new();
    private readonly Dictionary<EntityId, LiveSession> _live = [];
    private readonly Dictionary<ActorId, int> _placesOf = [];
    private readonly FairQueue _room = new(PlacesMax, TimeProvider.System, isScarce: true, ceiling: 2 * PlacesMax);
    private int _places;

    /// <summary>Places taken now, of all sessions.</summary>
    public int Places { get { lock (_gate) return _places; } }

    /// <summary>A place in the caller's session, to be given back. Who has none gets one in which nothing lasts.</summary>
    /// <exception cref="RefusedError">RATE_LIMITED: the session has too many open, or its user, or the node.</exception>
    public LivePlace Enter(Caller caller)
    {
        if (caller.SessionId is not { } id) return LivePlace.OfNobody;
        LiveSession? session;
        IDisposable turn;
        bool isFirst;
        lock (_gate)
        {
            isFirst = !_live.TryGetValue(id, out session);
            if (_placesOf.GetValueOrDefault(caller.User) == PlacesPerUser || session?.Places == PlacesPerSession)
                throw new RefusedError(TooMany);
            turn = _room.TryEnter(caller.Tenant) ?? throw new RefusedError(TooMany);
            session ??= _live[id] = new LiveSession(id, caller.User);
            session.Places++;
            _places++;
            _placesOf[caller.User] = _placesOf.GetValueOrDefault(caller.User) + 1;
        }
        if (isFirst) _ = WatchAsync(session);
        return new LivePlace(session.Over, () => Leave(session, turn));
    }

    /// <summary>The session is over: whatever is open in it closes.</summary>
    public void End(EntityId id)
    {
        LiveSession? session;
        lock (_gate) if (!_live.Remove(id, out session)) return;
        session.End();
    }

    private void Leave(LiveSession session, IDisposable turn)
    {
        turn.Dispose();
        bool isLast;
        lock (_gate)
        {
            _places--;
            if (--_placesOf[session.User] == 0) _placesOf.Remove(session.User);
            isLast = --session.Places == 0 && _live.TryGetValue(session.Id, out var there) && ReferenceEquals(there, session) && _live.Remove(session.Id);
        }
        if (isLast) session.End();
    }

    /// <summary>Looks when the session would end; by then it may have been used.</summary>
    private async Task WatchAsync(LiveSession session)
    {
        while (!session.Over.IsCancellationRequested)
        {
            if (await EndOfAsync(session.Id) is not { } endsAt)
            {
                End(session.Id);
                return;
            }
            var left = endsAt - clock.GetUtcNow();
            await Task.Delay(left < ShortestLook ? ShortestLook : left, clock, session.Over).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>A session nobody can tell about is over, too.</summary>
    private async Task<DateTimeOffset?> EndOfAsync(EntityId id)
    {
        try { return await sessions.LookAsync(id); }
        catch (AskTimeoutException) { return null; }
    }

    private static readonly TimeSpan ShortestLook = TimeSpan.FromSeconds(1);
    private static readonly Refusal TooMany = new(Codes.RateLimited, $"At most {PlacesPerSession} subscriptions can be "
        + $"open in a session, and {PlacesPerUser} in all your sessions. Close some first.") { Retryable = true };

    private sealed class LiveSession(EntityId id, ActorId user)
    {
        private readonly CancellationTokenSource _over = new();

        public EntityId Id => id;

        public ActorId User => user;

        public int Places { get; set; }

        public CancellationToken Over => _over.Token;

        public void End() => _ = _over.CancelAsync();
    }
}

/// <summary>One open thing of a session.</summary>
internal sealed class LivePlace(CancellationToken over, Action? leave) : IDisposable
{
    public static readonly LivePlace OfNobody = new(CancellationToken.None, null);

    private Action? _leave = leave;

    /// <summary>Set when the session is over.</summary>
    public CancellationToken Over => over;

    public void Dispose() => Interlocked.Exchange(ref _leave, null)?.Invoke();
}
