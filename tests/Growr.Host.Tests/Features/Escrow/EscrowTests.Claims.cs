using Growr.Actors.Funding;
using Growr.Features.Core.Store;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Rails;
using Growr.Features.Rails.Paying;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Rails.Bitcoin;
using Microsoft.EntityFrameworkCore;
using static Growr.Features.Investing.EscrowParty;
using static Growr.Host.Tests.Features.Escrow.EscrowDeal;

namespace Growr.Host.Tests.Features.Escrow;

public sealed partial class EscrowTests
{
    [Fact]
    public async Task A_contract_with_an_escrow_asks_for_no_other_payment()
    {
        await Deal.CountersignAsync();
        await Office.DoAsync(new AnnounceFunding(Deal.Id), Deal.Investor);
        Assert.NotNull((await Office.AskAsync(new GetFundingProgress(Deal.Id), Deal.Investor))!.Quote);
        await Deal.OpenAsync();
        Assert.Null((await Office.AskAsync(new GetFundingProgress(Deal.Id), Deal.Investor))!.Quote);
        await RefusedAsync("has an escrow", Office.DoAsync(new AnnounceFunding(Deal.Id), Deal.Investor));
    }

    [Fact]
    public async Task A_claim_waits_for_a_direct_payment_and_then_takes_only_the_rest()
    {
        await Deal.CountersignAsync();
        var address = (await Deal.DepositAsync(110_000)).ClaimAddress;
        var whole = await Deal.ClaimAsync();
        await regtest.PayAsync(address, 60_000);
        await Deal.MineAsync(1);
        await RefusedAsync("Another payment", Deal.SignAsync(whole, Organization));
        // A stranger's dust holds up nothing.
        await regtest.PayAsync(address, 600);
        await Deal.MineAsync(2);
        await Deal.SignAsync(await Deal.ClaimAsync(), Investor, Organization);
        await AssertAsync(1, EscrowFate.Claimed, 100_000);
    }

    [Theory, InlineData(false, "source is full"), InlineData(true, "Another payment")]
    public async Task A_claim_that_would_not_count_is_refused(bool isForContract, string words)
    {
        await Deal.CountersignAsync();
        await Deal.DepositAsync(110_000);
        var entry = await Office.DoAsync(new Fund(Office.Project, new()
        {
            SourceId = (await Deal.ShownAsync()).SourceId,
            IntentId = isForContract ? Deal.Id.Value : null,
            Amount = Office.Of(4_900_001),
            Proof = $"{NBitcoin.RandomUtils.GetUInt256()}",
            ValueDate = await Office.TodayAsync(),
        }));
        await RefusedAsync(words, Deal.ClaimAsync());
        await Office.PostAsync(new RevertFunding(Office.Project, entry.Row.Key, "Sent back", EnteredWrongly: false));
        await Deal.ClaimAsync();

        // As after a restore.
        await Office.Gate.Get<AccountsStore>().DoAsync(async db =>
            (await db.WalletsOf(Office.Tenant, BitcoinHouse.Rail).FirstAsync(row => row.Number == 0)).IsPaused = true);
        await RefusedAsync("not been read", Deal.ClaimAsync());
    }

    [Fact]
    public async Task Senior_capital_is_not_claimed_against_junior_capital_that_is_about_to_leave()
    {
        var office = await Office.WithProjectAsync(funds: 50_000);
        var source = await office.SourceAsync(Actors.Projects.FundingNetwork.Bitcoin);
        var (junior, _) = await office.IntentAsync(source, 60_000, RepaidTo);
        await office.DoAsync(new Fund(office.Project, new()
        {
            SourceId = source,
            IntentId = junior.Value,
            Amount = office.Of(60_000),
            Proof = $"{NBitcoin.RandomUtils.GetUInt256()}",
            ValueDate = await office.TodayAsync(),
        }));
        var senior = await MakeAsync(Deal.Chain, office, leverage: new(10_000));
        await senior.CountersignAsync();
        await senior.DepositAsync(110_000);

        var refund = await office.DoAsync(new OrderRefund(junior, office.Of(20_000), FundingKind.Principal));
        await RefusedAsync("junior capital is missing", senior.ClaimAsync());
        await office.DoAsync(new SettlePayout(refund.Key));
        await office.Gate.Get<PayoutJob>().RunNowAsync(office.Tenant);
        Assert.NotEmpty(await senior.ClaimAsync());
    }

    [Fact]
    public async Task A_dropped_claim_is_broadcast_again_also_when_a_newer_one_is_not_signed_yet()
    {
        await Deal.CountersignAsync();
        await Deal.DepositAsync(110_000);
        await Deal.DropAsync(await Deal.ClaimAsync(), meanwhile: () => Deal.ClaimAsync(feeRate: 9));
        await AssertAsync(3, EscrowFate.Claimed, 100_000);
    }

    [Fact]
    public async Task After_a_withdrawal_a_dropped_refund_is_broadcast_again_and_a_dropped_claim_is_not()
    {
        await Deal.CountersignAsync();
        await Deal.DepositAsync(110_000);
        await Deal.DropAsync(await Deal.ClaimAsync(), () => Office.DoAsync(new WithdrawIntent(Deal.Id), Deal.Investor));
        await AssertAsync(1, EscrowFate.Held, 0);
        Assert.Empty((await Deal.ShownAsync()).Escrow!.Transfers);
        await Deal.DropAsync(await Deal.RefundAsync(isEarly: true));
        await AssertAsync(1, EscrowFate.Refunded, 0);
    }
}
