using System.Collections.Immutable;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Features.Rails.Watching;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Escrow;

/// <summary>
/// Lets a claim go only if it would count. Otherwise its investor would have neither the escrow nor capital. It is
/// asked when a claim is prepared, signed, and broadcast again.
/// </summary>
internal sealed class EscrowClaims(
    GrowrNode node, BitcoinRail rail, Wallets wallets, AccountsStore store, FundedLoans funded)
{
    public static RefusedError NothingToPay => Not("No signed contract waits for money here.");

    public static RefusedError TooSmall =>
        new(Codes.LimitExceeded, "After the fee, this is less than the smallest amount that can be invested.");

    /// <returns>Null if nothing speaks against a claim of this worth.</returns>
    public async Task<RefusedError?> RefusalAsync(
        TenantId tenant, Intent intent, EscrowState escrow, int tip, Money worth)
    {
        if (intent.Contract is not { Originator: not null, Commitment: var terms })
            return Not("The organization must sign the contract before it can claim.");
        if (intent.LeftToPay() is not { IsPositive: true })
            return NothingToPay;
        // Until then, the wallets' watcher may not have seen that claim.
        if (escrow.Spends.Exists(
            one => one.Fate == EscrowFate.Claimed && tip - one.Height + 1 < ChainRecords.ConfirmationsMax))
            return Not("Wait until the last claim has six confirmations.");
        if (node.IsSuspended(tenant)
            || await node.Projects.Find(tenant, intent.ProjectKey) is not { Status: ProjectStatus.Activated } project
            || project.Funding.FirstOrDefault(one => one.Source.Id == terms.SourceId)
                is not { Status: FundingStatus.Active, Source: var source })
            return Not("The project does not take money now.");
        if (await wallets.RowsAsync(tenant, rail) is not [{ IsPaused: false, Height: { } read }, ..] || read < tip - 1)
            return Not("The latest payments to the organization have not been read yet. Try again later.");
        // Before the account is read, so that money which is booked meanwhile is in one of the two.
        if (await HasUnbookedAsync(tenant, escrow))
            return OtherPayment;
        var account = (await node.Funding.Find(tenant, intent.ProjectKey))!;
        return worth < source.FundingMinAmount ? TooSmall
            : worth + Received(account, intent, source) > terms.Amount ? OtherPayment
            : await HasRoomAsync(tenant, account, source, worth) ? null
            : Not("The project cannot take this much now. The source is full, or junior capital is missing.");
    }

    private async Task<bool> HasUnbookedAsync(TenantId tenant, EscrowState escrow)
    {
        var (place, replaced) = (escrow.Terms.ClaimTo, escrow.WaitingClaims().Select(one => one.By).ToHashSet());
        var rows = await store.DoAsync(db => db.SightingsOf(tenant).AsNoTracking()
            .Where(row => row.Place == place && row.State < SightState.Gone).ToListAsync());
        foreach (var row in rows.Where(row => row.Tokens().Count() >= EscrowState.AlarmSatMin))
            if ((row.Confirmations > 0 || !replaced.Contains(ChainTransaction.Split(row.Proof).Id))
                && await node.Entities.Query<ArrivalView>(new GetArrival(row.Entity()))
                    is not { Status: ArrivalStatus.Booked or ArrivalStatus.Dismissed })
                return true;
        return false;
    }

    private async Task<bool> HasRoomAsync(TenantId tenant, FundingView account, FundingSource source, Money worth)
    {
        var capital = new Capital(account.Currency, account.Sources.ToImmutableDictionary(
            one => one.Source.Id, one => new Capital.Source(one.Source, one.Status, InPlace(account, one.Source))));
        var lost = source.Tranche == Tranche.Senior
            && await funded.RiskAsync(tenant, account) is var risk && risk.Impaired().Lost.IsPositive
            ? risk.ImpairedPlan(account).JuniorLost
            : Money.Zero(account.Currency);
        // Any refund that is on its way may be junior capital, which then covers nothing.
        var leaving = account.Held ?? Money.Zero(account.Currency);
        return capital.Misfit(source.Id, FundingKind.Principal, worth, lost + leaving) is null;
    }

    // With unmatched money that admins can still assign to it.
    private static Money Received(FundingView account, Intent intent, FundingSource source) => Principal(account, one =>
        one is { Status: not FundingRowStatus.Reverted, Row.PaymentType: FundingDirection.Incoming }
        && one.Row.IntentId == intent.Id.Value && one.Row.Amount >= source.FundingMinAmount);

    private static Money InPlace(FundingView account, FundingSource source) =>
        Principal(account, one => one.Status == FundingRowStatus.Confirmed && one.Row.FundingId == source.Id);

    private static Money Principal(FundingView account, Func<FundingRowView, bool> counts) => account.Rows
        .Where(one => one.Row is { Kind: FundingKind.Principal, Reverts: null } && counts(one))
        .Aggregate(Money.Zero(account.Currency), (sum, one) =>
            one.Row.PaymentType == FundingDirection.Incoming ? sum + one.Row.Amount : sum - one.Row.Amount);

    private static RefusedError OtherPayment =>
        Not("Another payment for this contract does not count yet. Prepare the claim when that is settled.");

    private static RefusedError Not(string why) => new(Codes.IllegalState, why);
}
