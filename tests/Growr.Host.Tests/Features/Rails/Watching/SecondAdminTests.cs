using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Features.Accounts;
using Growr.Features.Funding;
using Growr.Features.Rails;
using Growr.Features.Rates;

namespace Growr.Host.Tests.Features.Rails.Watching;

[Slow, Collection(nameof(WalletHouse))]
public sealed class SecondAdminTests(WalletHouse house) : WatchedTests(house)
{
    [Fact]
    public async Task Money_at_an_address_that_one_admin_has_typed_repays_a_loan_only_with_a_second()
    {
        var (loan, address) = ((await Office.LoanAsync()).Key, NewAddress());
        await Office.SourceAsync(FundingNetwork.Rootstock, address: address);
        var money = await SeeAsync(MemoryRail.Payment(address, 100_000));
        await Office.PostAsync(
            new RevertFunding(Office.Project, money.FundingKey!.Value, "A repayment", EnteredWrongly: false));
        await TakesTwoAsync(new(money.Key, loan));
    }

    [Fact]
    public async Task The_wallets_own_money_repays_a_loan_only_with_a_second_admin()
    {
        var (loan, paid) = await RepaymentAsync();
        await TakesTwoAsync(new((await SeeAsync(paid with { IsOwn = true })).Key, loan));
    }

    [Fact]
    public async Task The_rate_that_a_blocked_admin_has_proposed_needs_two_others()
    {
        var gone = await Office.Lender.AdminAsync(Office.Lender.Operator);
        var other = await Office.Lender.AdminAsync(Office.Lender.Operator);
        var rate = new SetExchangeRate("BTC", Currency.Parse("KES"), "9000000");
        await Office.DoAsync(rate, gone);
        await Office.DoAsync(new BlockUser(gone.User, "Stolen password"), other);
        Assert.Null((await Office.DoAsync(rate, other)).Rate);
        Assert.NotNull((await Office.DoAsync(rate, Second)).Rate);
    }

    private async Task TakesTwoAsync(AssignArrival assign)
    {
        Assert.False((await Office.DoAsync(assign)).IsCounted);
        await RefusedAsync(Codes.Forbidden, Office.DoAsync(assign));
        Assert.True((await Office.DoAsync(assign, Second)).IsCounted);
    }
}
