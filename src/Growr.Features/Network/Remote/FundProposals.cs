using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Network.Remote;

/// <summary>
/// The steps of a fund that take two admins. Both send the same command: the first becomes the investment's proposal,
/// and the second opens the step.
/// </summary>
internal sealed class FundProposals(Holders holders, RemoteIntents intents, Proposals proposals)
{
    /// <summary>Takes the step of a person at once, and that of a fund when its policy is met.</summary>
    public async Task<RemoteIntentView> StepAsync(Call call, RemoteDeal deal, IRemoteIntentCommand step, Wish wish)
    {
        if (!call.Caller.IsOfFund)
        {
            await call.RequireNoResetAsync();
            return await call.StepAsync(deal, step);
        }
        var rule = wish.Action == RemoteAction.ChangeDetails
            ? ApprovalRule.ChangingAccount
            : ApprovalRule.SigningInvestment;
        var kind = new FundStepProposal(rule, deal, step);
        await proposals.SubmitAsync(call, kind, deal.Id, intents.Seal(deal.Id, wish));
        return kind.AfterStep ?? await call.Get<RemoteViews>().OfAsync(deal);
    }

    /// <returns>Null if none waits, or the investment has moved on.</returns>
    public async Task<RemoteProposal?> FindAsync(RemoteDeal deal) =>
        await holders.FundOfAsync(deal.Investor) is { } fund
        && await proposals.ListAsync<string>(fund.Id, ApprovalRule.SigningInvestment.Name, deal.Id) is [var open]
        && intents.Open<Wish>(deal.Id, open.Change) is var wish
        && wish == Wish.Of(deal, wish.Action, wish.InvestorAddress, wish.Contact) with { Until = wish.Until }
            ? new(wish.Action, open.By, wish.InvestorAddress, wish.Contact, wish.Until)
            : null;
}

/// <summary>What both admins must agree on.</summary>
/// <param name="Action">The step.</param>
/// <param name="About">The state of the investment that it was meant for.</param>
/// <param name="InvestorAddress">The new account; null for a signature.</param>
/// <param name="Contact">A new contact that goes with it.</param>
internal sealed record Wish(RemoteAction Action, string About, string? InvestorAddress = null, string? Contact = null)
{
    /// <summary>The last day of a waiver.</summary>
    public DateOnly? Until { get; init; }

    // The contract of an older lender lacks the account, so the acceptance that has named it counts too.
    public static Wish Of(RemoteDeal deal, RemoteAction action, string? account = null, string? contact = null) =>
        new(action, action == RemoteAction.SignContract
            ? $"{deal.State.Latest?.Intent} {deal.State.Agreed?.Id}"
            : $"{deal.State.Latest?.Intent.Id}", account, contact);

    public override string ToString() => $"wish: {Action}";
}

/// <summary>A step of a fund that waits for its second admin, who sends the same command.</summary>
/// <param name="Action">SIGN_CONTRACT, CHANGE_DETAILS or WAIVE_BREACH.</param>
/// <param name="By">ID of the admin who has proposed it.</param>
/// <param name="InvestorAddress">The new account for repayments; null for other steps.</param>
/// <param name="Contact">The new contact that goes with it; null without one.</param>
/// <param name="Until">The last day of a waiver; null for other steps.</param>
public sealed record RemoteProposal(
    RemoteAction Action, ActorId By, string? InvestorAddress, string? Contact, DateOnly? Until)
{
    public override string ToString() => $"proposal: {Action}";
}
