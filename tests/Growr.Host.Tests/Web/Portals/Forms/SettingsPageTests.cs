using System.Text.RegularExpressions;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>The forms for what is done seldom: by admins, by the operator, and by a borrower to their record.</summary>
[Slow]
public sealed class SettingsPageTests(LendingHouse house) : IClassFixture<LendingHouse>
{
    [Fact]
    public async Task A_key_is_made_once_has_the_rights_that_were_ticked_and_is_revoked()
    {
        const string page = "office/settings/keys";
        var admin = PageClient.Of(house.Admin);
        string[] fields = ["name=Accounting", "expiresAt=2026-06-30"];
        (await admin.PostAsync(page, "create", fields)).Says("What it may do: Give the key at least one right.");
        var form = await admin.FillAsync(page, "create", [.. fields, "rights-ReadLoans=yes"]);
        var program = house.Public.With((await admin.PostAsync(page, form)).Code);
        Assert.Equal(program.Token, (await admin.PostAsync(page, form)).Code);
        await program.DataAsync("{ loans { totalCount } }");
        Assert.Equal("FORBIDDEN", await program.CodeAsync("{ payments { totalCount } }"));
        var listed = await admin.GetAsync(page);
        listed.Says("30 Jun 2026");
        listed.Says("could act as the members whom a key has added");
        Assert.DoesNotContain(program.Token, listed.Html);
        Assert.Equal(403, (await PageClient.Of(house.Agent).GetAsync(page)).Status);
        (await admin.DoAsync(page, "revoke:")).Says("The key Accounting no longer works.");
        Assert.False(await program.IsInAsync());
        (await admin.GetAsync("audit?action=revokeApiKey")).Says("Some Admin revokes an API key: API key Accounting");
    }

    [Fact]
    public async Task A_webhook_is_made_tried_given_a_new_secret_and_deleted()
    {
        const string page = "office/settings/webhooks";
        await using var inbox = await WebhookInbox.OpenAsync();
        await using var own = new LendingHouse { Changed = usual => usual with { AsksLoopback = true } };
        var admin = PageClient.Of(own.Admin);
        var secret = (await admin.PostAsync(page, "create", $"url={inbox.Url}", "topics-Loans=yes")).Code;
        (await admin.DoAsync(page, "test:")).Says("has taken the test message");
        Assert.Equal("webhook.test", (await inbox.NextAsync()).Type);
        inbox.AnswerWith(_ => 500);
        (await admin.PostAsync(page, "test:")).Says("The receiver answered 500.");
        Assert.NotEqual(secret, (await admin.PostAsync(page, "rotate:")).Code);
        (await admin.DoAsync(page, "delete:")).Says("There is no webhook yet.");
    }

    [Fact]
    public async Task An_admin_lets_the_operator_help_changes_the_key_and_takes_a_copy()
    {
        const string page = "office/settings/data";
        var admin = PageClient.Of(house.Stranger);
        (await admin.PostAsync(page, "allow", "until=2026-03-01")).Says("Last day: Support can be allowed for at most");
        (await admin.DoAsync(page, "allow", "until=2026-01-14")).Says("can see your people until 14 Jan 2026.");
        (await admin.DoAsync(page, "forbid")).Says("see only your admins");
        await admin.DoAsync(page, "rotate");
        Assert.Matches(@"Nakuru\s*2", (await PageClient.Of(house.Operator).GetAsync("node/keys")).Text);
        Assert.Equal("/export/organization.zip", (await admin.PostAsync(page, "export")).Location);
    }

    [Fact]
    public async Task The_operator_limits_an_organization_and_deletes_it_by_its_name()
    {
        var (id, _) = await house.OrganizationAsync("Leaving");
        var (owner, page) = (PageClient.Of(house.Operator), $"node/organizations/{id}");
        (await owner.PostAsync(page, "quota", "commandsPerSecond=0")).Says("Changes a second: Give at least 1");
        await owner.DoAsync(page, "quota", "commandsPerSecond=5", "storedBytes=3000");
        Assert.Equal(new() { CommandsPerSecond = 5, StoredBytes = 3_000_000_000 },
            house.Node.FindOrganization(new(id))!.Quota);
        await owner.DoAsync(page, "suspend", "reason=Asked for it");
        (await owner.GetAsync("audit")).Says("Operator suspends an organization: Leaving");
        (await owner.PostAsync(page, "delete", "name=Kisumu")).Says("Type its name to confirm: The organization");
        (await owner.DoAsync(page, "delete", "name=Leaving")).Says("Leaving is deleted.");
        Assert.Equal(404, (await owner.GetAsync(page)).Status);
        (await owner.GetAsync("audit")).Says("Operator deletes an organization");
    }

    [Fact]
    public async Task A_layout_makes_a_strange_statement_readable_until_it_is_removed()
    {
        const string page = "office/money/statement", file = "Wann,Wieviel,Wofuer\n2026-01-12,900.00,ODD-1\n";
        var admin = PageClient.Of(house.Admin);
        (await admin.UploadAsync(page, "upload", file)).Says("under Layouts of statements");
        await admin.DoAsync(
            "office/money/layouts", "save", "name=Odd Bank", "Date=Wann", "Amount=Wieviel", "Reference=Wofuer");
        (await admin.UploadAsync(page, "upload", file)).Says("KES 900.00");
        await admin.DoAsync("office/money/layouts", "remove:");
        Assert.Equal(422, (await admin.UploadAsync(page, "upload", file)).Status);
    }

    [Fact]
    public async Task A_borrower_takes_their_record_away_brings_it_back_and_erases_it()
    {
        const string page = "my/record/wallet", words = "passphrase=seven hens and a goat";
        var own = PageClient.Of(await house.KeptBorrowerAsync("+254768100011", "Zawadi"));
        (await own.DoAsync(page, "consent", "types-kyc=yes", "until=2026-01-20", $"pin={ApiClient.Pin}"))
            .Says("What you have allowed");
        (await own.PostAsync(page, "add", "credential=Hello")).Says("This is not a credential.");
        var income = Regex.Match((await own.GetAsync(page)).Html, "value=\"([^\"]+)\">Proof of income").Groups[1];
        Assert.DoesNotMatch(@"income\s*until", (await own.DoAsync(page, "delete", $"id={income}")).Text);
        await own.DoAsync(page, "rotate");
        await own.DoAsync(page, "holder");
        var copy = (await own.PostAsync(page, "export", words)).Html;
        await own.UploadAsync(page, "leave", copy, words);
        (await own.GetAsync(page)).Says("This node has no copy of it.");
        await own.UploadAsync(page, "import", copy, words);
        (await own.GetAsync(page)).Says("Membership");
        Assert.Equal(422, (await own.PostAsync(page, "erase")).Status);
        await own.DoAsync(page, "erase", "sure=yes");
        (await own.DoAsync(page, "begin")).Says("You have no credentials yet.");
    }

    [Fact]
    public async Task The_audit_log_has_sentences_with_names_and_links_and_forgets_the_erased()
    {
        var (borrower, person) = await house.BorrowerAsync("+254768100012", name: "Chebet Logged");
        var (loan, admin) = (await house.AppliedAsync(borrower, person), PageClient.Of(house.Admin));
        await house.PaidOutAsync(borrower, loan);
        await house.Agent.CodeAsync($$"""mutation { approveLoan(commandId: "mine", key: "{{loan}}") { key } }""");
        var page = await admin.GetAsync("audit?action=approveLoan");
        page.Says("Some Admin approves a loan: Chebet Logged, loan of KES 20,000.00");
        page.Says("Refused: not allowed");
        Assert.Contains($"href=\"office/loans/{loan}\"", page.Html);
        (await admin.GetAsync("audit?action=addDisbursement")).Says("orders a payout: Chebet Logged");
        (await admin.GetAsync("audit?action=confirmDisbursement")).Says("payout: Chebet Logged, KES 20,000.00");
        Assert.DoesNotContain("Chebet", (await PageClient.Of(house.Stranger).GetAsync("audit")).Text);

        var gone = PageClient.Of(await house.MemberAsync("BORROWER", "+254768100013", "Wekesa Gone"));
        (await admin.GetAsync("audit?action=addMember")).Says("invites a person: Wekesa Gone");
        await gone.PostAsync("my/record", "erase", $"secret={ApiClient.Pin}");
        Assert.DoesNotContain("Wekesa", (await admin.GetAsync("audit?action=addMember")).Text);
    }
}
