using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Watching;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Spending;

/// <summary>Keeps entries by hand from repeating or undoing what a payout from a wallet has booked.</summary>
internal static class BookedSpends
{
    /// <summary>Admins type a bare transaction or a link, which the register of proofs takes for another one.</summary>
    /// <exception cref="RefusedError">DUPLICATE: all that the reference names belongs to payouts.</exception>
    public static async Task RequireNoPayoutAsync(this Call call, EntityId entity, string? reference)
    {
        if (!call.Get<Wallets>().AreInUse || SameMoney.TransactionOf(reference ?? "") is not { } hash)
            return;
        var tenant = call.Tenant.Value;
        var spends = await call.Get<AccountsStore>().DoAsync(db => db.Spends
            .Where(row => row.TenantId == tenant && !row.IsGone && row.Proof.Contains(hash)).ToListAsync());
        if (spends.FindAll(row => SameMoney.Names(reference, row.Proof)) is [_, ..] named
            && named.TrueForAll(row => row.State == SpendState.OfPayout)
            && !await call.Node.Entities.HasDone(entity, call.Command))
            throw new RefusedError(Codes.Duplicate, "This transfer belongs to a payout from a wallet.", "proof");
    }

    /// <exception cref="RefusedError">ILLEGAL_STATE: the rail shows that this refund has left.</exception>
    public static async Task RequireNotSentAsync(this Call call, FundingKey entry)
    {
        if (entry.Value.Split('.') is [[_, ..] key, _] && await call.HasLeftAsync(new(key)))
            throw new RefusedError(Codes.IllegalState, "This refund has left the wallet, and cannot be reversed.");
    }

    /// <exception cref="RefusedError">ILLEGAL_STATE: the rail shows that this payment has left.</exception>
    public static async Task RequireNotSentAsync(this Call call, PaymentKey payment)
    {
        if (await call.HasLeftAsync(payment))
            throw new RefusedError(Codes.IllegalState, "This payment has left the wallet, and cannot be reversed. "
                + "If the money is returned, enter it as a repayment.");
    }

    private static async Task<bool> HasLeftAsync(this Call call, PaymentKey key) => call.Get<Wallets>().AreInUse
        && (await call.FindWalletPayoutAsync(key))?.View
            is { Status: PayoutStatus.Paid } and ({ PaidTokens: not null } or { SeenProof: not null });
}
