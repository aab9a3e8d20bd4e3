using Growr.Actors.Funding;
using Growr.Actors.Rails;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Balances;
using Growr.Host.Tests.Features.Rails.Spending;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>A refund and a payout from a wallet, in each state that has a form of its own.</summary>
internal static class PayoutScenes
{
    public static async Task PlayAsync(FormWalk walk)
    {
        await using var house = new PayingHouse();
        var office = await house.OfficeAsync(PayoutManner.Signature, "KES");
        await office.RateAsync("10000000");
        var old = await office.SendAsync();
        house.Pass(hours: 7);
        var scene = await new Scene(walk, house.House.Portal, office.Office.Lender).OpenAsync();
        await scene.SendAsync(scene.Admin, $"office/money/payouts/{old.Key}", "renew");
        await RefundAsync(scene, office);
        await office.SeeAsync(SpendingTests.Made(5_000));
        await scene.SendAsync(scene.Admin, $"office/money/payouts/{old.Key}", "unpaid");
        await scene.SendAsync(scene.Admin, "office/money/payouts", "dismiss");
        (await (await scene.BrowserAsync()).GetAsync("office/inbox")).Says("is to be settled");
        var keys = new[] { await office.WaitingElsewhereAsync(), await office.WaitingElsewhereAsync() };
        await scene.SendAsync(
            scene.Admin, "office/money/payouts", "together", [.. keys.Select(key => $"keys-{key}=yes")]);
        (await (await scene.BrowserAsync()).GetAsync($"office/money/payouts/{keys[0]}")).Says("One file pays all");
        await office.HoldsAsync(500_000);
        await office.HoldsAsync(470_000);
        (await (await scene.BrowserAsync()).GetAsync("office")).Says("0.0003 BTC has left the wallet");
        await scene.SendAsync(scene.Admin, "office/money/wallets", "review", "reason=A fee");
        await RefusedAsync(scene, await (office with { Manner = PayoutManner.Invoice }).ConnectAsync());
    }

    private static async Task RefusedAsync(Scene scene, PayingOffice office)
    {
        office.Outside.Answer = new(InvoiceState.Refused);
        var sent = await office.SecondAsync(new SendPayout(await office.WaitingAsync(amount: 1_000)));
        await office.SeeAsync();
        await scene.SendAsync(scene.Admin, $"office/money/payouts/{sent.Key}", "retry");
    }

    private static async Task RefundAsync(Scene scene, PayingOffice office)
    {
        var ((intent, _), browser) = (await office.InvestedAsync(), await scene.BrowserAsync());
        await scene.SendAsync(
            scene.Admin, $"office/projects/{office.Office.Project}/investors", "order", "kind=Principal", "amount=900");
        await office.FirstAsync(new SettlePayout((await office.ListedAsync())[^1]));
        var refund = await office.FirstAsync(new OrderRefund(intent, office.Office.Of(9_000), FundingKind.Principal));
        var page = $"office/money/payouts/{refund.Key}";
        (await browser.GetAsync("office/inbox")).Says("is to be sent");
        await scene.SendAsync(scene.Admin, page, "send");
        (await browser.GetAsync(page)).Says(PayingOffice.WithChecksum());
        await browser.UploadAsync(page, "signed", (await browser.GetAsync($"{page}?as=psbt")).Html);
        await office.IsAsync(refund, PayoutStatus.Sending);
        await scene.SendAsync(scene.Admin, page, "raise", "feeRate=4");
        await office.SeeAsync(SpendingTests.Cancelling(await office.IsAsync(refund, PayoutStatus.ToSign)));
        await scene.SendAsync(scene.Admin, page, "seen");
    }
}
