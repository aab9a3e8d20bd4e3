using System.Security.Cryptography;
using Growr.Actors.Identity.Sessions;

namespace Growr.Features.Core;

/// <summary>
/// One request by which somebody comes in, known again when it is repeated because its answer was lost. Nobody is signed in yet, so it is known by all it said, secrets
/// included; the session it begins and its tokens follow from that and the node's key, so a repeat gets the same ones and nothing is kept for it.
/// </summary>
internal sealed class Attempt
{
    /// <summary>A client that waits for as long as an answer may take has tried again by then.</summary>
    public static readonly TimeSpan RepeatedWithin = TimeSpan.FromMinutes(2);

    private readonly byte[] _secret;

    private Attempt(string id, string sessionId, byte[] secret, string? from) => (Id, SessionId, _secret, From) = (id, sessionId, secret, from);

    /// <summary>Noted with what can be done once only.</summary>
    public string Id { get; }

    public string SessionId { get; }

    /// <summary>The network it came from, for limits alone; null where nobody can tell.</summary>
    public string? From { get; }

    /// <inheritdoc cref="Caller.Site"/>
    public TenantId? Site { get; private init; }

    /// <param name="keys">The node's.</param>
    /// <param name="said">Everything that was sent, the client's id of the command among it.</param>
    /// <param name="from">The client's network; a repeat may come from another one.</param>
    /// <param name="site">A copy of the request under another host name is not a repeat.</param>
    public static Attempt Of(AccountKeys keys, string said, string? from = null, TenantId? site = null)
    {
        said += site?.Value;
        var id = keys.Lookup("attempt", said);
        var session = keys.MadeBy("session", ActorId.System, new CommandId(id));
        return new Attempt(id, session, keys.TokenSecret("attempt", said), from) { Site = site };
    }

    /// <summary>One that is never repeated.</summary>
    public static Attempt New() => new(Ids.NewRandom(), Ids.NewRandom(), RandomNumberGenerator.GetBytes(SessionToken.SecretBytes), null);

    /// <summary>The first refresh token of the session.</summary>
    public SessionToken TokenIn(TenantId tenant) => SessionToken.Of(SessionGateway.IdOf(tenant, SessionId), _secret);

    public override string ToString() => "attempt to come in";
}
