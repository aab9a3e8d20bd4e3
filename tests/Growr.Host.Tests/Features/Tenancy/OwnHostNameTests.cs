using System.Net;
using System.Net.Http.Json;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Naming;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Integrations;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;
using Growr.Web.Http;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Tenancy;

/// <summary>A cooperative under a host name of its own, beside another one.</summary>
public sealed class OwnHostNameTests(OwnHostNameTests.House house) : IClassFixture<OwnHostNameTests.House>
{
    private const string Usual = "host.example", Own = "loans.ahero.example", Password = "nine goats under the tree";
    private static readonly HttpClient Http = new(new SocketsHttpHandler { UseProxy = false });

    private Lender Ahero => house.Ahero;

    [Fact]
    public async Task The_front_page_is_the_cooperatives_its_people_sign_in_there_and_links_have_the_nodes_name()
    {
        var browser = At("Loans.Ahero.example.:443");
        var front = await browser.GetAsync("");
        front.Says(house.Portal.Node.FindOrganization(Ahero.Tenant)!.Name);
        front.Says("I am a member");
        front.Says("I work here");
        (await browser.GetAsync("sign-in?by=email")).Says("E-mail address");
        Assert.DoesNotContain("Invest", front.Text, StringComparison.Ordinal);

        var signedIn = await browser.PostAsync("sign-in", "phone", $"phone={Ahero.Agent.Phone}", $"pin={Lender.Pin}");
        Assert.Equal(303, signedIn.Status);
        (await browser.GetAsync("me")).Says("Juma Omondi");

        var invited = await browser.PostAsync(
            "office/people", "invite", "type=Borrower", "name=Halima Njeri", "phone=+254722000111", "locale=en");
        invited.Says($"https://{Usual}/join/");
        var registered = await Ahero.DoAsync(new RegisterInvited("+254722000111", invited.Code, Lender.Pin), UnderOwn);
        Assert.Equal(Ahero.Tenant, registered.User.Tenant);
    }

    [Theory]
    [InlineData("wallet")]
    [InlineData("pay/abc")]
    [InlineData("borrow?months=3")]
    [InlineData("node/organizations")]
    [InlineData("setup")]
    public async Task Wallets_and_the_pages_of_the_whole_node_keep_the_nodes_address(string page) =>
        Assert.Equal($"https://{Usual}/{page}", (await At(Own).GetAsync(page)).Location);

    [Fact]
    public async Task Its_DID_stays_and_is_published_only_under_the_nodes_name()
    {
        var lender = await house.FoundAsync();
        var place = $"orgs/{lender.Tenant}/did.json";
        var before = await At(Usual).GetAsync(place);
        before.Says($"did:web:{Usual}");
        await NameAsync(lender, "did.ahero.example");
        Assert.Equal(before, await At(Usual).GetAsync(place));
        Assert.Equal(404, (await At("did.ahero.example").GetAsync(place)).Status);
    }

    [Fact]
    public async Task The_right_password_of_anybody_else_is_answered_like_that_of_nobody()
    {
        var nobody = await RefusalAsync(new LoginByEmail("nobody@host.example", Password));
        Assert.Equal(Codes.Unauthenticated, nobody.Code);
        foreach (var stranger in await StrangersAsync())
            Assert.Equal(nobody, await RefusalAsync(new LoginByEmail(stranger.User.Email!, Password)));
        Assert.Equal(
            await RefusalAsync(new LoginByPhone("+254733999999", Lender.Pin)),
            await RefusalAsync(new LoginByPhone(house.Other.Agent.Phone, Lender.Pin)));
    }

    [Fact]
    public async Task Codes_and_other_ways_in_open_nothing_for_others()
    {
        var (member, code) = await house.Other.InviteAsync("Grace Atieno");
        var register = new RegisterInvited(member.Phone, code, Lender.Pin);
        Assert.Equal(await RefusalAsync(register with { Contact = "+254733999998" }), await RefusalAsync(register));
        await house.Other.RegisterAsync((member, code));

        var reset = await house.Other.DoAsync(new ResetPIN(member.Phone));
        Assert.Equal(Codes.OtpInvalid, (await RefusalAsync(new SetPIN(member.Phone, reset.Otp!, "739154"))).Code);
        Assert.Equal(Codes.Forbidden, (await RefusalAsync(new LoginBySocial("key", "state", "code"))).Code);
        Assert.Equal(Codes.Forbidden,
            (await RefusalAsync(new RegisterOperator("code", "Kofi", "kofi@host.example", Password))).Code);
    }

    [Fact]
    public async Task Sessions_and_keys_of_others_work_only_under_the_nodes_name()
    {
        foreach (var session in await StrangersAsync())
        {
            Assert.Equal(HttpStatusCode.OK, await AskAsync(Usual, session.AccessToken));
            Assert.Equal(HttpStatusCode.Unauthorized, await AskAsync(Own, session.AccessToken));
            var browser = At(Own);
            browser.Cookies["__Host-growr"] = session.AccessToken;
            Assert.Equal(307, (await browser.GetAsync("me")).Status);
        }
        var agent = await house.Other.DoAsync(new LoginByPhone(house.Other.Agent.Phone, Lender.Pin), Caller.Public);
        var renew = new RenewSession(agent.RefreshToken);
        Assert.Equal(Codes.Unauthenticated, (await RefusalAsync(renew)).Code);
        var renewing = At(Own);
        renewing.Cookies["__Secure-growr-refresh"] = agent.RefreshToken;
        Assert.StartsWith("/sign-in", (await renewing.GetAsync("session?to=/me")).Location, StringComparison.Ordinal);
        Assert.Equal(agent.User.Id, (await Ahero.DoAsync(renew, Caller.Public)).User.Id);

        Assert.Equal(HttpStatusCode.OK, await AskAsync(Own, await KeyAsync(Ahero)));
        Assert.Equal(HttpStatusCode.Unauthorized, await AskAsync(Own, await KeyAsync(house.Other)));
    }

    [Fact]
    public async Task A_name_works_during_a_suspension_and_leads_nowhere_once_it_is_given_up()
    {
        var lender = await house.FoundAsync();
        await NameAsync(lender, "old.ahero.example");
        await NameAsync(lender, "new.ahero.example");
        await lender.DoAsync(new SuspendOrganization(lender.Tenant, "Unpaid"), lender.Operator);
        Assert.Equal((200, 200), await StatusAsync("new.ahero.example"));
        Assert.Equal((404, 404), await StatusAsync("old.ahero.example"));
        Assert.Equal((200, 404), await StatusAsync("alias.host.example"));

        var name = house.Portal.Node.FindOrganization(lender.Tenant)!.Name;
        await lender.DoAsync(new DeleteOrganization(lender.Tenant, name), lender.Operator);
        Assert.Equal((404, 404), await StatusAsync("new.ahero.example"));

        async Task<(int, int)> StatusAsync(string host) => (
            (await At(host).GetAsync("sign-in")).Status,
            (await At("node:8080").GetAsync($"host-names?domain={host}")).Status);
    }

    [Fact]
    public async Task Of_two_that_take_a_name_at_once_one_gets_it_and_nobody_gets_the_nodes()
    {
        Lender[] lenders = [await house.FoundAsync(), await house.FoundAsync()];
        var faults = await Task.WhenAll(lenders.Select(async lender =>
            await Record.ExceptionAsync(() => NameAsync(lender, "both.ahero.example"))));
        Assert.Equal(Codes.Duplicate, Assert.Single(faults.OfType<RefusedError>()).Refusal.Code);
        Assert.Contains(faults, fault => fault is null);
        Assert.Equal(Codes.Duplicate,
            (await Assert.ThrowsAsync<RefusedError>(() => NameAsync(house.Other, "HOST.example."))).Refusal.Code);
        Assert.Equal(Codes.Validation,
            (await Assert.ThrowsAsync<RefusedError>(() => NameAsync(house.Other, "https://a.example"))).Refusal.Code);
    }

    [Theory]
    [InlineData(Usual)]
    [InlineData("HOST.example.")]
    [InlineData("127.0.0.1")]
    public async Task The_nodes_usual_name_needs_no_database(string host) =>
        Assert.False((await new HostNames(house.Portal.Node, store: null!).FindAsync(host)).IsUsed);

    [Fact]
    public async Task A_proxy_that_has_asked_for_many_unknown_names_still_hears_of_a_known_one()
    {
        await using var portal = await PortalNode.StartAsync(usual =>
            usual.With(HttpSettings.Plain with { RequestsPerSecond = 1 }) with { PublicUrl = $"https://{Usual}" });
        await NameAsync(await Lender.FoundAsync(portal.Api.Gate, hasProject: false), Own);
        var proxy = new PageClient(portal.Pages);

        var answers = await Task.WhenAll(Enumerable.Range(0, 60).Select(async number =>
            (await proxy.GetAsync($"host-names?domain={(number % 2 == 0 ? Own : "scanned.example")}")).Status));

        Assert.Contains(429, answers);
        Assert.Equal(30, answers.Count(status => status == 200));
    }

    [Fact]
    public void No_copy_has_the_names() => Assert.DoesNotContain(
        house.Portal.Node.Features.TravellingTables(), table => table.Name is "organization_names" or "host_names");

    private Caller UnderOwn => Caller.Public with { Site = Ahero.Tenant };

    private PageClient At(string host) => new(house.Portal.Pages) { HostName = host };

    private static Task<OrganizationNames> NameAsync(Lender lender, string host) =>
        lender.DoAsync(new SetOrganizationNames(lender.Tenant, HostName: host), lender.Operator);

    private async Task<(string Code, string Message)> RefusalAsync<T>(Command<T> command)
    {
        var refused = await Assert.ThrowsAsync<RefusedError>(() => Ahero.DoAsync(command, UnderOwn));
        return (refused.Refusal.Code, refused.Message);
    }

    /// <summary>An admin of another lender, an investor, an operator, and an own admin who is an operator too.
    /// </summary>
    private async Task<SignedInView[]> StrangersAsync()
    {
        var both = await RegisterAsync(UserType.OriginatorAdmin, Ahero.Admin);
        await Ahero.Gate.Get<AccountsStore>().ChangeAsync(db => db.Users.Where(row => row.Id == both.User.Id.Value)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.HasOperatorRights, true)));
        return
        [
            both,
            await RegisterAsync(UserType.OriginatorAdmin, house.Other.Admin),
            await RegisterAsync(UserType.Investor, Ahero.Operator),
            await RegisterAsync(UserType.NodeOperator, Ahero.Operator),
        ];
    }

    private async Task<SignedInView> RegisterAsync(UserType type, Caller by)
    {
        var email = $"{Ids.NewRandom()}@host.example";
        var invited = await Ahero.DoAsync(new AddMember(new() { Type = type, Name = "Grace", Email = email }), by);
        return await Ahero.DoAsync(new RegisterInvited(email, invited.Otp!, Password), Caller.Public);
    }

    private async Task<string> KeyAsync(Lender lender)
    {
        var create = new CreateApiKey("Books", [ApiRight.ReadLoans], house.Portal.Node.Now.AddDays(1));
        return (await lender.DoAsync(create, await lender.AdminAsync(lender.Admin))).Token;
    }

    private async Task<HttpStatusCode> AskAsync(string host, string token)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, house.Portal.Api.Endpoint);
        request.Headers.Host = host;
        request.Headers.Authorization = new("Bearer", token);
        request.Content = JsonContent.Create(new { query = "{ __typename }" });
        using var answer = await Http.SendAsync(request);
        return answer.StatusCode;
    }

    public sealed class House : IAsyncLifetime
    {
        internal PortalNode Portal { get; private set; } = null!;
        internal Lender Ahero { get; private set; } = null!;
        internal Lender Other { get; private set; } = null!;

        public async ValueTask InitializeAsync()
        {
            Portal = await PortalNode.StartAsync(usual => usual with { PublicUrl = $"https://{Usual}" });
            Ahero = await FoundAsync();
            Other = await FoundAsync();
            await NameAsync(Ahero, Own);
        }

        public ValueTask DisposeAsync() => Portal.DisposeAsync();

        internal Task<Lender> FoundAsync() =>
            Lender.FoundAsync(Portal.Api.Gate, number: Lender.NextNumber(), hasProject: false);
    }
}
