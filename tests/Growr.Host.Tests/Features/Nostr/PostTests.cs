using System.Diagnostics.Metrics;
using Growr.Actors.Common;
using Growr.Features.Core;
using Growr.Features.Nostr;
using Growr.Features.Projects;
using Growr.Features.Relays;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Nostr;

[Collection(typeof(OnNostr)), Requires(Need.Node)]
public sealed class PostTests(NostrHouse house)
{
    [Fact]
    public async Task A_profile_follows_its_project_by_itself_and_is_emptied_when_that_becomes_private()
    {
        var project = await NostrProject.ActivateAsync(house);
        await project.Lender.DoAsync(new UpdateProject(project.Key, new() { Description = "Call 0799000111" }));
        await Wait.UntilAsync(async () => (await project.PublishedAsync()).Text("about") == "Call [removed]");

        await house.Relay.BehaveAsync("refuse");
        await project.PostAsync("It waits");
        await project.Lender.DoAsync(new UpdateProject(project.Key, new() { IsPublic = false }));
        await project.RestAsync();
        await house.Relay.BehaveAsync("honest");
        await project.RestAsync(minutes: 1);

        Assert.Equal("{}", $"{await project.PublishedAsync()}");
        Assert.Empty(await project.PostsAsync());
    }

    [Fact]
    public async Task Private_projects_and_sandboxes_publish_nothing()
    {
        var hidden = await NostrProject.ActivateAsync(house, offer => offer with { IsPublic = false });
        var organization = DemoCommand.Cooperative(new(Ids.NewOrdered()), 0) with { IsSandbox = true };
        await house.Portal.Node.AddOrganizationAsync(organization);
        (await house.Portal.Node.Dates.OpenAsync(organization, new("open"), ActorId.System)).OrThrow();
        var sandbox = new Lender(house.Gate, organization.Id);
        var trial = new NostrProject(house, sandbox, await sandbox.ProjectAsync("Trial"));
        await sandbox.DoAsync(new UpdateProject(trial.Key, new() { IsPublic = true }));
        foreach (var project in (NostrProject[])[hidden, trial])
        {
            await ArrivalTests.RefusesAsync(Codes.IllegalState, project.PostAsync("News"));
            await ArrivalTests.RefusesAsync(Codes.IllegalState, project.Lender.DoAsync(new CreateProfile(project.Key)));
            await project.RestAsync();
            Assert.Empty(await house.Relay.ReadAsync(0, project.Author));
            Assert.Equal(404, (await new PageClient(house.Portal.Pages).GetAsync($"give/{project.Key}")).Status);
        }
        await ArrivalTests.RefusesAsync(Codes.NotFound, sandbox.DoAsync(new CreatePost(hidden.Key, "Not mine")));
    }

    [Fact]
    public async Task A_profile_that_may_name_a_member_waits_for_an_admin()
    {
        var project = await NostrProject.ActivateAsync(house, offer => offer with { Name = "Juma market" });
        var (office, place) = (await project.OfficeAsync(), $"office/projects/{project.Key}/posts");
        Assert.Empty(await house.Relay.ReadAsync(0, project.Author));
        (await office.GetAsync("office")).Says("A Nostr profile may name a member");

        var refused = await office.PostAsync(place, "profile");
        refused.Says("also names of members: juma");
        await office.PostAsync(place, refused.Form("profile", "namesNobody=yes"));
        await project.Lender.DoAsync(new UpdateProject(project.Key, new() { Description = "Led by OMONDI juma" }));
        await project.RestAsync();

        Assert.Equal("Hives for forty farms.", (await project.PublishedAsync()).Text("about"));
        await ArrivalTests.RefusesAsync(Codes.Validation, project.Lender.DoAsync(new CreateProfile(project.Key, true)));
    }

    [Fact]
    public async Task A_post_that_names_a_member_or_a_phone_is_never_signed()
    {
        var project = await NostrProject.ActivateAsync(house);
        var phone = string.Join(',', project.Lender.Agent.Phone[4..].ToCharArray());
        foreach (var text in (string[])["Thanks, j u m a Ómondi", $"Call {phone}", " ", new('a', 2_001)])
            await ArrivalTests.RefusesAsync(Codes.Validation, project.PostAsync(text));
        Assert.Empty(await project.ListAsync(new GetFeed(project.Key)));
    }

    [Fact]
    public async Task A_repeated_command_is_one_post_and_a_day_has_twenty()
    {
        var project = await NostrProject.ActivateAsync(house);
        foreach (var number in Enumerable.Range(1, CreatePost.PerDayMax).Append(1))
            await PostAsync(number, $"{number}");
        await ArrivalTests.RefusesAsync(Codes.Conflict, PostAsync(1, "Another text"));
        await ArrivalTests.RefusesAsync(Codes.LimitExceeded, PostAsync(21, "Too many"));
        await project.RestAsync();

        Assert.Equal(20, (await project.PostsAsync()).Length);
        var first = await project.Lender.AskAsync(new GetFeed(project.Key) { First = 18 });
        var rest = await project.ListAsync(new GetFeed(project.Key) { After = first.PageInfo.EndCursor });
        Assert.Equal(["2", "1"], rest.Select(post => post.Text));

        Task PostAsync(int number, string text) =>
            house.Gate.DoAsync(project.Lender.Admin, $"post-{number}", new CreatePost(project.Key, text));
    }

    [Theory]
    [InlineData("forget", "does not keep what we publish")]
    [InlineData("refuse", "blocked: pay first")]
    [InlineData("huge", "No Nostr server answers")]
    public async Task A_post_waits_with_its_reason_until_a_relay_has_it(string behaviour, string reason)
    {
        var (project, courier) = (await NostrProject.ActivateAsync(house), house.Gate.Get<Courier>());
        await house.Relay.BehaveAsync(behaviour);
        await project.PostAsync("First honey");
        (await (await project.OfficeAsync()).GetAsync($"office/projects/{project.Key}/posts")).Says(reason);
        Assert.Empty(await project.ListAsync(new GetFeed(project.Key), Caller.Public));
        await courier.FindAsync();
        Assert.True(Gauges.Read(house.Gate.Get<IMeterFactory>().Create("Growr.Nostr"), "growr.nostr.waiting") > 0);

        await house.Relay.BehaveAsync("honest");
        await project.RestAsync(minutes: 1);
        Assert.Equal(["First honey"], await project.PostsAsync());
        Assert.Empty(await project.ListAsync(new ListNostrProblems()));
    }

    [Fact]
    public async Task What_a_relay_has_lost_later_can_be_published_again()
    {
        var project = await NostrProject.ActivateAsync(house);
        await project.PostAsync("First honey");
        await house.Relay.CallAsync("wipe");
        await project.Lender.DoAsync(new CreateProfile(project.Key));
        await project.RestAsync();
        Assert.Equal("Café & bees", (await project.PublishedAsync()).Text("name"));
        Assert.Equal(["First honey"], await project.PostsAsync());
    }

    [Fact]
    public async Task Pages_show_verified_replies_as_text_also_while_the_relay_stalls()
    {
        var project = await NostrProject.ActivateAsync(house);
        var (post, stranger) = (await project.PostAsync("First honey"), NostrKey.New());
        var reply = stranger.Sign(1, post.At.ToUnixTimeSeconds(), [["e", post.Id]], "<b>Call</b> 0799000111");
        var forged =
            NostrEvent.Unsigned(project.Author, 1, 1, reply.Tags, "Pay me") with { Signature = reply.Signature };
        foreach (var one in (NostrEvent[])[reply, forged, stranger.Sign(1, int.MaxValue, reply.Tags, "From 2038")])
            await house.Relay.CallAsync("inject", new { @event = one.ToJson() });
        await Wait.UntilAsync(async () =>
            await project.ListAsync(new GetFeed(project.Key)) is [{ Replies: [_, ..] }]);

        await house.Relay.BehaveAsync("stall");
        house.Portal.Clock.Advance(TimeSpan.FromMinutes(2));
        foreach (var place in (string[])["give", "impact/projects"])
        {
            var page = await new PageClient(house.Portal.Pages).GetAsync($"{place}/{project.Key}");
            page.Says("Replies by strangers, not checked: 1");
            page.Says("<b>Call</b> [removed]");
        }
        await house.Relay.CallAsync("drop");
    }

    [Fact]
    public async Task Admins_hide_all_replies_from_the_public_and_show_them_again()
    {
        var project = await NostrProject.ActivateAsync(house);
        var post = await project.PostAsync("First honey");
        var reply = NostrKey.New().Sign(1, post.At.ToUnixTimeSeconds(), [["e", post.Id]], "Amina never pays");
        await house.Relay.CallAsync("inject", new { @event = reply.ToJson() });
        await house.Gate.Get<ReplyCache>().RunNowAsync(new(project.Tenant, project.Key));
        var (office, posts) = (await project.OfficeAsync(), $"office/projects/{project.Key}/posts");

        await project.Lender.DoAsync(new HideReplies(project.Key));
        Assert.DoesNotContain("Amina", await PublicAsync(), StringComparison.Ordinal);
        (await office.GetAsync(posts)).Says("Amina never pays");

        await office.DoAsync(posts, "show");
        Assert.Contains("Amina never pays", await PublicAsync(), StringComparison.Ordinal);
        await office.DoAsync(posts, "hide");
        Assert.Empty(Assert.Single(await project.ListAsync(new GetFeed(project.Key), Caller.Public)).Replies);

        async Task<string> PublicAsync() =>
            (await new PageClient(house.Portal.Pages).GetAsync($"give/{project.Key}")).Text;
    }
}
