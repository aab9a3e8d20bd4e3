using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Identity.Sessions;
using Growr.Features.Core.Store;

namespace Growr.Host.Tests.Web.Api;

public sealed class ResumedSessionTests(ApiNode node) : ResumedSessionStories(node);

[Collection(typeof(PostgreSqlNodes))]
public sealed class PostgreSqlResumedSessionTests(PostgreSqlApiNode node) : ResumedSessionStories(node);

/// <summary>The actor of a session ends, as it does with its process.</summary>
public abstract class ResumedSessionStories(ApiNode node)
{
    [Fact]
    public async Task Only_the_newest_access_token_goes_on()
    {
        var first = await node.MemberAsync("BORROWER", "+254710240001");
        var renewed = await first.SignedInAsync("refreshToken", $"refreshToken: \"{first.Refresh}\"");
        var before = await node.Node.Sessions.UseAsync(TokenOf(renewed));
        Assert.Null(await ResumedAsync(first));
        Assert.Null(await ResumedAsync(renewed.With(renewed.Refresh)));
        Assert.Equal(before, await ResumedAsync(renewed));
        Assert.True(await renewed.IsInAsync());
        Assert.False(
            await renewed.With(renewed.Token.Replace(node.Organization, node.StrangeOrganization)).IsInAsync());
    }

    [Fact]
    public async Task A_session_that_lacks_a_second_factor_stays_limited()
    {
        var limited = await node.Public.SignedInAsync(
            "loginByEmail", $"""email: "admin@bomet.example", password: "{ApiClient.Password}" """);
        Assert.True((await ResumedAsync(limited))!.IsLimited);
    }

    [Theory]
    [InlineData(2, "logout")]
    [InlineData(3, """revokeSession(id: "SESSION")""")]
    [InlineData(4, """refreshToken(refreshToken: "USED") { accessToken }""")]
    public async Task A_token_that_was_revoked_stays_revoked(int number, string way)
    {
        var first = await node.MemberAsync("BORROWER", $"+25471024000{number}");
        var client = await first.SignedInAsync("refreshToken", $"refreshToken: \"{first.Refresh}\"");
        Assert.NotNull(await ResumedAsync(client));
        await client.AskAsync(
            $"mutation {{ {way.Replace("SESSION", TokenOf(client).Session.Key).Replace("USED", first.Refresh)} }}");
        Assert.False(await client.IsInAsync());
        Assert.Null(await ResumedAsync(client));
    }

    [Fact]
    public async Task Unblocking_brings_no_token_back()
    {
        var client = await node.MemberAsync("BORROWER", "+254710240005");
        var user = (await ResumedAsync(client))!.User;
        foreach (var step in (string[])["blockUser", "unblockUser"])
            await node.Admin.DataAsync(
                $$"""mutation { {{step}}(commandId: "{{step}}-24", userId: "{{user}}", reason: "A test") { id } }""");
        Assert.Null(await ResumedAsync(client));
    }

    [Theory]
    [InlineData(6, """UPDATE sessions SET "EndedAt" = 1, "EndedBy" = 'REVOKED' WHERE "Id" = @p1""")]
    [InlineData(7, """UPDATE refresh_tokens SET "IsUsed" = true WHERE "SessionId" = @p1""")]
    public async Task What_an_older_release_writes_is_enough_to_revoke_a_token(int number, string written)
    {
        var client = await node.MemberAsync("BORROWER", $"+25471024000{number}");
        await node.Gate.Get<AccountsStore>().WriteAsync(new Sql(written, TokenOf(client).Session.Key));
        Assert.Null(await ResumedAsync(client));
    }

    [Fact]
    public async Task A_made_up_token_leaves_no_actor_behind()
    {
        var token = SessionToken.New(SessionGateway.IdOf(new(node.Organization), Ids.NewRandom()));
        Assert.Null(await node.Node.Sessions.UseAsync(token));
        var found = await node.Node.Actors.ActorSelection($"{ShardOf(token.Session)}/*{token.Session.Key}")
            .Ask<ActorIdentity>(new Identify(0), Within);
        Assert.True(found.Subject is null || await found.Subject.WatchAsync().WaitAsync(Within));
    }

    internal static SessionToken TokenOf(ApiClient client) =>
        SessionToken.TryParse(client.Token, out var token) ? token : throw new FormatException();

    private async Task<SessionGrant?> ResumedAsync(ApiClient client)
    {
        var id = TokenOf(client).Session;
        var shard = ShardOf(id);
        var actor = await node.Node.Actors.ActorSelection($"{shard}/*{id.Key}").ResolveOne(Within);
        // Through the shard, which then keeps the next message for a new actor.
        node.Node.Actors.ActorSelection(shard).Tell(new Akka.Cluster.Sharding.Passivate(PoisonPill.Instance), actor);
        await actor.WatchAsync().WaitAsync(Within);
        return await node.Node.Sessions.UseAsync(TokenOf(client));
    }

    private static string ShardOf(EntityId id) =>
        $"/system/sharding/{EntityRouter.RegionName}/{EntityExtractor.ShardOf(id.Tenant)}";

    private static readonly TimeSpan Within = TimeSpan.FromSeconds(30);
}
