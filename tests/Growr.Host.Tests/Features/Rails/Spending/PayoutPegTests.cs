using Growr.Actors.Common;
using Growr.Actors.Rails;
using Growr.Features.Rails;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Features.Rates;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Tests.Features.Rails.Spending;

[Slow]
public sealed class PayoutPegTests
{
    [Fact]
    public async Task A_token_below_a_dollar_is_not_paid_out_and_admins_see_which_token_has_no_price()
    {
        int? perBitcoin = null;
        await using var sources = await WebhookInbox.OpenAsync();
        sources.Answer = (_, http) => http.WriteAsync($$"""{"BTC":{"USD":100000,"DOC":"{{perBitcoin}}"} }""");
        await using var house =
            new WalletHouse { Rails = PayingRail.Both, Changed = usual => usual.With(RateSourceTests.At(sources)) };
        var office = await new PayingOffice(await house.OfficeAsync("USD"), PayoutManner.Transfer).ConnectAsync();
        var send = new SendPayout(await office.WaitingAsync(), Token: "DOC");
        Assert.Equal("DOC", Assert.Single(await office.Office.AskAsync(new ListUncheckedTokens())));

        Trade(200_000);
        await ArrivalTests.RefusesAsync(Codes.RailUnavailable, office.SecondAsync(send));
        Assert.Empty(await office.Office.AskAsync(new ListUncheckedTokens()));

        Trade(100_000);
        Assert.False((await office.SecondAsync(send)).FromWallet!.IsHeld);

        Trade(200_000);
        Assert.True((await office.Office.AskAsync(new FindPayout(send.Key)))!.FromWallet!.IsHeld);

        void Trade(int tokens)
        {
            perBitcoin = tokens;
            house.Portal.Clock.Advance(TimeSpan.FromMinutes(2));
        }
    }
}
