using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Features.Guarantees;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>What an office and its operator are told where they might otherwise be left guessing.</summary>
[Slow]
public sealed class NextStepTests : IAsyncLifetime
{
    private PortalNode _node = null!;
    private Scene _scene = null!;

    private Lender Desk => _scene.Lender;

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(
            usual => usual with { PublicUrl = "https://node.example" }, clock: new TestClock());
        _scene = await new Scene(new(), _node, await FoundAsync(_node.Api.Gate)).OpenAsync();
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task Costs_above_the_accounts_balance_need_a_tick_and_the_second_admin_is_told()
    {
        const string Page = "office/money/entry";
        var admin = await _scene.BrowserAsync();
        string[] rent = ["kind=Expense", "account=Bank", "reference=Rent", $"valueDate={_scene.Today:O}"];
        (await admin.DoAsync(Page, "propose", [.. rent, "amount=100000000"])).Omits("This amount is unusual");

        var asked = await admin.PostAsync(Page, "propose", [.. rent, "amount=400000000"]);
        asked.Says("KES 400,000,000.00 is more than the KES 100,000,000.00 in this account.");

        var sent = await admin.PostAsync(Page, asked.Form("propose", [.. rent, "amount=400000000", "unusual=yes"]));
        (await admin.GetAsync(sent.Location!)).Says("This amount is unusual");
    }

    [Fact]
    public async Task A_program_must_state_that_it_means_costs_above_the_balance_and_can_repeat_those_within_it()
    {
        var gate = _node.Api.Gate;
        var rent = new ProposeManualEntry(
            CashEntryKind.Expense, PaymentRail.Bank, Kes("100000000.01"), "Rent", _scene.Today);
        var refused = await Assert.ThrowsAsync<RefusedError>(() => gate.DoAsync(Desk.Admin, Ids.NewRandom(), rent));
        Assert.Contains("This account has only", refused.Refusal.Message, StringComparison.Ordinal);
        Assert.Equal(CashEntryStatus.Proposed, (await Desk.DoAsync(rent with { IsUnusual = true })).Status);

        var id = Ids.NewRandom();
        var all = rent with { Amount = Kes("100000000"), Reference = "Wages" };
        var entry = await gate.DoAsync(Desk.Admin, id, all);
        await Desk.DoAsync(new ConfirmCashEntry(entry.Key), Desk.SecondAdmin);
        Assert.Equal(entry.Key, (await gate.DoAsync(Desk.Admin, id, all)).Key);
    }

    [Fact]
    public async Task Today_lists_each_project_that_a_suspension_has_paused_until_it_is_opened()
    {
        await Desk.DoAsync(new DeactivateProject(await Desk.ProjectAsync("Old ducks"), "We have enough"));
        await Desk.DoAsync(new SuspendOrganization(Desk.Tenant, "Unpaid"), Desk.Operator);
        await Desk.DoAsync(new ResumeOrganization(Desk.Tenant, "Paid"), Desk.Operator);
        var admin = await _scene.BrowserAsync();

        var today = await admin.GetAsync("office");
        today.Says("Open Dairy goats again: the suspension has paused it");
        today.Omits("Open Old ducks");

        await Desk.DoAsync(new ActivateProject(Desk.Project));
        (await admin.GetAsync("office")).Omits("the suspension has paused it");
    }

    [Fact]
    public async Task The_operator_reads_host_name_and_limits_without_opening_a_form()
    {
        var host = await _scene.OperatorAsync();
        var page = $"node/organizations/{Desk.Tenant}";
        var browser = await _scene.BrowserAsync(host);
        await browser.DoAsync(page, "names", "hostName=loans.ahero.example");

        var shown = await browser.DoAsync(page, "quota", "commandsPerSecond=25", "storedBytes=700");

        shown.Reads("Host name loans.ahero.example", "Changes a second 25", "Requests at the same time No limit",
            "Stored, MB 700");
    }

    [Fact]
    public async Task A_valuation_in_the_future_is_refused_as_a_valuation()
    {
        var project = await Desk.ProjectAsync("By hand", approval: ApprovalMode.Manual);
        var loan = await Desk.ApplyAsync(await Desk.BorrowerAsync(), project);

        var refused = await Assert.ThrowsAsync<RefusedError>(() => Desk.DoAsync(new AddCollateral(loan.Key,
            CollateralKind.Vehicle, "KDA 123A", Kes("9000"), _scene.Today.AddDays(1), RateE4.FromPercent(50))));

        Assert.Contains("Give the day of the valuation", refused.Refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_scan_that_is_far_too_large_is_told_the_limit_of_each_kind()
    {
        var page = $"office/people/{(await Desk.BorrowerAsync()).Id}/file?reason=Visit";
        using var scan = new MultipartFormDataContent { { new ByteArrayContent(new byte[40 << 20]), "file", "a.pdf" } };

        var refused = await (await _scene.BrowserAsync()).SendAsync(page, scan);

        refused.Says("A picture can have 30 MB, and a PDF 5 MB.");
    }
}
