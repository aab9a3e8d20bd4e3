using Akka.Actor;
using Growr.Actors.Common;
using Growr.Node.Clustering;

namespace Growr.Host.Tests.Web.Http.Forwarding;

/// <summary>Homes that a test moves about.</summary>
internal sealed class SetHomes : ITenantHomes
{
    private int _asked;
    private int _forgotten;

    /// <summary>Where every organization lives; null for here.</summary>
    public Uri? Home { get; set; }

    /// <summary>Whether homes answer where they are.</summary>
    public bool IsKnown { get; set; } = true;

    /// <summary>Called when a home was not where it was said to be.</summary>
    public Action WhenForgotten { get; set; } = () => { };

    public int Asked => _asked;

    public int Forgotten => _forgotten;

    public ValueTask<Uri?> FindAsync(TenantId tenant)
    {
        Interlocked.Increment(ref _asked);
        return IsKnown ? ValueTask.FromResult(Home) : ValueTask.FromException<Uri?>(new AskTimeoutException("Moving."));
    }

    /// <summary>Whether this member reaches the majority and the database.</summary>
    public bool IsCurrent { get; set; } = true;

    public ValueTask RequireCurrentAsync() =>
        IsCurrent ? ValueTask.CompletedTask : ValueTask.FromException(new AskTimeoutException("Cut off."));

    public void Forget(TenantId tenant)
    {
        Interlocked.Increment(ref _forgotten);
        WhenForgotten();
    }
}
