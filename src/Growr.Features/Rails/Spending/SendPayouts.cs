using System.Collections.Immutable;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Payments;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Spending;

/// <summary>
/// Does what `sendPayout` does for several Bitcoin payouts, and gives them one `psbt`. `submitSigned`, `raiseFee` and
/// `renewPayout` take the key of any of them, and act on all. If you stop one before signing, renew the others. A
/// stopped one can be sent again only after the others are confirmed. If one cannot be sent, all are refused, and
/// `reasons` names it.
/// </summary>
/// <param name="Keys">Keys of up to 50 payments to borrowers, or of refunds to investors, with different
/// receivers.</param>
/// <param name="FeeRate">In sat/vB; by default the chain node's estimate.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record SendPayouts(ImmutableArray<PaymentKey> Keys, int? FeeRate = null)
    : ApprovingCommand<IReadOnlyList<SentMoney>>
{
    public const int KeysMax = 50;

    protected override async Task<IReadOnlyList<SentMoney>> RunAsync(Call call)
    {
        if (Keys.Length is 0 or > KeysMax || Keys.Distinct().Count() < Keys.Length)
            throw RefusedError.Invalid("keys", $"Choose 1 to {KeysMax} different payouts.");
        var rail = call.SpendingRailOf(
            (await call.FindWalletPayoutAsync(Keys[0]))?.Row.Provider ?? (await NewAsync(call, Keys[0])).Row.Provider);
        await call.Get<SpendReconciler>().InTurnAsync(rail, () => PrepareAsync(call, rail), call.Stop);
        call.Get<PayoutJob>().Wake(rail);
        var batches = new PayoutBatches(call);
        return await Task.WhenAll(Keys.Select(key => call.ShowChangedAsync(key, batches)));
    }

    // A repeat after an interruption finds some of the payouts stored, and makes a new PSBT for all.
    private async Task PrepareAsync(Call call, SpendingRail rail)
    {
        var (stored, waiting) = (new List<KnownPayout>(), new List<WaitingPayout>());
        foreach (var key in Keys)
            if (await call.FindWalletPayoutAsync(key) is not { } known)
                waiting.Add(await NewAsync(call, key));
            else if (!await call.Node.Entities.HasDone(known.Id, call.Command))
                waiting.Add(WaitingPayout.Of(known));
            else if (known.View is { Status: PayoutStatus.ToSign, IsOut: false })
                stored.Add(known);
        if (waiting is [])
            return;
        var wallet = await call.PayingWalletAsync(rail.Kind) ?? throw SpendingAccess.NoWallet;
        if (call.Get<Wallets>().Open(wallet) is not IPayingBySignature
            || waiting.Exists(one => one.Row.Provider != rail.Kind.Name)
            || stored.Exists(one => one.Row.Provider != rail.Kind.Name || one.View.Drafts[^1].Wallet != wallet.Number))
            throw RefusedError.Invalid("keys", "Only payouts from the same Bitcoin wallet can be sent together.");
        var approvals = call.Get<Approvals>();
        foreach (var first in waiting.Select(one => one.Entry).DistinctBy(entry => entry.By))
            await approvals.RequireAsync(call, ApprovalRule.SendingPayout, first);
        // One admin's orders may date from both before and after the confirmation of that account.
        foreach (var one in waiting)
            if (await approvals.RefusalAsync(call, one.Entry) is { } refusal)
                throw new RefusedError(refusal);
        foreach (var one in waiting)
            await NamingAsync(new(one.Row.Key), one.RequireFreeAsync(call));
        var drafts = await call.Get<PayoutDrafts>().NextAsync(wallet, stored, waiting, raisesFee: false, FeeRate);
        await new PayoutBatches(call).StoreAsync(stored.Zip(drafts));
        foreach (var (one, draft) in waiting.Zip(drafts.Skip(stored.Count)))
            await call.StoreAsync(one.Row, one.With(call, draft));
    }

    private static async Task<WaitingPayout> NewAsync(Call call, PaymentKey key)
    {
        var (payment, loan) = await call.PaymentAsync(key);
        var waiting = WaitingPayout.OfAsync(call, payment, loan);
        await NamingAsync(key, waiting);
        return await waiting;
    }

    // Otherwise the caller would have to guess which payout was refused.
    private static async Task NamingAsync(PaymentKey key, Task check)
    {
        try
        {
            await check;
        }
        catch (RefusedError refused)
        {
            throw new RefusedError(refused.Refusal with { Reasons = [.. refused.Refusal.Reasons, key.Value] });
        }
    }
}
