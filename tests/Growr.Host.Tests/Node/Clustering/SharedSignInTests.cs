using System.Web;
using Growr.Features.Accounts.Social;
using Growr.Host.Tests.Features.Accounts.Social;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using static Growr.Host.Tests.Features.Loans.LendingHouse;

namespace Growr.Host.Tests.Node.Clustering;

public sealed class SharedSignInTests(PostgresServer server)
{
    [Fact, Requires(Need.PostgreSql)]
    public async Task A_sign_in_elsewhere_that_one_member_began_is_ended_by_another_and_only_once()
    {
        await using var provider = await FakeProvider.OpenAsync();
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var known = provider.Settings();
        var (_, first) = await cluster.StartAsync(cluster.Settings("kisumu").With(new SocialSettings([known])));
        var (_, second) = await cluster.StartAsync(cluster.Settings("busia").With(new SocialSettings([known])));
        var (one, other) = (new ApiClient(first.Endpoint), new ApiClient(second.Endpoint));
        var (_, admin) = await TestCluster.OrganizationAsync(await TestCluster.OperatorAsync(first), "ahero");
        await admin.DataAsync("""
            mutation { addMember(commandId: "1", member: { type: INVESTOR, name: "Ines", email: "i@funds.example" })
              { otp } }
            """);

        var begun = (await one.DataAsync($$"""
            mutation { beginSocialLogin(provider: "fake", redirectUri: "{{known.RedirectUris[0]}}") { url loginKey } }
            """)).GetProperty("beginSocialLogin");
        var sent = HttpUtility.ParseQueryString(new Uri(TextOf(begun, "url")).Query);
        provider.Clock.Now = TimeProvider.System.GetUtcNow();
        provider.Claims["nonce"] = sent["nonce"]!;
        (provider.Claims["email"], provider.Claims["email_verified"]) = ("i@funds.example", true);
        var back = $"loginKey: \"{TextOf(begun, "loginKey")}\", state: \"{sent["state"]}\", code: \"c\"";

        Assert.True(await (await other.SignedInAsync("loginBySocial", back)).IsInAsync());
        Assert.Equal("UNAUTHENTICATED", await one.CodeAsync($"mutation {{ loginBySocial({back}) {{ accessToken }} }}"));
    }
}
