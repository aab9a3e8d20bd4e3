using Growr.Actors.Common;
using Growr.Actors.Rails;
using Growr.Features.Rails;
using Growr.Features.Rates;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Features.Rates;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Tests.Features.Rails.Watching;

[Slow]
public sealed class LostPegTests(LostPegTests.Market market)
    : WatchedTests(market.House), IClassFixture<LostPegTests.Market>
{
    private const string Token = "DOC";

    [Fact]
    public async Task A_token_below_a_dollar_gets_no_quote_and_repays_a_loan_only_with_two_admins()
    {
        Office = await Office.WithProjectAsync("USD");
        var loan = (await Office.LoanAsync()).Key;
        Trade(perBitcoin: 100_000);
        var paid = PaymentOf(await Office.PayToAsync(Chain, loan, 250, Token));

        Trade(perBitcoin: 200_000);
        var money = await SeeAsync(paid);
        Assert.Equal(Office.Of(0), await Office.RepaidAsync(loan));
        Assert.Equal(ArrivalDoubt.LostPeg, money.Doubt);
        await RefusedAsync(Codes.RailUnavailable, Office.PayToAsync(Chain, loan, 100, Token));

        var assign = new AssignArrival(money.Key, loan);
        Assert.False((await Office.DoAsync(assign)).IsCounted);
        Assert.True((await Office.DoAsync(assign, Second)).IsCounted);
        Assert.Equal(Office.Of(250), await Office.RepaidAsync(loan));
    }

    [Fact]
    public async Task A_token_without_a_price_waits_for_an_admin()
    {
        Office = await Office.WithProjectAsync("USD");
        var loan = (await Office.LoanAsync()).Key;
        Trade(perBitcoin: null);

        var money = await SeeAsync(PaymentOf(await Office.PayToAsync(Chain, loan, 250, Token)));

        Assert.Equal(ArrivalDoubt.UnpricedToken, money.Doubt);
        Assert.Equal(Office.Of(0), await Office.RepaidAsync(loan));
        Assert.True((await Office.DoAsync(new AssignArrival(money.Key, loan))).IsCounted);
        Assert.Equal(Office.Of(250), await Office.RepaidAsync(loan));
    }

    [Fact]
    public async Task A_token_without_a_price_is_posted_once_admins_have_entered_a_rate()
    {
        Office = await Office.WithProjectAsync("KES");
        var loan = (await Office.LoanAsync()).Key;
        Trade(perBitcoin: null);
        var paid = PaymentOf(await Office.PayToAsync(Chain, loan, 260, Token));
        Assert.Equal(ArrivalDoubt.UnpricedToken, (await SeeAsync(paid)).Doubt);

        var rate = new SetExchangeRate("USD", Currency.Parse("KES"), "130");
        await Office.DoAsync(rate);
        await Office.DoAsync(rate, Second);
        Pass(1);
        await FindAsync(paid);

        Assert.Equal(Office.Of(260), await Office.RepaidAsync(loan));
    }

    private void Trade(int? perBitcoin)
    {
        market.TokensPerBitcoin = perBitcoin;
        Pass(2);
    }

    /// <summary>A node whose sources say that a bitcoin costs 100,000 dollars.</summary>
    public sealed class Market : IAsyncLifetime
    {
        private WebhookInbox _sources = null!;

        internal WalletHouse House { get; private set; } = null!;

        internal int? TokensPerBitcoin { get; set; }

        public async ValueTask InitializeAsync()
        {
            _sources = await WebhookInbox.OpenAsync();
            _sources.Answer = (_, http) => http.WriteAsync($$"""
                {"data":{"currency":"BTC","rates":{"USD":"100000","KES":"13000000"} },
                "BTC":{"USD":100000,"KES":13000000,"{{Token}}":"{{TokensPerBitcoin}}"} }
                """);
            House = new() { Changed = usual => usual.With(RateSourceTests.At(_sources)) };
        }

        public async ValueTask DisposeAsync()
        {
            await House.DisposeAsync();
            await _sources.DisposeAsync();
        }
    }
}
