using Growr.Actors.Identity.Sessions;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Wording;

namespace Growr.Features.Core;

/// <summary>Who asks, as the session says; nothing of it comes from the request itself.</summary>
/// <param name="Role">For the table of rights.</param>
/// <param name="User">Recorded with what is done.</param>
/// <param name="Tenant">The organization, which bounds whatever is done.</param>
/// <param name="Session">The session's id; null for who is not signed in.</param>
/// <param name="IsLimited">Whether nothing but the own account is open until a second factor was set up.</param>
internal sealed record Caller(Role Role, ActorId User, TenantId Tenant, string? Session, bool IsLimited = false)
{
    public static readonly Caller Public = new(Role.Public, new ActorId("public"), new TenantId("public"), null);

    /// <summary>Whether the caller's organization is suspended.</summary>
    public bool IsSuspended { get; init; }

    /// <summary>
    /// The network address of the client, for limits alone; null for this machine, where a proxy stands for many
    /// clients.
    /// </summary>
    public string? From { get; init; }

    /// <summary>For a program of others. It acts as the key's owner, within the key's rights, without a session.
    /// </summary>
    public KeyGrant? Key { get; init; }

    /// <summary>The organization under whose own host name the request came. Only its people sign in there.</summary>
    public TenantId? Site { get; init; }

    /// <summary>The other node, in a <see cref="PeerCall{TAnswer}"/>.</summary>
    public CallingPeer? Peer { get; init; }

    /// <summary>In which the caller reads.</summary>
    public Translation Language { get; init; } = Translation.English;

    /// <summary>True for an investor on another node, whose signed call stands for a session.</summary>
    public bool IsGuest { get; init; }

    /// <summary>True for the staff and the API keys of a fund. The gate finds it out.</summary>
    public bool IsOfFund { get; init; }

    /// <summary>How far the caller's right to an action goes.</summary>
    public Scope RightTo(Act act) => IsOfFund ? Rights.InFund(Role, act) : Rights.Of(Role, act);

    public bool IsSignedIn => Session is not null || Key is not null || IsGuest;

    /// <summary>An investor of this node deals with all its organizations, and a guest with one.</summary>
    public bool DealsWith(TenantId lender) => !IsGuest || lender == Tenant;

    /// <summary>Whom the audit log names.</summary>
    public ActorId Actor => Key?.Id ?? User;

    /// <summary>False for a key that is not to learn who borrowers are.</summary>
    public bool KnowsPeople => Key?.Rights.Contains(ApiRight.ReadPeople) != false;

    /// <summary>The session's address.</summary>
    public EntityId? SessionId => Session is null ? null : SessionGateway.IdOf(Tenant, Session);

    public static Caller Of(SessionGrant grant, string session) =>
        new(UserLifecycle.RoleOf(grant.Type), grant.User, grant.Tenant, session, grant.IsLimited);
}
