using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Investing;
using Growr.Features.Core;
using Growr.Features.Investing;
using Growr.Features.Network.Remote;
using Growr.Features.Network.Watching;

namespace Growr.Host.Demo.Network;

/// <summary>The fund, which invests from its own node in the lenders of another one.</summary>
internal sealed class RemoteInvestor(NetworkStory story, DemoNode fund, DemoNode lenders, Caller[] admins)
    : IDemoInvestor
{
    private readonly Dictionary<IntentId, string> _ids = [];

    public async Task<(IntentId Intent, string ContractHash)> SignAsync(Stage lender, ProjectKey project, Money amount)
    {
        var did = lender.Node.Identities.KeyOf(lender.Tenant).Did();
        await lender.Books.CaughtUpAsync();
        await lenders.RenewManifestAsync();
        await story.UntilAsync(new ListNetworkProjects(OrganizationDid: did), found => !found.Edges.IsEmpty, lenders);
        var request = new RequestRemoteInvitation(did, project, Investment.Message, amount);
        var id = (await fund.DoAsync(admins[0], request)).Id;
        var intent = (await ReachAsync(IntentStatus.Requested)).IntentId!.Value;
        _ids[intent] = id;
        await lender.DoAsync(lender.Admin, new ApproveInvestor(intent));
        await ReachAsync(IntentStatus.Invited);
        await fund.DoAsync(admins[0], new AcceptRemoteInvitation(id, Investment.CommitmentOf(amount)));
        var contractHash = (await ReachAsync(IntentStatus.Confirmed)).ContractHash!;
        foreach (var admin in admins)
            await fund.DoAsync(admin, new SignRemoteContract(id, contractHash, fund.Password));
        await ReachAsync(IntentStatus.Signed);
        return (intent, contractHash);

        Task<RemoteIntentView> ReachAsync(IntentStatus status) =>
            HearAsync(id, deal => deal.Status == status && deal.WaitingStep is null);
    }

    public async Task ConfirmAsync(IntentId intent, FundingRow repayment)
    {
        var id = _ids[intent];
        await HearAsync(id, deal => deal.Ledger.Items.Any(item => item.FundingKey == repayment.Key));
        await fund.DoAsync(
            admins[0], new ConfirmRemoteRefund(id, repayment.Amount, repayment.ValueDate, repayment.Key));
    }

    /// <summary>Fetches a statement of this day for each investment.</summary>
    public async Task HearOfAsync(DateOnly today)
    {
        foreach (var id in _ids.Values) await HearAsync(id, deal => deal.Kept?.Returns?.On == today);
    }

    private Task<RemoteIntentView> HearAsync(string id, Func<RemoteIntentView, bool> isSo) =>
        story.UntilAsync(new FindRemoteIntent(id), isSo, lenders);
}
