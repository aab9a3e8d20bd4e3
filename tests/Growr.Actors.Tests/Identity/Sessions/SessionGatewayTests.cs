using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Identity.Custody;
using Growr.Actors.Identity.Sessions;
using Growr.Actors.Tenancy;
using Growr.Actors.Tests.Identity.Custody;
using Growr.Actors.Tests.Support;
using Microsoft.Extensions.Time.Testing;

namespace Growr.Actors.Tests.Identity.Sessions;

[Slow]
public sealed class SessionGatewayTests
{
    private static readonly SessionGrant Amina = new(new ActorId("amina"), new TenantId("coop"), UserType.OriginatorAdmin);
    private readonly MemoryPersonKeys _stored = new();
    private readonly UnlockedKeys _keys;
    private readonly FakeTimeProvider _clock = new(new DateTimeOffset(2026, 1, 15, 8, 30, 0, TimeSpan.Zero));

    public SessionGatewayTests() => _keys = new UnlockedKeys(_stored);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_borrowers_keys_stay_open_until_her_session_ends(bool isEnded)
    {
        using var folder = new TempFolder();
        await using var node = await TestNode.StartAsync(folder, NodeTypes.All, akka => akka.WithEntities(Sessions));
        var (sessions, token, bea) = (new SessionGateway(node.Router, Answers.Within), SessionToken.New(SessionGateway.IdOf(Amina.Tenant, "s3")), new ActorId("bea"));
        string id;
        using (var key = _keys.Add(Amina.Tenant, bea)) id = key.Id;
        await sessions.BeginAsync(token, new SessionGrant(bea, Amina.Tenant, UserType.Borrower));
        _keys.Find(Amina.Tenant, bea, id)!.Dispose();
        _stored.Destroy(Amina.Tenant, bea, id);      // behind the back: only what is open is found
        _keys.Find(Amina.Tenant, bea, id)!.Dispose();
        if (isEnded) await sessions.EndAsync(token.Session);
        else
        {
            _clock.Advance(IdentitySession.IdleMax);
            Assert.Null(await sessions.UseAsync(token));
        }
        Assert.Null(_keys.Find(Amina.Tenant, bea, id));
    }

    [Fact]
    public async Task A_session_lives_in_its_actor_until_it_is_ended()
    {
        using var folder = new TempFolder();
        await using var node = await TestNode.StartAsync(folder, NodeTypes.All, akka => akka.WithEntities(Sessions));
        var sessions = new SessionGateway(node.Router, Answers.Within);
        var token = SessionToken.New(SessionGateway.IdOf(Amina.Tenant, "s1"));
        Assert.Null(await sessions.UseAsync(token));
        Assert.Equal(_clock.GetUtcNow() + IdentitySession.TokenLifetime, await sessions.BeginAsync(token, Amina));
        Assert.Equal(Amina, await sessions.UseAsync(token));
        await sessions.EndAsync(token.Session);
        Assert.Null(await sessions.UseAsync(token));
        Assert.Null(await sessions.BeginAsync(SessionToken.New(token.Session), Amina));
    }

    [Fact]
    public async Task A_token_of_one_session_opens_no_other()
    {
        using var folder = new TempFolder();
        await using var node = await TestNode.StartAsync(folder, NodeTypes.All, akka => akka.WithEntities(Sessions));
        var sessions = new SessionGateway(node.Router, Answers.Within);
        var token = SessionToken.New(SessionGateway.IdOf(Amina.Tenant, "s1"));
        await sessions.BeginAsync(token, Amina);
        await sessions.BeginAsync(SessionToken.New(SessionGateway.IdOf(Amina.Tenant, "s2")), Amina);
        Assert.True(SessionToken.TryParse(token.Reveal().Replace("~s1~", "~s2~", StringComparison.Ordinal), out var moved));
        Assert.Null(await sessions.UseAsync(moved));
    }
    private EntityActors Sessions => new EntityActors().Add(EntityKinds.Logins, (_, _) => Props.Create(() => new IdentitySessionActor(_clock, _keys)));
}
