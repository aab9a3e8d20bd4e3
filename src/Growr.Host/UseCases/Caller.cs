using Growr.Actors.Common;
using Growr.Actors.Identity.Sessions;
using Growr.Actors.Tenancy;

namespace Growr.Host.UseCases;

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

    /// <summary>The network address of the client, for limits alone; null for this machine, where a proxy stands for many clients.</summary>
    public string? From { get; init; }

    /// <summary>The session's address.</summary>
    public EntityId? SessionId => Session is null ? null : SessionGateway.IdOf(Tenant, Session);

    public static Caller Of(SessionGrant grant, string session) => new(UserLifecycle.RoleOf(grant.Type), grant.User, grant.Tenant, session, grant.IsLimited);
}
