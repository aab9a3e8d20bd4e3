using Growr.Actors.Rails;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Lightning;

[Requires(Need.Node)]
public sealed class WalletPayingTests(SharedWallets wallets) : WalletBench(wallets)
{
    [Fact]
    public async Task An_address_an_LNURL_and_an_invoice_are_paid_and_fees_are_rounded_up()
    {
        await PollAsync();
        await Sim.ModeAsync(new { feeMsat = 2001 });
        var invoice = await Sim.PayeeInvoiceAsync(new { amount = 5_000_000 });
        foreach (var target in (string[])[Sim.PayeeAddress, Sim.PayeeLnurl, $"lightning:{invoice}".ToUpperInvariant()])
            Assert.Equal(new(InvoiceState.Paid, 3), await PayAsync(await PrepareAsync(target)));
        Assert.Equal(3, (await PollAsync()).Count(one => one is { IsOut: true, Units: "5000", FeeSat: 3 }));
    }

    [Theory]
    [InlineData("{'invoice':{'amount':5000001}}", "exact amount")]
    [InlineData("{'invoice':{'amount':null}}", "exact amount")]
    [InlineData("{'invoice':{'network':'bc'}}", "network")]
    [InlineData("{'invoice':{'age':3590}}", "expired")]
    [InlineData("{'invoice':{'expiry':31536000}}", "31 days")]
    [InlineData("{'terms':{'maxSendable':4999999}}", "does not take")]
    [InlineData("{'terms':{'minSendable':5000001}}", "does not take")]
    [InlineData("{'terms':{'tag':'withdrawRequest'}}", "no invoice")]
    [InlineData("{'terms':{'callback':'nowhere'}}", "no invoice")]
    [InlineData("{'pr':'lnbcrt1'}", "no invoice")]
    [InlineData("{'error':true}", "no invoice")]
    [InlineData("{'huge':true}", "does not answer")]
    public async Task What_a_payees_address_gives_is_checked(string payee, string words)
    {
        await PollAsync();
        await Sim.ModeAsync(new { payee = Json(payee) });
        await RefusedAsync(words);
    }

    [Fact]
    public async Task An_invoice_whose_description_is_not_the_metadata_is_paid()
    {
        await PollAsync();
        await Sim.ModeAsync(Json("{'payee':{'invoice':{'description_hash':null}}}"));
        Assert.Equal(InvoiceState.Paid, (await PayAsync(await PrepareAsync())).State);
    }

    [Fact]
    public async Task An_invoice_that_was_paid_before_or_is_our_own_is_refused()
    {
        var (own, paid) = ((await InvoiceAsync(new('a', 64))).Invoice!, await PrepareAsync());
        await PayAsync(paid);
        foreach (var pr in (string[])[paid, own])
        {
            await Sim.ModeAsync(new { payee = new { pr } });
            await RefusedAsync("used before");
        }
        await Sim.ModeAsync(new { payee = new { pr = paid }, errors = new { lookup_invoice = "INTERNAL" } });
        await RefusedAsync("INTERNAL");
    }

    [Fact]
    public async Task Money_that_came_in_does_not_prove_a_payment_out()
    {
        var own = (await InvoiceAsync()).Invoice!;
        await Sim.SettleAsync(own);
        Assert.Equal(InvoiceState.Unknown, (await Wallet.LookUpAsync(own, default)).State);
    }

    [Theory]
    [InlineData("{'feeMsat':50001}", "Error 0 FEE_LIMIT_EXCEEDED")]
    [InlineData("{'feeMsat':50001,'ignoresMaxFee':true}", "Paid 51 ")]
    [InlineData("{'feeMsat':4000,'feeOnlyInLookup':true}", "Paid 4 ")]
    [InlineData("{'pay':'false-preimage'}", "PaidWithoutProof 0 WRONG_PREIMAGE")]
    [InlineData("{'pay':'failed','payError':'No route to Halima'}", "Error 0 UNREADABLE")]
    [InlineData("{'errors':{'pay_invoice':'INSUFFICIENT_BALANCE'}}", "Refused 0 INSUFFICIENT_BALANCE")]
    [InlineData("{'mute':['pay_invoice'],'hangsUp':true}", "Unknown 0 NO_ANSWER")]
    public async Task A_payment_has_a_fee_limit_and_counts_by_its_preimage(string mode, string expected)
    {
        await PollAsync();
        await Sim.ModeAsync(Json(mode));
        var news = await PayAsync(await PrepareAsync());
        Assert.Equal(expected, $"{news.State} {news.FeeSat} {news.Why}");
    }

    [Fact]
    public async Task A_payment_called_settled_with_a_wrong_preimage_is_not_confirmed()
    {
        await PollAsync();
        var invoice = await PrepareAsync();
        await PayAsync(invoice);
        await Sim.ChangeAsync(invoice, new { preimage = new string('0', 64) });
        Assert.Equal(InvoiceState.PaidWithoutProof, (await Wallet.LookUpAsync(invoice, default)).State);
        Assert.Equal(0, Assert.Single(await PollAsync()).Confirmations);
    }

    [Fact]
    public async Task A_wallet_that_has_hidden_its_fee_pays_no_more()
    {
        var invoice = await PrepareAsync();
        await PayAsync(invoice);
        await Sim.ChangeAsync(invoice, Json("{'fees_paid':null}"));
        await RefusedAsync("routing fees");
    }

    private async Task<string> PrepareAsync(string? target = null) =>
        (await Wallet.PrepareAsync(new(Wallet.TargetOf(target ?? Sim.PayeeAddress)!, 5000), default)).OrThrow().Text;

    private async Task RefusedAsync(string words) => Assert.Contains(
        words, (await Assert.ThrowsAsync<RefusedError>(() => PrepareAsync())).Message, StringComparison.Ordinal);
}
