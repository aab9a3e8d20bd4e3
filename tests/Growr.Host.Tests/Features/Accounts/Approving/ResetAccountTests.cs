using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Integrations;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Accounts.Approving;

/// <summary>What an account cannot do just after somebody else has reset it.</summary>
public sealed class ResetAccountTests(WalletHouse house) : IClassFixture<WalletHouse>
{
    private const string Password = WalletOffice.Password, Held = "Somebody else has reset the access";

    [Fact]
    public async Task A_reset_admin_approves_and_signs_only_after_a_day()
    {
        var office = await house.OfficeAsync("KES");
        var lender = office.Lender;
        var source = await office.SourceAsync(FundingNetwork.Bank, "KES");
        var admin = await lender.AdminAsync(lender.Operator);
        var (intent, hash, _) = await office.SignedByInvestorAsync(source, 900, "7788");
        var payout = await lender.DoAsync(new AddDisbursement((await office.SignedAsync(6_000)).Key));
        var confirm = new ConfirmDisbursement(payout.Key, Proof: "QK1234");
        var sign = new CountersignContract(intent, hash);
        await lender.ChooseAsync(ApprovalPolicy.Strict);
        await lender.DoAsync(new ResetSecondFactor(admin.User), lender.Operator);

        await RefusesAsync(Held, lender.DoAsync(confirm, admin));
        await RefusesAsync(Held, lender.DoAsync(sign, admin));

        house.Portal.Clock.Advance(TimeSpan.FromDays(1));
        Assert.Equal(admin.User, (await lender.DoAsync(confirm, admin)).ConfirmedBy);
        Assert.NotNull((await lender.DoAsync(sign, admin)).Contracts[^1].OriginatorSignedAt);
    }

    [Fact]
    public async Task Whoever_resets_an_admin_confirms_no_act_of_that_day_even_after_the_account_is_confirmed()
    {
        var office = await house.OfficeAsync("KES");
        var lender = office.Lender;
        var source = await office.SourceAsync(FundingNetwork.Bank, "KES");
        var admin = await lender.AdminAsync(lender.Operator);
        var (intent, investor) = await office.IntentAsync(source, 900, "7788");
        var loan = await office.SignedAsync(6_000);
        await lender.ChooseAsync(ApprovalPolicy.Strict);
        await lender.DoAsync(await lender.NewAccountAsync(investor, intent, "9900"), investor);
        await lender.DoAsync(new ResetSecondFactor(admin.User), lender.Admin);
        var version = (int)(await lender.AskAsync(new GetUser(admin.User)))!.Version;
        await lender.DoAsync(new ConfirmAdmin(admin.User, version), lender.Operator);

        await RefusesAsync(Held, lender.DoAsync(new ConfirmInvestorAccount(intent, "9900"), admin));
        var payout = await lender.DoAsync(new AddDisbursement(loan.Key), admin);
        var confirm = new ConfirmDisbursement(payout.Key, Proof: "QK1234");

        house.Portal.Clock.Advance(TimeSpan.FromDays(1));
        await RefusesAsync("This was entered while", lender.DoAsync(confirm, lender.Admin));
        Assert.Equal(lender.SecondAdmin.User, (await lender.DoAsync(confirm, lender.SecondAdmin)).ConfirmedBy);
    }

    [Fact]
    public async Task A_reset_admin_does_not_escape_the_wait_by_a_new_admin()
    {
        var lender = (await house.OfficeAsync("KES")).Lender;
        var admin = await lender.AdminAsync(lender.Operator);
        var open = await lender.DoAsync(new AddMember(
            new() { Type = UserType.OriginatorAdmin, Name = "Ruth", Email = $"{Ids.NewRandom()}@ahero.example" }));
        await lender.ChooseAsync(ApprovalPolicy.Sole);
        await lender.DoAsync(new ResetSecondFactor(admin.User), lender.Operator);

        await RefusesAsync(Held, lender.AdminAsync(by: admin));
        await RefusesAsync(Held, lender.DoAsync(new ResendInvitation(open.User.Id), admin));

        house.Portal.Clock.Advance(TimeSpan.FromDays(1));
        Assert.NotNull((await lender.DoAsync(new ResendInvitation(open.User.Id), admin)).Otp);
    }

    [Fact]
    public async Task A_reset_investor_waits_a_day_and_whoever_confirms_the_new_account_sees_the_reset()
    {
        var office = await house.OfficeAsync("KES");
        var lender = office.Lender;
        var source = await office.SourceAsync(FundingNetwork.Bank, "KES");
        var (intent, investor) = await office.IntentAsync(source, 900, "7788");
        var change = await lender.NewAccountAsync(investor, intent, "9900");
        await lender.ChooseAsync(ApprovalPolicy.Sole);
        await lender.DoAsync(new ResetPassword(investor.User), lender.Operator);

        await RefusesAsync(Held, lender.DoAsync(change, investor));

        house.Portal.Clock.Advance(TimeSpan.FromDays(1));
        await lender.DoAsync(change, investor);
        var admin = await new Scene(new(), house.Portal, lender).BrowserAsync(await lender.AdminAsync(lender.Admin));
        foreach (var place in (string[])["office/inbox", $"office/projects/{office.Project}/investors"])
            Assert.All(["this account was reset on", "by: Operator"], (await admin.GetAsync(place)).Says);
    }

    [Fact]
    public async Task A_reset_investor_signs_no_contract()
    {
        var office = await house.OfficeAsync("KES");
        var lender = office.Lender;
        var source = await office.SourceAsync(FundingNetwork.Bank, "KES");
        var email = $"{Ids.NewRandom()}@funds.example";
        var invited = await lender.DoAsync(new InviteInvestor(office.Project, Email: email, Name: "Ines"));
        await lender.DoAsync(new RegisterInvited(email, invited.Otp!, Password), Caller.Public);
        var investor = new Caller(Role.Investor, invited.Intent.InvestorId, MembershipRules.Node, "test");
        var contract = await lender.DoAsync(new AcceptInvitation(
            invited.Intent.Id, new() { Amount = office.Of(900), SourceId = source, InvestorAddress = "77" }), investor);
        await lender.ChooseAsync(ApprovalPolicy.Strict);
        await lender.DoAsync(new ResetSecondFactor(investor.User), lender.Operator);

        var sign = new SignContract(invited.Intent.Id, contract.Hash, Password);
        await RefusesAsync(Held, lender.DoAsync(sign, investor));
    }

    [Fact]
    public async Task Under_SOLE_too_a_borrower_with_a_reset_PIN_confirms_no_cash()
    {
        var office = await house.OfficeAsync("KES");
        await office.Lender.ChooseAsync(ApprovalPolicy.Sole);
        await RefusesAsync("Your PIN or number was reset", ConfirmWithResetPinAsync(office));
    }

    [Fact]
    public async Task After_a_reset_a_repeat_does_not_show_the_token_of_a_key()
    {
        var lender = (await house.OfficeAsync()).Lender;
        var admin = await lender.AdminAsync(lender.Operator);
        var create = new CreateApiKey("Till", [ApiRight.RecordRepayments], lender.Gate.Node.Now.AddYears(1));
        await lender.Gate.DoAsync(admin, "key-1", create);
        house.Portal.Clock.Advance(TimeSpan.FromSeconds(1));
        await lender.DoAsync(new ResetPassword(admin.User));

        await RefusesAsync(RepeatedCommand.AlreadyDone.Message, lender.Gate.DoAsync(admin, "key-1", create));
    }

    [Fact]
    public async Task An_operator_whom_the_founding_admin_has_invited_resets_no_investor_and_a_recovered_one_does()
    {
        await using var node = await PortalNode.StartAsync();
        var anybody = new Lender(node.Api.Gate, MembershipRules.Node);
        var founder = await anybody.DoAsync(new SetUpNode(node.Api.SetupCode!, "Grace", "grace@ahero.example", Password,
            new()
            {
                Name = "Ahero",
                LegalName = "Ahero",
                Kind = OrganizationKind.Guild,
                Country = "KE",
                TimeZone = "Africa/Nairobi",
                Currency = Currency.Parse("KES"),
            }), Caller.Public);
        var scene = new Scene(new(), node, anybody);
        var operating = anybody.Operator with { User = founder.User.Id };
        var investor = await scene.JoinAsync(UserType.Investor, operating);
        var invited = await scene.JoinAsync(UserType.NodeOperator, operating);
        var reset = new ResetPassword(investor.User);
        var move = new RequestContactChange(investor.User, "own@ahero.example");

        await RefusesAsync("The admin who set up this node", anybody.DoAsync(reset, invited));
        await RefusesAsync("The admin who set up this node", anybody.DoAsync(move, invited));
        await RefusesAsync("Only an operator who is not an admin", anybody.DoAsync(move, operating));
        var removal = new ResetSecondFactor(investor.User);
        await RefusesAsync("Only an operator who is not an admin", anybody.DoAsync(removal, operating));
        await RefusesAsync("The admin who set up this node", anybody.DoAsync(removal, invited));

        var code = (await InProcess.RunAsync("operator", "recover", "--data", node.Node.Settings.DataFolder, "--json"))
            .Json.GetProperty("setupCode").GetString()!;
        var host = await anybody.DoAsync(
            new RegisterOperator(code, "Kofi", "kofi@host.example", Password), Caller.Public);
        var separate = operating with { User = host.User.Id };
        Assert.NotNull((await anybody.DoAsync(reset, separate)).Otp);
        var change = new ChangeContact(investor.User, move.Contact, (await anybody.DoAsync(move, separate)).Otp!);
        await RefusesAsync("The admin who set up this node", anybody.DoAsync(change, invited));
        Assert.Equal(move.Contact, (await anybody.DoAsync(change, separate)).Email);
    }

    /// <summary>An admin orders cash, gives the borrower a new PIN, and confirms in the borrower's name.</summary>
    internal static async Task ConfirmWithResetPinAsync(WalletOffice office)
    {
        var (loan, member) = await office.SignedAsync(6_000, new(PaymentRail.Cash, null));
        var payout = await office.DoAsync(new AddDisbursement(loan));
        var reset = await office.DoAsync(new ResetPIN(member.Phone));
        await office.DoAsync(new SetPIN(member.Phone, reset.Otp!, "739154"), Caller.Public);
        var codes = await office.Lender.AskAsync(new ListMyCodes(), member.Caller);
        await office.DoAsync(new ConfirmDisbursement(payout.Key, Code: codes[0].Code), member.Caller);
    }

    internal static async Task RefusesAsync(string message, Task work) => Assert.StartsWith(
        message, (await Assert.ThrowsAsync<RefusedError>(() => work)).Message, StringComparison.Ordinal);
}
