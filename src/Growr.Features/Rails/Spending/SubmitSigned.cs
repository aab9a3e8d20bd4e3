using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Spending;

/// <summary>
/// Takes back the `psbt` of a payout once the office has signed it, stores it, and broadcasts it. It must have the same
/// inputs and outputs. If your wallet has broadcast it, the node finds it without this.
/// </summary>
/// <param name="Key">Key of the payout.</param>
/// <param name="Psbt">The signed PSBT, in Base64 or hex.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record SubmitSigned(PaymentKey Key, string Psbt) : Command<SentMoney>
{
    public const int FileBytesMax = 2 * 1024 * 1024, CharactersMax = (FileBytesMax + 2) / 3 * 4;

    protected override Task<SentMoney> RunAsync(Call call) => call.ChangePayoutAsync(Key, async (rail, payout) =>
    {
        if (payout.View.Manner() != PayoutManner.Signature)
            throw SpendingAccess.NoDecision;
        if (Psbt.Length > CharactersMax)
            throw RefusedError.Invalid("psbt", "This is too large for a signed transaction.");
        var wallet = (IPayingBySignature)call.Get<Wallets>().Open(await call.SigningWalletAsync(rail, payout));
        var payees = call.Get<Payees>();
        var prepared = await payees.OpenAsync(call.Tenant, payout.View.Drafts[^1].Box!) ?? throw Payees.NoTarget;
        var batches = new PayoutBatches(call);
        if (payout.View is { Status: PayoutStatus.ToSign, Drafts: [.., { Batch: not null }] }
            && (await batches.OfAsync(rail, payout)).IsOutdated)
            throw new RefusedError(Codes.IllegalState, "This transaction is out of date. Renew it before you pay.");
        var finished = wallet.Finish(prepared, Psbt.Trim()).OrThrow();
        foreach (var other in await batches.OthersAsync(rail, payout))
            if (other.View.Status == PayoutStatus.ToSign
                && PayoutBatches.TransactionOf(other) == PayoutBatches.TransactionOf(payout))
                await call.StoreAsync(other.Row, await ReleaseAsync(other));
        return await ReleaseAsync(payout);

        async Task<IWalletPayoutCommand> ReleaseAsync(KnownPayout one) => new WalletPayoutCommands.Release(
            one.Id, call.Command, call.User, await payees.SealAsync(call.Tenant, one.View.Order, finished));
    });
}
