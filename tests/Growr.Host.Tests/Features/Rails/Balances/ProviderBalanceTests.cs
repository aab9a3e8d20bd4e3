using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Rails;
using Growr.Features.Rails.Balances;
using Growr.Features.Rails.Providers;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Features.Rails.Lightning;
using Growr.Host.Tests.Support;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Rails.Balances;

[Requires(Need.Node)]
public sealed class ProviderBalanceTests
{
    [Fact]
    public async Task A_repayment_that_MTN_takes_back_is_a_shortfall_also_behind_a_larger_one()
    {
        await using var house = await PhoneHouse.StartAsync(new() { Provider = MtnMomo.Kind });
        var (lender, loan) = (house.Lender, await house.Lender.SignedAsync());
        await ReadAsync(house);
        await house.PayOutAsync(loan);
        var first = await RepayAsync("500");
        var even = await ReadAsync(house);
        Assert.Equal(("994440 KES", (null, null)), ($"{even.Balance}", even.Differences()));

        await RepayAsync("900");
        await house.Sim.ReverseAsync(first);
        // A twentieth of the new repayment may be a fee.
        Assert.Equal(("45500", null), (await ReadAsync(house)).Differences());
        var pages = await LightningOffice.PagesAsync(house.Portal, lender);
        (await pages.GetAsync("office")).Says("has left the account without a listed transaction");
        await pages.DoAsync("office/money/providers", "review", "reason=MTN took it back");
        await lender.DoAsync(await lender.ConfirmationAsync(), lender.SecondAdmin);
        Assert.Equal((null, null), (await ReadAsync(house)).Differences());

        // Rows of release 1.2.0 have no amounts until they are looked at again.
        await house.Gate.Get<AccountsStore>().ChangeAsync(db => db.RailItems.ExecuteUpdateAsync(
            set => set.SetProperty(row => row.Provider, (string?)null).SetProperty(row => row.Moved, 0)));
        await ReadAsync(house);
        await house.Gate.Get<MobileMoney>().HurryAsync(Arrival.IdOf(lender.Tenant, "MTN_MOMO", first));
        Assert.Equal((null, null), (await ReadAsync(house)).Differences());

        async Task<string> RepayAsync(string amount)
        {
            await lender.DoAsync(new AnnouncePayment(loan, Lender.Kes(amount), Prompt: true));
            await house.PassAsync(TimeSpan.FromSeconds(5));
            var proof = (await house.SimsAsync("payments"))[^1].GetProperty("id").GetString()!;
            return (await house.ArrivalAsync(proof, ArrivalStatus.Booked)).Proof;
        }
    }

    [Fact]
    public async Task MPesa_tells_both_balances_by_callback_until_it_refuses_the_operator()
    {
        await using var house = await PhoneHouse.StartAsync();
        await ConnectAsync();
        await ReadAsync(house);
        await house.PayOutAsync(await house.Lender.SignedAsync());
        await house.PayAsync(new { amount = 500 });
        Assert.Equal((null, null), (await ReadAsync(house)).Differences());
        await house.PayAsync(new { amount = 700, lose = true, at = "20200101000000" });
        var read = await ReadAsync(house);
        Assert.Equal(("995140 KES", (null, "70000")), ($"{read.Balance}", read.Differences()));

        Assert.Equal([RefusalCause.NoBalance.Advice()], await AdviceAsync(status: 21));
        Assert.Empty(await AdviceAsync(status: 0));
        Assert.Contains(RefusalCause.Password.Advice(), await AdviceAsync(status: 18));
        var asked = await QuestionsAsync();
        await house.PassAsync(TimeSpan.FromMinutes(10));
        Assert.Equal(asked, await QuestionsAsync());

        Task ConnectAsync() =>
            house.Lender.ConnectAsync(Daraja.Kind, house.Sim.Url, new Dictionary<string, string>(MomoSim.MpesaSettings)
            {
                ["payoutShortCode"] = "600998",
                ["payoutConsumerKey"] = "b2c-key",
                ["payoutConsumerSecret"] = "b2c-secret",
                ["payoutInitiatorName"] = "b2c-initiator",
                ["payoutSecurityCredential"] = "b2c-credential",
            });

        async Task<IEnumerable<string>> AdviceAsync(int status)
        {
            await house.Sim.ModeAsync(new { status });
            await house.PassAsync(TimeSpan.FromMinutes(10));
            return (await house.Lender.AskAsync(new ListRails())).SelectMany(rail => rail.Refusals)
                .Select(one => one.Advice);
        }

        async Task<int> QuestionsAsync() => (await house.Sim.StateAsync()).GetProperty("requests")
            .GetProperty("/mpesa/accountbalance/v1/query").GetInt32();
    }

    // A reading ends in the round after its own, and a difference needs two of them.
    private static async Task<WalletBalance> ReadAsync(PhoneHouse house)
    {
        for (var round = 0; round < 3; round++)
            await house.PassAsync(TimeSpan.FromMinutes(10));
        return Assert.Single(await house.Lender.AskAsync(new ListWalletBalances()));
    }
}
