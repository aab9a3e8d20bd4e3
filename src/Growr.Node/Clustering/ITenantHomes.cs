using Growr.Actors.Common;

namespace Growr.Node.Clustering;

/// <summary>Knows on which member of the cluster each organization lives.</summary>
internal interface ITenantHomes
{
    /// <summary>Where its home takes requests that other members pass on; null when it lives here.</summary>
    /// <exception cref="Akka.Actor.AskTimeoutException">Its home does not answer; it may be moving. Ask again.</exception>
    ValueTask<Uri?> FindAsync(TenantId tenant);

    /// <summary>Waits a moment for this member to be sure that what it knows is current.</summary>
    /// <exception cref="Akka.Actor.AskTimeoutException">It does not reach the majority or the database.</exception>
    ValueTask RequireCurrentAsync();

    /// <summary>Its home was not where it was said to be: the next look asks again.</summary>
    void Forget(TenantId tenant);
}
