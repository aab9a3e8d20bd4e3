using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Escrow;
using Growr.Features.Integrations;
using Growr.Features.Investing;
using Growr.Features.Network.Partners;
using Growr.Features.Network.Remote;
using Growr.Features.Projects;
using Growr.Features.Rails;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Rails.Watching;
using static Growr.Host.Tests.Features.Accounts.Approving.ResetAccountTests;

namespace Growr.Host.Tests.Features.Accounts.Approving;

/// <summary>An account that waits after a reset neither sets nor proposes where money or data goes.</summary>
public sealed class ResetDestinationTests(WalletHouse house) : IClassFixture<WalletHouse>
{
    private const string Held = "Somebody else has reset the access";

    [Fact]
    public async Task A_reset_admin_sets_no_destination_and_can_still_close_one()
    {
        var office = await house.OfficeAsync("KES");
        var lender = office.Lender;
        var borrower = await lender.BorrowerAsync();
        var admin = await lender.AdminAsync(lender.Operator);
        var tomorrow = lender.Gate.Node.Now.AddDays(1);
        var own = OwnSource.For((await lender.Gate.Node.Projects.Find(lender.Tenant, office.Project))!.Offer);
        var bank = own with { Id = "members", Bank = new("Ahero Bank", "7788") };
        var key = new CreateApiKey("Till", [ApiRight.ReadPeople], tomorrow);
        await lender.DoAsync(new AddProjectFunding(office.Project, bank), admin);
        await lender.DoAsync(key, admin);
        await lender.DoAsync(new ResetSecondFactor(admin.User), lender.Operator);

        await lender.DoAsync(new AddProjectFunding(office.Project, own with { Id = "reserve" }), admin);
        await lender.DoAsync(new SetFundingStatus(office.Project, bank.Id, FundingStatus.Inactive), admin);
        await lender.DoAsync(new AllowSupport(), admin);
        await WaitsAsync(new AddProjectFunding(office.Project, bank with { Id = "other" }));
        await WaitsAsync(new AddProjectFunding(office.Project, own with { Id = "words", Terms = "Pay to 9900." }));
        await WaitsAsync(new SetFundingStatus(office.Project, bank.Id, FundingStatus.Active));
        await WaitsAsync(new ConnectRail("BITCOIN", null, []));
        await WaitsAsync(new RequestContactChange(borrower.Id, "+254711000999"));
        await WaitsAsync(new ChangeContact(borrower.Id, "+254711000999", "123456"));
        await WaitsAsync(new CorrectInvitation(borrower.Id, "+254711000999"));
        await WaitsAsync(key);
        await WaitsAsync(new CreateWebhook("", []));
        await WaitsAsync(new SetPartner("did:key:partner"));
        await WaitsAsync(new AllowSupport(tomorrow));
        await WaitsAsync(new AddMember(
            new() { Type = UserType.Auditor, Name = "Ruth", Email = $"{Ids.NewRandom()}@ahero.example" }));
        ApprovalRule[] rules =
            [ApprovalRule.SendingCopies, ApprovalRule.MovingOrganization, ApprovalRule.SigningInvestment];
        foreach (var rule in rules)
        {
            Assert.Equal(Approved.NotYet, await ProposeAsync(rule, lender.Admin));
            await RefusesAsync(Held, ProposeAsync(rule, admin));
        }

        Task WaitsAsync<T>(Command<T> command) => RefusesAsync(Held, lender.DoAsync(command, admin));

        Task<Approved> ProposeAsync(ApprovalRule rule, Caller by) =>
            lender.Gate.Get<Approvals>().AgreeAsync(new Call(lender.Gate, by, Scope.Self), rule, first: null);
    }

    [Fact]
    public async Task A_reset_investor_names_no_account_or_key_and_hands_nothing_over()
    {
        var office = await house.OfficeAsync("KES");
        var lender = office.Lender;
        var source = await office.SourceAsync(FundingNetwork.Bank, "KES");
        var (intent, investor) = await office.IntentAsync(source, 900, "7788");
        var commitment = new CommitmentForm { Amount = office.Of(900), SourceId = source, InvestorAddress = "9900" };
        await lender.DoAsync(new ResetPassword(investor.User), lender.Operator);

        await WaitsAsync(new AcceptInvitation(intent, commitment));
        await WaitsAsync(new OpenEscrow(intent, "xpub"));
        await WaitsAsync(new AcceptRemoteInvitation("remote", commitment));
        await WaitsAsync(new HandOverInvestments(lender.Tenant, WalletOffice.Password));

        Task WaitsAsync<T>(Command<T> command) => RefusesAsync(Held, lender.DoAsync(command, investor));
    }
}
