using Growr.Actors.Common;
using Growr.Actors.Marketplace;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Backups;
using Growr.Features.Backups.Archives;
using Growr.Features.Core;
using Growr.Features.Loans;
using Growr.Features.Network;
using Growr.Features.Operating;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Simulation;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Jobs;
using Growr.Node.Running;
using static Growr.Host.Tests.Backup.Leaving.LeavingSteps;
using Membership = Growr.Host.Tests.Features.Network.Partners.Membership;

namespace Growr.Host.Tests.Backup.Leaving;

/// <summary>A host that was lost returns, and its organization has gone on elsewhere.</summary>
[Slow]
public sealed class LaterHostTests
{
    private const string Writer = "0a1b2c3d", Other = $"growr-{Writer}";

    [Fact]
    public async Task Another_writer_of_its_copies_holds_payouts_until_two_admins_have_decided()
    {
        await using var bucket = await TestBucket.OpenAsync();
        await using var mpesa = new MpesaStandIn();
        await mpesa.StartAsync();
        await using var host = new TestHost();
        var lender = await Lender.FoundAsync(await host.StartAsync());
        var neighbour = await Lender.FoundAsync(lender.Gate, number: 1, hasProject: false);
        await ConnectAsync(lender, mpesa);
        var waiting = await lender.WaitingPayoutAsync(await lender.BorrowerAsync());
        var signed = await lender.SignedAsync();
        var ours = BackupName.Parse((await lender.SendCopiesAsync(bucket.Setting)).Kept[0].Name)!;
        var theirs = ours with { Node = Writer, At = ours.At.AddMinutes(30) };
        await File.WriteAllTextAsync(
            Path.Combine(bucket.Folder, theirs.Archive), "copy", TestContext.Current.CancellationToken);

        await host.Node.AdvanceAsync(TimeSpan.FromHours(1));

        Assert.Equal([Other], await HostsAsync(lender));
        Assert.Equal([Other], await HostsAsync(lender, lender.Operator));
        Assert.Empty(await HostsAsync(neighbour));
        await RefusesAsync(Codes.Forbidden, HostsAsync(lender, lender.Agent.Caller));
        await IsHeldAsync(lender.DoAsync(new AddDisbursement(signed)));
        Assert.Contains("another host", (await lender.AskAsync(new CheckPayment(waiting.Key))).Obstacle);
        await RefusesAsync(Codes.IllegalState, neighbour.DoAsync(new StayAtHost(Other)));
        Assert.False(await lender.DoAsync(new StayAtHost(Other)));
        await IsHeldAsync(lender.DoAsync(new SendPayout(waiting.Key), lender.SecondAdmin));

        Assert.True(await lender.DoAsync(new StayAtHost(Other), lender.SecondAdmin));

        await lender.DoAsync(new SendPayout(waiting.Key), lender.SecondAdmin);
        await host.Node.IdleAsync();
        Assert.Equal(1, mpesa.PayoutsOf(lender.Tenant));
        await host.Node.Get<LaterHosts>().NoteAsync(lender.Tenant, Other);
        Assert.Empty(await HostsAsync(lender));
    }

    [Fact]
    public async Task A_watched_node_that_has_closed_its_books_holds_payouts_there_but_not_at_the_new_host()
    {
        await using TestNode former = new(TimeProvider.System), next = new(TimeProvider.System);
        await former.StartAsync();
        var lender = await Lender.FoundAsync(former.Gate, hasProject: false);
        await lender.ProjectAsync("Dairy goats", isPublic: true);
        await former.Gate.Get<OwnOrganizations>().TryListAsync(lender.Tenant);
        await former.Node.BooksOf(lender.Tenant).WholeAsync();
        TestMove.Run(NodePlace.Of(former.Node.Settings), lender.Tenant, new(next.DataFolder));
        await next.StartAsync(TestNetwork.Trusting(former.Node));
        var moved = new Lender(next.Gate, lender.Tenant);

        await lender.DoAsync(new SetNodeTrust(next.Node.Did(), NodeTrust.Trusted), lender.Operator);

        var seen = await Wait.ForAsync(() => HostsAsync(lender), hosts => hosts is not []);
        Assert.Equal(await moved.AskAsync(new GetNodeDid()), Assert.Single(seen));
        var did = former.Node.Keys.DidOf(lender.Tenant);
        await Wait.UntilAsync(async () => await next.Gate.Get<KnownOrganizations>().FindAsync(did) is not null);
        await next.Gate.VisitAsync(former.Did);
        Assert.Empty(await HostsAsync(moved));
        var admin = new Membership(moved, new("", await moved.AdminAsync(by: moved.Operator)));
        var browser = await admin.BrowserAsync(next.Public.Endpoint);
        (await browser.GetAsync("office/settings/backups")).Says(next.Node.Did());
    }

    [Fact]
    public async Task Admins_and_operators_are_told_and_only_an_operator_records_the_move_without_a_copy()
    {
        await using var mail = new MailInbox();
        await using var portal = await PortalNode.StartAsync(
            usual => usual.With(new DeliverySettings(mail.Settings, null)), clock: new TestClock());
        var lender = await Lender.FoundAsync(portal.Api.Gate, hasProject: false);
        await portal.Api.Gate.Get<Operators>().GuestAsync("Kofi", Contact.Email("kofi@node.example")!);
        await lender.DoAsync(
            new AddMember(new() { Type = UserType.OriginatorAdmin, Name = "Grace", Email = "grace@ahero.example" }));
        var code = (await NextAsync("the code ")).Split("the code ")[1][..6];
        await lender.DoAsync(new RegisterInvited("grace@ahero.example", code, ApiClient.Password), Caller.Public);

        await portal.Node.Get<LaterHosts>().NoteAsync(lender.Tenant, Other);

        var letters = await NextAsync("Payouts are held") + await NextAsync("Payouts are held");
        Assert.All(["grace@", "kofi@"], person => Assert.Contains(person, letters));
        var move = new MoveOrganization(lender.Tenant, NewHost, HasLeft: true);
        await RefusesAsync(Codes.Forbidden, lender.DoAsync(move));
        Assert.Equal(OrganizationStatus.Moved, (await lender.DoAsync(move, lender.Operator)).Status);
        await RefusesAsync(Codes.OrgMoved, lender.AskAsync(new ListLoans()));
        Assert.Empty(await HostsAsync(lender, lender.Operator));

        Task<string> NextAsync(string words) => Wait.ForAsync(mail.NextAsync, letter => letter.Contains(words));
    }

    private static async Task<List<string>> HostsAsync(Lender lender, Caller? by = null) =>
        [.. (await lender.AskAsync(new ListLaterHosts(), by)).Select(later => later.Host)];

    private static async Task IsHeldAsync(Task request) =>
        Assert.Contains("another host", (await RefusesAsync(Codes.RailUnavailable, request)).Message);

    private static Task<RailView> ConnectAsync(Lender lender, MpesaStandIn mpesa) =>
        lender.ConnectAsync(new ConnectRail("MPESA", $"{mpesa.Url}/{lender.Tenant}",
        [
            new("shortCode", "600555"), new("consumerKey", "key"), new("consumerSecret", "secret"),
            new("initiatorName", "clerk"), new("securityCredential", "credential"),
        ]));
}
