using System.Text.RegularExpressions;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals.Lending;
using Growr.Node.Running;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>One person sets up a node, and is its operator and its first admin with one account.</summary>
[Slow]
public sealed class SetupTests(ITestOutputHelper output)
{
    private const string Lend = "setup?for=lend", Email = "grace@ahero.example";

    private static readonly string[] Secret = [$"secret={ApiClient.Password}", $"again={ApiClient.Password}"];

    private int _forms;

    [Fact]
    public async Task The_guide_pays_out_after_ten_forms_and_ends_with_one_cash_box_and_no_negative_balance()
    {
        await using var node = await PortalNode.StartAsync();
        var (admin, member) = (new PageClient(node.Pages), new PageClient(node.Pages));
        var start = await admin.GetAsync("setup");
        start.Reads("Do you lend, invest or host?", "We lend", "We invest", "We host");

        var key = await SendAsync(admin, start.LinkTo(Lend), "setup", Founder(node));
        Assert.Contains("class=\"qr\"", key.Html);
        var code = Totp.Code(
            Totp.Secret(Regex.Match(key.Html, @"secret=(\w+)").Groups[1].Value), Totp.StepAt(node.Clock.GetUtcNow()));
        var today = await OpenAsync(admin,
            (await SendAsync(admin, "me/authenticator", "confirm", $"code={code}")).LinkTo("me/authenticator?kept"));

        var presets = await OpenAsync(admin, today.LinkTo("office/projects/new"));
        await SendAsync(admin, presets.LinkTo("office/projects/new?preset"), "project",
            "name=Dairy goats", "open=yes", $"capital={Typed("Our own capital that is in the bank")}",
            $"proof={Typed("Reference of the transfer")}");
        var invited = await SendAsync(admin, "office/people", "invite", "name=Halima Njeri", "phone=0712 345678");
        await SendAsync(member, $"join/{invited.Code}", "join", "contact=0712 345678", "secret=739154", "again=739154");
        var person = Regex.Match((await admin.GetAsync("office/people")).Html,
            "href=\"(office/people/[^\"]+)\"[^>]*>Halima").Groups[1].Value;
        await SendAsync(admin, $"{person}/issue", "issue", "birthdate=1990-04-02", "kyc_level=STANDARD",
            "aml_clear=true", "member_since=2024-03-11", "standing=GOOD");

        var offer = (await member.GetAsync("my/offers")).LinkTo("my/offers/");
        var largest = (await member.GetAsync(offer)).LinkTo($"{offer}?amount=12000");
        var sign = (await SendAsync(member, largest, "apply", "consent=yes")).LinkTo("my/sign/");
        await SendAsync(member, sign, "sign", "read=yes", "pin=739154");
        (await admin.GetAsync("office")).Says("1 signed loan is not paid out yet");
        var loan = $"office/loans/{NewOffice.KeyOf(sign)}";
        await SendAsync(admin, loan, "payout", $"reference={Typed("Reference of the bank")}");
        (await SendAsync(member, "my", "confirm:")).Reads("you got KES 12,000.00", "Next payment KES 4,161.00");

        output.WriteLine($"portals: {_forms} forms from /setup to the first paid-out loan");
        Assert.InRange(_forms, 1, 10);
        (await admin.GetAsync("office")).Omits("Steps to your first loan");

        await SendAsync(admin, loan, "cash");
        var paid = await SendAsync(admin, loan, "confirm:", $"code={(await member.GetAsync("my")).Code}");
        (await admin.GetAsync(paid.LinkTo("receipts/"))).Reads("Ahero Growers Ltd", "KES 4,161.00");
        var money = await admin.GetAsync("office/money");
        Assert.Contains("KES 88,000 in the bank, and KES 4,161 as **Cash of the office**", Guide);
        money.Reads("Bank KES 88,000.00", "Cash of the office KES 4,161.00", "Nobody holds cash.");
        money.Omits("Below zero");
        (await admin.GetAsync("office")).Omits("cash came from");
        Assert.Equal("", node.Log.Faults);
    }

    [Fact]
    public async Task The_one_account_counts_once_and_no_other_admin_gets_the_node()
    {
        await using var node = await PortalNode.StartAsync();
        var (grace, brian) = (new PageClient(node.Pages), new PageClient(node.Pages));
        var late = NewOffice.Whole(await brian.GetAsync(Lend), "setup",
            [.. Founder(node), "organization.name=Other", "email=brian@ahero.example"]);
        (await SendAsync(grace, Lend, "setup", [.. Founder(node), "setupCode=wrong"])).Says("That code is wrong");
        Assert.Equal(422, (await SendAsync(grace, Lend, "setup", [.. Founder(node), "secret=a", "again=a"])).Status);
        Assert.Empty(node.Node.Organizations);
        await SendAsync(grace, Lend, "setup", [.. Founder(node), "approvalPolicy=Strict"]);
        (await brian.PostAsync(Lend, late)).Says("This node already has an operator.");
        var hosted = $"node/organizations/{Assert.Single(node.Node.Organizations).Id}";
        (await grace.GetAsync("office")).Reads("Node 1", "Invite a second admin");
        (await grace.GetAsync("node")).Reads("Your organization", "This node makes no backups");
        (await SendAsync(grace, hosted, "suspend", "reason=Try")).Says("would lock yourself out");

        var further = await SendAsync(grace, "node/people", "invite", "type=NodeOperator", "name=Olive",
            "email=olive@node.example");
        (await SendAsync(new(node.Pages), $"join/{further.Code}", "join", ["contact=olive@node.example", .. Secret]))
            .Says("Two-factor authentication");

        // As the operator she gets no second person either.
        var invited = await SendAsync(grace, hosted, "invite", "name=Brian", "email=brian@ahero.example");
        await SendAsync(brian, $"join/{invited.Code}", "join", ["contact=brian@ahero.example", .. Secret]);
        (await SendAsync(grace, hosted, "confirm:", "spoken=yes")).Says("You count as one person");
        await SendAsync(grace, "office/settings/approvals", "policy", "approvalPolicy=Sole");
        (await SendAsync(grace, hosted, "relax:")).Says("You count as one person");
        Assert.Equal(ApprovalPolicy.Strict, node.Node.Organizations[0].ApprovalPolicy);

        // A declaration gives no rights, and her account is not his to open.
        await SendAsync(brian, "office/settings/approvals", "operates", "sure=yes");
        Assert.Equal(403, (await brian.GetAsync("node")).Status);
        var hers = (await node.Api.Gate.Get<UserAccounts>().FindAsync(Input.Email(Email)))!;
        (await SendAsync(brian, $"office/people/{hers.Id}", "authenticator", "spoken=yes"))
            .Says("also operates the node");
        var his = (await node.Api.Gate.Get<UserAccounts>().FindAsync(Input.Email("brian@ahero.example")))!;
        var moved = await Assert.ThrowsAsync<RefusedError>(() => node.Api.Gate.DoAsync(
            new(Role.OriginatorAdmin, his.Id, his.Tenant, "test"), "move",
            new RequestContactChange(hers.Id, "own@ahero.example")));
        Assert.Contains("also operates the node", moved.Message);
        var reset = await Assert.ThrowsAsync<RefusedError>(() => node.Api.Gate.DoAsync(
            new(Role.OriginatorAdmin, his.Id, his.Tenant, "test"), "reset", new ResetPassword(hers.Id)));
        Assert.Contains("also operates the node", reset.Message);

        await SendAsync(brian, $"office/people/{hers.Id}", "block", "reason=Quarrel");
        Assert.Equal(307, (await grace.GetAsync("node")).Status);
        var code = (await InProcess.RunAsync("operator", "recover", "--data", node.Node.Settings.DataFolder, "--json"))
            .Json.GetProperty("setupCode").GetString();
        await SendAsync(grace, "setup", "setup", [$"setupCode={code}", "name=Grace", $"email={Email}", .. Secret]);
        Assert.Equal((200, 200), ((await grace.GetAsync("node")).Status, (await grace.GetAsync("office")).Status));
    }

    [Fact]
    public async Task Who_invests_gets_an_organization_of_investors()
    {
        await using var node = await PortalNode.StartAsync();
        var owner = new PageClient(node.Pages);
        await SendAsync(owner, "setup?for=invest", "setup", Founder(node));

        Assert.Equal(OrganizationKind.Investor, Assert.Single(node.Node.Organizations).Kind);
        Assert.Equal("/invest", (await owner.GetAsync("")).Location);
        Assert.Equal((200, 200), ((await OpenAsync(owner, "")).Status, (await owner.GetAsync("node/network")).Status));
    }

    private static string Guide =>
        Regex.Replace(File.ReadAllText(Path.Combine(Sources.Root, "docs", "start.md")), @"\s+", " ");

    /// <summary>What the guide tells its reader to enter into a field.</summary>
    private static string Typed(string label) =>
        Assert.Single(Regex.Matches(Guide, $@"`([^`]+)` as (the )?\*\*{label}\*\*")).Groups[1].Value;

    private static string[] Founder(PortalNode node) =>
    [
        $"setupCode={node.Api.SetupCode}", "name=Grace Atieno", $"email={Email}", .. Secret,
        "organization.name=Ahero Growers", "legalName=Ahero Growers Ltd", "country=KE",
    ];

    /// <summary>Sends a form with the values that it begins with, counts it, and follows it to the next page.</summary>
    private async Task<PageClient.Shown> SendAsync(PageClient person, string place, string form, params string[] fields)
    {
        _forms++;
        var sent = await person.PostAsync(place, NewOffice.Whole(await person.GetAsync(place), form, fields));
        return sent.Location is { } next ? await OpenAsync(person, next) : sent;
    }

    private static async Task<PageClient.Shown> OpenAsync(PageClient person, string place) =>
        await person.GetAsync(place) is var page && page.Location is { } next ? await OpenAsync(person, next) : page;
}
