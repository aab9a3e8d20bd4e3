using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Web.Portals.Forms;
using static Growr.Host.Tests.Features.Accounts.Approving.ResetAccountTests;

namespace Growr.Host.Tests.Features.Accounts.Approving;

/// <summary>The setting that gives BASIC the extra safeguards. CashLimitTests has the one about cash.</summary>
public sealed class SafeguardTests(WalletHouse house) : IClassFixture<WalletHouse>
{
    private const string Suggestion = "Turn the extra safeguards on";

    [Fact]
    public async Task Without_them_a_reset_account_acts_at_once()
    {
        var office = await house.OfficeAsync("KES");
        var admin = await office.Lender.AdminAsync(office.Lender.Admin);
        await office.DoAsync(new ResetSecondFactor(admin.User));

        await ConfirmWithResetPinAsync(office);
        Assert.Equal(admin.User, (await office.DoAsync(await PayoutAsync(office), admin)).ConfirmedBy);
    }

    [Fact]
    public async Task With_them_one_person_records_no_payout_and_a_reset_account_waits()
    {
        var office = await house.OfficeAsync("KES");
        var lender = office.Lender;
        var own = await lender.AdminAsync(lender.Admin);
        var reset = await lender.AdminAsync(lender.Operator);
        await lender.DoAsync(new ResetSecondFactor(reset.User), lender.Operator);
        await lender.DoAsync(lender.Safeguards(isOn: true));
        var confirm = await PayoutAsync(office);

        await RefusesAsync("One person may be behind", lender.DoAsync(confirm, own));
        await RefusesAsync("Somebody else has reset", lender.DoAsync(confirm, reset));
        await RefusesAsync("Your PIN or number was reset", ConfirmWithResetPinAsync(office));
        Assert.Equal(lender.SecondAdmin.User, (await lender.DoAsync(confirm, lender.SecondAdmin)).ConfirmedBy);
    }

    [Fact]
    public async Task Today_suggests_them_one_admin_turns_them_on_and_two_persons_turn_them_off()
    {
        var lender = (await house.OfficeAsync("KES")).Lender;
        var own = await lender.AdminAsync(lender.Admin);
        var browser = await new Scene(new(), house.Portal, lender).BrowserAsync(own);
        (await browser.GetAsync("office")).Says(Suggestion);
        await browser.DoAsync("office/settings/approvals", "safeguards");
        Assert.Equal(ApprovalPolicy.Basic, lender.Stored().ApprovalPolicy);
        Assert.DoesNotContain(Suggestion, (await browser.GetAsync("office")).Text, StringComparison.Ordinal);

        Assert.True((await lender.DoAsync(lender.Safeguards(isOn: false))).HasSafeguards);
        var confirm = new ConfirmProposal(Assert.Single((await lender.AskAsync(new ListProposals())).Edges).Node.Id);
        await RefusesAsync("One person may be behind", lender.DoAsync(confirm, own));
        await lender.DoAsync(confirm, lender.SecondAdmin);
        Assert.False(lender.Stored().HasSafeguards);
    }

    private static async Task<ConfirmDisbursement> PayoutAsync(WalletOffice office) =>
        new((await office.DoAsync(new AddDisbursement((await office.SignedAsync(6_000)).Key))).Key, Proof: "QK1234");
}
