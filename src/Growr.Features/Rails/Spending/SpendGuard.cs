using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Payments;
using Growr.Features.Rails.Watching;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Spending;

/// <summary>Keeps entries by hand from repeating or undoing what a payout from a wallet has booked.</summary>
internal sealed class SpendGuard(Wallets wallets, AccountsStore store) : IEntryGuard
{
    public async Task<RefusedError?> RefusalAsync(Call call, HandEntry entry) => !wallets.AreInUse ? null : entry switch
    {
        HandEntry.PaymentConfirmation confirmation => await OfReferenceAsync(call, confirmation.Proof),
        HandEntry.Refund refund => await OfReferenceAsync(call, refund.Proof),
        HandEntry.PaymentReversal reversal when await HasLeftAsync(call, reversal.Payment.Key) =>
            new RefusedError(Codes.IllegalState, "This payment has left the wallet, and cannot be reversed. "
                + "If the money is returned, enter it as a repayment."),
        HandEntry.FundingReversal reversal
            when reversal.Key.Value.Split('.') is [[_, ..] key, _] && await HasLeftAsync(call, new(key)) =>
            new RefusedError(Codes.IllegalState, "This refund has left the wallet, and cannot be reversed."),
        _ => null,
    };

    // Admins type a bare transaction or a link, which the register of proofs takes for another one.
    private async Task<RefusedError?> OfReferenceAsync(Call call, string? reference)
    {
        if (SameMoney.TransactionOf(reference ?? "") is not { } hash)
            return null;
        var tenant = call.Tenant;
        var spends = await store.DoAsync(db => db.Spends
            .Where(row => row.TenantId == tenant.Value && !row.IsGone && row.Proof.Contains(hash)).ToListAsync());
        return spends.FindAll(row => SameMoney.Names(reference, row.Proof)) is [_, ..] named
            && named.TrueForAll(row => row.State == SpendState.OfPayout)
                ? new RefusedError(Codes.Duplicate, "This transfer belongs to a payout from a wallet.", "proof")
                : await Shortages.PostedAsMissingAsync(
                    call, shortage => SameMoney.Names(reference, shortage.Reference));
    }

    private static async Task<bool> HasLeftAsync(Call call, PaymentKey key) =>
        (await call.FindWalletPayoutAsync(key))?.View
            is { Status: PayoutStatus.Paid } and ({ PaidTokens: not null } or { SeenProof: not null });
}
