using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Features.Core;
using Growr.Features.Rails;
using Growr.Features.Rails.Paying;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Rails.Paying;

[Slow, Collection(nameof(WalletHouse))]
public sealed class PayLinkTests(WalletHouse house) : WatchedTests(house)
{
    [Fact]
    public async Task A_quote_is_kept_until_it_runs_out_and_late_money_to_an_earlier_one_ends_the_link()
    {
        await ConnectInvoicesAsync();
        var (code, page) = (await LinkAsync((await Office.LoanAsync()).Key), new PageClient(House.Portal.Pages));
        var first = await QuoteAsync(code);
        for (var again = 0; again < 12; again++)
            Assert.Equal(first, await QuoteAsync(code));

        Pass(61);
        (await page.GetAsync($"pay/{code}")).Says("The QR code has run out.");
        var renewed = await page.DoAsync($"pay/{code}", "quote");
        renewed.Says(first.Address!);
        Assert.DoesNotContain(first.Invoice!, renewed.Html);

        var came = await SeeAsync(MemoryRail.Payment(first.Invoice!, 900), Invoices);
        await Office.DoAsync(new AssignArrival(came.Key, came.LoanKey));
        (await page.GetAsync($"pay/{code}")).Says("100 less than was asked");
        await RefusedAsync(Codes.IllegalState, QuoteAsync(code));
    }

    [Fact]
    public async Task Address_and_invoice_ask_for_the_same_although_the_rate_has_moved()
    {
        await ConnectInvoicesAsync();
        Office = await Office.WithProjectAsync("KES");
        var loan = (await Office.LoanAsync()).Key;
        await RateAsync("10000000");
        var open = await Office.PayToAsync(Invoices, loan, 1_000);
        Pass(2);
        await RateAsync("10500000");

        var both = await QuoteAsync(await LinkAsync(loan));

        Assert.Equal((open.Invoice, open.Units, open.Until), (both.Invoice, both.Units, both.Until));
        Assert.Equal(Office.Of(1_000), (await SeeAsync(PaymentOf(both))).Amount);
    }

    [Fact]
    public async Task A_link_asks_again_after_a_dropped_payment_and_never_for_a_replaced_wallet()
    {
        var code = await LinkAsync((await Office.LoanAsync()).Key);
        var paid = PaymentOf(await QuoteAsync(code)) with { Confirmations = 0 };
        await SeeAsync(paid);
        Assert.Null((await FindAsync(code)).Quote);
        await SeeAsync(paid with { IsGone = true });
        Assert.True(await FindAsync(code) is { Quote: not null, Payments: [{ State: SeenState.Gone, Proof: null }] });

        await ConnectAsync(Ids.NewRandom());
        Assert.NotEqual(paid.Place, (await QuoteAsync(code)).Address);
    }

    [Fact]
    public async Task Links_are_limited_in_number_amount_and_time_and_belong_to_one_loan()
    {
        var ((loan, _), (other, stranger)) = (await Office.LoanAsync(), await Office.LoanAsync());
        Assert.Empty(await Office.AskAsync(new ListPaymentWays()));
        Assert.Equal(Chain, Assert.Single(await Office.AskAsync(new ListWalletWays(), stranger.Caller)).Provider);
        await RefusedAsync(Codes.NotFound, Office.DoAsync(new CreatePayLink(loan, Office.Of(50)), stranger.Caller));
        await RefusedAsync(Codes.Validation, Office.DoAsync(new CreatePayLink(loan, Office.Of(9_000_000))));
        var code = await LinkAsync(other);
        await RefusedAsync(Codes.NotFound, Office.AskAsync(new FindPayLink(code, loan)));
        await RefusedAsync(Codes.NotFound, FindAsync(new string('0', 20)));
        await RefusedAsync(Codes.Validation, QuoteAsync(code, "GOLD"));
        for (var count = 0; count < 10; count++)
        {
            await LinkAsync(loan);
            await RefusedAsync(Codes.RailUnavailable, QuoteAsync(code, "DOC"));
        }
        await RefusedAsync(Codes.RateLimited, LinkAsync(loan));
        await RefusedAsync(Codes.RateLimited, QuoteAsync(code));

        await PassDaysAsync(8);
        await RefusedAsync(Codes.IllegalState, QuoteAsync(code));
        await PassDaysAsync(23);
        await RefusedAsync(Codes.NotFound, FindAsync(code));
    }

    [Fact]
    public async Task Investors_who_share_a_typed_address_see_only_their_own_quote_until_it_is_paid_or_runs_out()
    {
        var source = await Office.SourceAsync(FundingNetwork.Rootstock, address: NewAddress());
        var first = await Office.IntentAsync(source, 5_000, NewAddress());
        var second = await Office.IntentAsync(source, 7_000, NewAddress());
        var asked = (await Office.DoAsync(new AnnounceFunding(first.Id), first.Investor)).PayTo;
        Pass(1);
        await Office.DoAsync(new AnnounceFunding(second.Id), second.Investor);
        Assert.Equal(asked, (await ProgressAsync(first))!.Quote!.PayTo);
        await RefusedAsync(Codes.NotFound, ProgressAsync((first.Id, second.Investor)));

        await SeeAsync(PaymentOf(asked) with { Confirmations = 1 });
        Assert.True(await ProgressAsync(first) is { Quote: null, Payments: [{ State: SeenState.Seen }] });
        Assert.True(await ProgressAsync(second) is { Quote: not null, Payments: [] });
        Pass(61);
        Assert.Null((await ProgressAsync(second))!.Quote);
    }

    [Fact]
    public async Task A_second_link_does_not_ask_for_a_debt_whose_payment_waits_for_confirmations()
    {
        var loan = (await Office.LoanAsync(2_000)).Key;
        var (first, second, third) = (await LinkAsync(loan), await LinkAsync(loan), await LinkAsync(loan));
        var paid = PaymentOf(await QuoteAsync(first)) with { Confirmations = 1 };
        await SeeAsync(paid);
        await SeeAsync(PaymentOf(await QuoteAsync(second)) with { Confirmations = 1 });

        await RefusedAsync(Codes.IllegalState, QuoteAsync(third));
        await SeeAsync(paid with { IsGone = true });
        await QuoteAsync(third);
    }

    [Fact]
    public async Task An_investor_is_not_shown_the_invoice_of_a_replaced_wallet()
    {
        var intent = await ByInvoicesAsync();
        await AnnounceAsync(intent, 1_000);

        await ConnectInvoicesAsync(Ids.NewRandom());

        Assert.Null((await ProgressAsync(intent))!.Quote);
    }

    [Fact]
    public async Task An_investor_is_shown_an_open_invoice_again_after_paying_another()
    {
        var intent = await ByInvoicesAsync();
        var open = await AnnounceAsync(intent, 1_000);
        await SeeAsync(PaymentOf(await AnnounceAsync(intent, 2_000)), Invoices);

        await AnnounceAsync(intent, 1_000);

        Assert.Equal(open, (await ProgressAsync(intent))!.Quote?.PayTo);
    }

    [Fact]
    public async Task A_rail_without_links_shows_the_plain_address_with_token_and_network()
    {
        await using var plain = new WalletHouse { Rails = new MemoryRails() with { Chain = new WithoutLinks() } };
        Office = await plain.OfficeAsync("USD");
        await ConnectAsync(Xpub);
        var code = await LinkAsync((await Office.LoanAsync()).Key);

        var page = await new PageClient(plain.Portal.Pages).DoAsync($"pay/{code}", "quote", "coin=DOC");

        page.Says("= 1000 DOC");
        page.Says("Send only DOC, and only on Rootstock.");
        page.Says((await FindAsync(code)).Quote!.PayTo.Address!);
        Assert.DoesNotContain("Open my wallet", page.Text);
    }

    private sealed class WithoutLinks() : MemoryRail(Chain, PaymentRail.Rootstock), IWatchedRail
    {
        string? IWatchedRail.UriOf(string place, string units) => null;
    }

    private async Task<(IntentId Id, Caller Investor)> ByInvoicesAsync()
    {
        await ConnectInvoicesAsync();
        return await Office.IntentAsync(await Office.SourceAsync(FundingNetwork.Lightning), 5_000, "i@wallet.example");
    }

    private async Task<PayToView> AnnounceAsync((IntentId Id, Caller Investor) of, long amount)
    {
        Pass(1);
        return (await Office.DoAsync(new AnnounceFunding(of.Id, Office.Of(amount)), of.Investor)).PayTo;
    }

    private Task<FundingProgress?> ProgressAsync((IntentId Id, Caller Investor) of) =>
        Office.AskAsync(new GetFundingProgress(of.Id), of.Investor);

    private async Task<string> LinkAsync(LoanKey loan) =>
        (await Office.DoAsync(new CreatePayLink(loan, Office.Of(1_000)))).Code;

    private Task<PayLink> FindAsync(string code) => Office.AskAsync(new FindPayLink(code), Caller.Public);

    private async Task<PayToView> QuoteAsync(string code, string? token = null) =>
        (await Office.DoAsync(new QuotePayLink(code, token), Caller.Public)).Quote!.PayTo;
}
