using Akka.Actor;
using Growr.Node.Tenancy;

namespace Growr.Web.Http.Forwarding;

/// <summary>A request that waits with others, of which there can be so many.</summary>
internal sealed class Waiting : IDisposable
{
    private IDisposable? _turn;

    private Waiting(IDisposable turn) => _turn = turn;

    /// <exception cref="AskTimeoutException">Too many wait there already: another one would wait too long.</exception>
    public static Waiting In(FairQueue room, TenantId tenant) =>
        new(room.TryEnter(tenant) ?? throw new AskTimeoutException("Too many requests wait for the same."));

    public void Dispose() => Interlocked.Exchange(ref _turn, null)?.Dispose();
}
