using Growr.Actors.Common;

namespace Growr.Actors.Identity.Sessions;

/// <summary>The door to live sessions: one Ask with a deadline each.</summary>
public sealed class SessionGateway(IEntityRouter router, TimeSpan deadline)
{
    /// <summary>Null on a node that has no accounts: its sessions end with their actors.</summary>
    public IStoredSessions? Stored { get; set; }

    public static EntityId IdOf(TenantId tenant, string session) => EntityId.Of(tenant, EntityKinds.Logins, session);

    /// <summary>Lets the owner of a token in.</summary>
    /// <returns>Until when the token is good; null when the session was ended meanwhile.</returns>
    public async Task<DateTimeOffset?> BeginAsync(SessionToken token, SessionGrant grant) =>
        (await router.Ask(new SessionCommands.Begin(token.Session, grant, token.Hash), deadline) as SessionReplies.Begun)?.TokenEndsAt;

    /// <summary>Whom a token lets in; null when nobody.</summary>
    public async Task<SessionGrant?> UseAsync(SessionToken token) =>
        (await router.Ask(new SessionCommands.Use(token.Session, token.Hash), deadline) as SessionReplies.Valid)?.Grant;

    /// <summary>Until when a session goes on unless it is used; null when it does not.</summary>
    public async Task<DateTimeOffset?> LookAsync(EntityId session) =>
        (await router.Ask(new SessionCommands.Look(session), deadline) as SessionReplies.Lasting)?.EndsAt;

    /// <summary>Ends a session; returns when its token opens nothing any more.</summary>
    public Task EndAsync(EntityId session) => router.Ask(new SessionCommands.End(session), deadline);
}
