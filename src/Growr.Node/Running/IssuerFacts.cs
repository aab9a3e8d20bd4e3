using Growr.Actors.Common;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Trust;

namespace Growr.Node.Running;

/// <summary>What verifying needs to know of one organization: its keys, its status list, and whom it trusts.</summary>
internal sealed record IssuerFacts(TrustList Trust)
{
    /// <summary>The events that change any of it.</summary>
    public static readonly Type[] Events =
    [
        typeof(IssuerEvents.KeyRotated),
        typeof(IssuerEvents.CredentialStateSet),
        typeof(IssuerEvents.StatusListOpened),
        typeof(TrustEvents.TrustedIssuerSet),
    ];

    public IssuerKeys Keys { get; private init; } = new([]);

    public StatusMarks Status { get; private init; } = new();

    public TrustView Trusted => (TrustView)Trust.Answer(new TrustQueries.GetTrustedIssuers(Trust.Id));

    public static IssuerFacts Empty(TenantId tenant) => new(TrustList.Empty(TrustList.IdOf(tenant)));

    public IssuerFacts Apply(object @event) =>
        @event switch
        {
            IssuerEvents.KeyRotated rotated => this with { Keys = new(Keys.RetiredAt.Add(rotated.Meta.At)) },
            IssuerEvents.CredentialStateSet set => this with { Status = Status.After(set) },
            IssuerEvents.StatusListOpened => this with { Status = Status.WithNextList() },
            _ => this with { Trust = Trust.Apply((ITrustEvent)@event) },
        };
}
