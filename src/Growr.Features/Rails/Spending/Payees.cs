using Growr.Actors.Funding;
using Growr.Actors.Identity.Record;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Features.Rails.Spending;

/// <summary>What differs between a borrower and an investor: where their money goes, and what stops it.</summary>
internal sealed class Payees(
    GrowrNode node, AccountKeys keys, BorrowerTexts texts, PayoutTargets targets, PayoutObstacles obstacles,
    LoanLookup lookup, IntentDesk intents, Approvals approvals, FundedLoans loans)
{
    /// <summary>Null once the borrower is erased.</summary>
    public async Task<string?> TargetAsync(EntityId payout, WalletOrder order) => order.Refund is { } refund
        ? intents.AccountOf(
            payout.Tenant, (await node.Intents.Find(payout.Tenant, refund.IntentId))!, refund.AccountChanges)
        : (await node.Payments.Find(payout.Tenant, new(payout.Key)))!.Facts.Target is { } box
            ? await targets.OpenedAsync(payout.Tenant, box)
            : null;

    /// <summary>Why money must not begin to leave now; null if it may.</summary>
    public async Task<Refusal?> ObstacleAsync(EntityId payout, WalletOrder order, ActorId orderedBy) =>
        order.LoanKey is { } loan
            ? await obstacles.OfPaymentAsync((await node.Payments.Find(payout.Tenant, new(payout.Key)))!,
                (await node.Lending.Find(payout.Tenant, loan, null))!)
            : await approvals.CountsAsync(orderedBy) ? await SeniorObstacleAsync(payout.Tenant, order)
            : ApprovalRule.OrdererIsGone;

    /// <summary>A PSBT or invoice names its target, so that of a borrower is erased with them.</summary>
    public async Task<string> SealAsync(TenantId tenant, WalletOrder order, string text)
    {
        if (order.LoanKey is not { } loan)
            return keys.Of(tenant).SealAlike(tenant.Value, Field, text);
        var borrower = await lookup.BorrowerOfAsync(tenant, (await node.Lending.Find(tenant, loan, null))!);
        using var names =
            borrower is null ? null : await node.Wallets.NamesAsync(WalletGateway.IdOf(tenant, borrower.Id));
        return names is null ? throw NoTarget : texts.Seal(tenant, loan, borrower!.Id, names, text);
    }

    /// <summary>Null once the borrower is erased.</summary>
    public async Task<string?> OpenAsync(TenantId tenant, string box) =>
        BorrowerTexts.IsSealed(box)
            ? await texts.OpenedAsync(tenant, box)
            : keys.Of(tenant).OpenAlike(tenant.Value, Field, box);

    public static RefusedError NoTarget =>
        new(Codes.IllegalState, "The wallet cannot pay to this address. It may belong to another network.");

    /// <summary>
    /// An order can wait for any time, so senior terms are asked again. Its own amount has left the room already.
    /// </summary>
    private async Task<Refusal?> SeniorObstacleAsync(TenantId tenant, WalletOrder order) =>
        await node.Funding.Find(tenant, order.ProjectKey) is { Senior: { } terms } account
        && !account.IsSenior(order.Refund!.SourceId)
            ? SeniorRules.JuniorFault(terms, Money.Zero(account.Currency))
                ?? SeniorRules.CoverFault(account, await loans.SumsAsync(tenant, account), order.Amount)
            : null;

    public const string Field = "refund";
}
