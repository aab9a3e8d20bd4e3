using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Investing;

[Slow]
public sealed class NewAccountTests(PayingHouse house) : IClassFixture<PayingHouse>
{
    private const string Password = WalletOffice.Password;
    private static readonly string Old = PayingOffice.WithChecksum(), New = AddressOf('a'), Other = AddressOf('b');

    private Lender _lender = null!;
    private Caller _investor = null!;
    private IntentId _id;

    [Fact]
    public async Task A_refund_goes_to_the_account_that_was_confirmed_when_it_was_ordered()
    {
        var office = await InvestAsync();
        await AskAsync(New);
        var before = await _lender.DoAsync(new OrderRefund(_id, office.Of(1_000), FundingKind.Principal));

        await _lender.DoAsync(new ConfirmInvestorAccount(_id, New));
        var intent = await _lender.DoAsync(new ConfirmInvestorAccount(_id, New), _lender.SecondAdmin);

        Assert.Equal((New, null), (intent.InvestorAddress, intent.NewAccount));
        Assert.Equal(Old, before.Target, ignoreCase: true);
        Assert.Equal(Old, (await _lender.DoAsync(new SettlePayout(before.Key))).Target, ignoreCase: true);
        Assert.Equal(
            New, (await _lender.DoAsync(new OrderRefund(_id, office.Of(1_000), FundingKind.Principal))).Target);
    }

    [Fact]
    public async Task Under_STRICT_one_admin_cannot_redirect_the_money()
    {
        await InvestAsync();
        var first = await _lender.AdminAsync(by: _lender.Operator);
        var (own, confirm) = (await _lender.AdminAsync(by: first), new ConfirmInvestorAccount(_id, New));
        await _lender.ChooseAsync(ApprovalPolicy.Strict);
        await AskAsync(New);

        Assert.Equal(Old, (await _lender.DoAsync(confirm, first)).InvestorAddress);
        Assert.Equal(Old, (await _lender.DoAsync(confirm, first)).InvestorAddress);
        await RefusesAsync(Codes.Forbidden, _lender.DoAsync(confirm, own));
        // The first admin's word is for one account only, and ends when they are blocked.
        Assert.Equal(new(Other, null), (await AskAsync(Other)).NewAccount);
        await RefusesAsync(Codes.Conflict, _lender.DoAsync(confirm, _lender.SecondAdmin));
        confirm = confirm with { InvestorAddress = Other };
        await _lender.DoAsync(confirm, first);
        await _lender.DoAsync(new BlockUser(first.User, "Fraud."));
        Assert.Equal(Old, (await _lender.DoAsync(confirm, _lender.SecondAdmin)).InvestorAddress);

        Assert.Equal(Other, (await _lender.DoAsync(confirm)).InvestorAddress);
    }

    [Fact]
    public async Task Only_the_investor_asks_with_the_password_and_only_the_lender_decides()
    {
        await InvestAsync();
        var (lender, investor, id) = (_lender, _investor, _id);
        await RefusesAsync(Codes.Validation, AskAsync("0x12"));
        await RefusesAsync(Codes.Unauthenticated, lender.DoAsync(new ChangeDetails(id, New, "ten goats"), investor));
        await RefusesAsync(Codes.Forbidden, lender.DoAsync(new ChangeDetails(id, New, Password)));
        await RefusesAsync(Codes.Conflict, lender.DoAsync(new ConfirmInvestorAccount(id, New)));
        await AskAsync(New);
        await RefusesAsync(Codes.Forbidden, lender.DoAsync(new ConfirmInvestorAccount(id, New), investor));
        await InvestAsync();
        await RefusesAsync(Codes.NotFound, lender.DoAsync(new ChangeDetails(id, New, Password), _investor));
        await RefusesAsync(Codes.NotFound, _lender.DoAsync(new ConfirmInvestorAccount(id, New)));
        await RefusesAsync(Codes.NotFound, _lender.DoAsync(new DeclineInvestorAccount(id)));
        Assert.Single((await lender.AskAsync(new ListNewAccounts())).Edges);

        var intent = await lender.DoAsync(new DeclineInvestorAccount(id));

        Assert.Equal((Old, null), (intent.InvestorAddress, intent.NewAccount));
        await AskAsync(New);
        Assert.Null((await AskAsync(Old)).NewAccount);
    }

    private async Task<WalletOffice> InvestAsync()
    {
        var office = (await house.OfficeAsync(PayoutManner.Transfer)).Office;
        var source = await office.SourceAsync(FundingNetwork.Rootstock, "DOC");
        (_lender, (_id, _investor)) = (office.Lender, await office.IntentAsync(source, 100_000, Old));
        await _lender.DoAsync(new Fund(office.Project, new()
        {
            SourceId = source,
            IntentId = _id.Value,
            Amount = office.Of(100_000),
            Proof = MemoryRail.NewHash(),
            ValueDate = await office.TodayAsync(),
        }));
        return office;
    }

    private static string AddressOf(char digit) => PayingOffice.WithChecksum($"0x{new string(digit, 40)}");

    private async Task<IntentView> AskAsync(string account) =>
        await _lender.DoAsync(await _lender.NewAccountAsync(_investor, _id, account), _investor);

    private static async Task RefusesAsync(string code, Task work) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<RefusedError>(() => work)).Refusal.Code);
}
