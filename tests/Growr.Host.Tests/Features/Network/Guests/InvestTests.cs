using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Investing;
using Growr.Features.Accounts;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Features.Network.Guests.TestGuest;

namespace Growr.Host.Tests.Features.Network.Guests;

[Slow]
public sealed class InvestTests(OpenHouse open) : IClassFixture<OpenHouse>
{
    private LendingHouse House => open.House;

    [Fact]
    public async Task An_intent_is_settled_with_every_step_sent_twice_and_nothing_doubled()
    {
        var (guest, project) = (await open.GuestAsync(), await House.ProjectAsync("Bees"));
        var intent = (await TwiceAsync(() => guest.AskAsync(project, "ask"))).Id.Value;
        await House.Admin.DataAsync(Mutation("approveInvestor", $"intentId: \"{intent}\""));
        Assert.Null((await TwiceAsync(() => guest.AcceptAsync(intent, "accept"))).PayTo);
        var signed = await TwiceAsync(() => guest.SignAsync(intent, "sign"));
        Assert.NotNull(signed.PayTo);
        await House.Admin.DataAsync(
            Mutation("countersignContract", $"intentId: \"{intent}\", contractHash: \"{signed.ContractHash}\""));
        var receipt = LendingHouse.TextOf(await House.PayInAsync(project, intent), "fund", "receipt");
        var funded = await guest.StatementAsync();
        Assert.Equal((receipt, "5000.00 KES"), (Assert.Single(funded.Entries).Receipt, $"{funded.Returns?.Owed}"));
        await House.PayBackAsync(project, intent, "5000");

        await guest.AcceptAsync(intent, "accept");
        await guest.SignAsync(intent, "sign");
        var last = await guest.AskAsync(project, "ask");
        Assert.Equal((7, IntentStatus.Settled), (last.Version, Assert.Single(last.Intents).Status));
        Assert.Equal([FundingDirection.Incoming, FundingDirection.Outgoing], last.Entries.Select(e => e.PaymentType));
        Assert.Equal(Codes.Conflict, await CodeAsync(() =>
            guest.StepAsync(InvestAction.RequestInvitation, new { projectKey = project, message = "Other" }, "ask")));
    }

    [Fact]
    public async Task A_guest_can_decline_an_invitation_and_withdraw_from_a_contract()
    {
        var guest = await open.GuestAsync();
        var decline = new { intentId = await guest.InvitedAsync(House.Project), reason = "Not this year." };
        var declined = await TwiceAsync(() => guest.StepAsync(InvestAction.RejectInvitation, decline, "no"));
        var intentId = await guest.InvitedAsync(House.Project);
        await guest.AcceptAsync(intentId);
        await guest.SignAsync(intentId);
        var left = await TwiceAsync(() => guest.StepAsync(InvestAction.WithdrawIntent, new { intentId }, "leave"));
        Assert.Equal((IntentStatus.RejectedByInvestor, IntentStatus.Withdrawn), (declined.Status, left.Status));
    }

    [Fact]
    public async Task A_call_counts_only_on_its_connection_and_for_its_organization()
    {
        var (guest, foreign) = (await open.GuestAsync(), await House.ProjectAsync("Tea", by: House.Stranger));
        var (replayed, astray) = (guest with { Peer = default }, guest with { Organization = guest.Did });
        Assert.Equal(Codes.Forbidden, await CodeAsync(() => replayed.AskAsync(House.Project)));
        Assert.Equal(Codes.NotFound, await CodeAsync(() => astray.AskAsync(House.Project)));
        Assert.Equal(Codes.Forbidden, await CodeAsync(() => guest.AskAsync(foreign)));
        Assert.Empty((await guest.CallAsync(InvestAction.Statements, new { }))["statements"]!.AsArray());
    }

    [Fact]
    public async Task A_guest_reaches_no_other_intent_and_signs_with_no_other_key()
    {
        var guest = await open.GuestAsync();
        var (other, intentId) = (guest.Another(), await guest.InvitedAsync(House.Project));
        await other.InvitedAsync(House.Project);
        var contractHash = (await guest.AcceptAsync(intentId)).Intents[0].ContractHash;
        Assert.Equal(Codes.NotFound, await CodeAsync(() => other.AcceptAsync(intentId)));
        Assert.Equal(Codes.NotFound, await CodeAsync(() => other.SignAsync(intentId)));
        foreach (var did in (string?[])[null, other.Did])
            Assert.Equal(Codes.Validation, await CodeAsync(() => guest.StepAsync(
                InvestAction.AcceptInvitation, new { intentId, commitment = Deals.Commitment(did: did) })));
        Assert.Equal(Codes.Validation, await CodeAsync(() =>
            guest.StepAsync(InvestAction.SignContract, new { intentId, contractHash, password = "any password" })));
    }

    [Fact]
    public async Task Arguments_of_another_form_are_refused_for_every_action()
    {
        var guest = await open.GuestAsync();
        await guest.InvitedAsync(House.Project);
        foreach (var action in Enum.GetValues<InvestAction>().Except([InvestAction.Statements]))
            foreach (var odd in (object?[])[null, 7, "\0", "../x", new { }])
                Assert.Equal(Codes.Validation, await CodeAsync(() => guest.CallAsync(
                    action, new { projectKey = odd, intentId = odd, message = odd, commitment = odd, reason = odd })));
    }

    [Fact]
    public async Task A_guest_is_no_account_of_a_person_whatever_contact_it_claims()
    {
        var (guest, project) = (await open.GuestAsync(), await House.ProjectAsync("Millet"));
        await guest.AskAsync(project, contact: "investor@funds.example");
        await guest.Another().AskAsync(project, contact: "later@funds.example");
        foreach (var person in new[] { House.Investor, await House.MemberAsync("INVESTOR", "later@funds.example") })
            Assert.Empty((await person.DataAsync("{ findByInvestor { edges { node { id } } } }"))
                .GetProperty("findByInvestor").GetProperty("edges").EnumerateArray());
        var stated = (await guest.StatementAsync()).Intents[0];
        var intent = await House.Node.Intents.Find(new(House.Organization), stated.Id);
        Assert.Null(await House.Gate.Get<UserAccounts>().FindAsync(intent!.Investor));
    }

    [Fact]
    public async Task A_project_that_is_not_public_takes_a_guest_only_by_invitation()
    {
        var (guest, project) = (await open.GuestAsync(), await House.ProjectAsync("Quiet"));
        await House.Admin.DataAsync(
            Mutation("updateProject", $$"""key: "{{project}}", changes: { isPublic: false }"""));
        Assert.Equal(Codes.Forbidden, await CodeAsync(() => guest.AskAsync(project)));
        Assert.Equal(Codes.Validation, await House.Admin.CodeAsync(Invitation(project, guest.Did[..^3])));
        await guest.FundedAsync(project);
        var statement = await guest.StatementAsync();
        Assert.Equal(("Quiet", null), (statement.ProjectName, statement.Project.Text("userId")));
    }

    [Fact]
    public async Task An_organization_without_a_public_project_is_reached_once_its_office_lists_it()
    {
        var (id, admin) = await House.OrganizationAsync("Hidden");
        var project = await House.DraftAsync("Quiet", by: admin);
        await admin.DataAsync(Mutation("updateProject", $$"""key: "{{project}}", changes: { isPublic: false }"""));
        var guest = await open.GuestAsync() with { Organization = House.Node.Verifiers.SignerOf(new(id)).Did() };
        await admin.DataAsync(Invitation(project, guest.Did));
        Assert.Equal(Codes.NotFound, await CodeAsync(guest.StatementAsync));
        var (office, page) = (PageClient.Of(admin), $"office/projects/{project}/investors");
        (await office.GetAsync(page)).Says(guest.Organization);
        await office.PostAsync(page, "list");
        Assert.Equal(IntentStatus.Invited, (await guest.StatementAsync()).Intents[0].Status);
    }

    [Fact]
    public async Task A_guests_name_and_contact_are_erased_once_everything_is_paid()
    {
        var (guest, project) = (await open.GuestAsync(), await House.ProjectAsync("Forgotten"));
        var (office, page) = (PageClient.Of(House.Admin), $"office/projects/{project}/investors");
        await guest.AskAsync(project, "ask");
        var intent = await guest.FundedAsync(project);
        Assert.Equal(Codes.IllegalState,
            await House.Admin.CodeAsync(Mutation("eraseGuest", $"intentId: \"{intent}\"")));
        await House.ConfirmFundingAsync(project, await House.PayBackAsync(project, intent, "5000"));
        (await office.GetAsync(page)).Says("desk@heron.example");
        await office.PostAsync(page, "erase:");
        await guest.AskAsync(project, "ask");
        var shown = await office.GetAsync(page);
        shown.Says("We lend to farmers.");
        Assert.DoesNotContain("heron", shown.Text, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task A_sandbox_has_no_guests()
    {
        var (id, admin) = await House.OrganizationAsync("Sand", isSandbox: true);
        var project = await House.ProjectAsync("Play", by: admin);
        var guest = await open.GuestAsync() with { Organization = House.Node.Verifiers.SignerOf(new(id)).Did() };
        Assert.Equal(Codes.NotFound, await CodeAsync(() => guest.AskAsync(project)));
        Assert.Equal(Codes.IllegalState, await admin.CodeAsync(Invitation(project, guest.Did)));
    }

    private static async Task<StatedIntent> TwiceAsync(Func<Task<Statement>> step)
    {
        var (first, second) = (await step(), await step());
        Assert.True(first.SaysTheSameAs(second));
        return first.Intents[^1];
    }
}
