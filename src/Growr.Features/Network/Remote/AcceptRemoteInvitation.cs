using Growr.Actors.Identity.Jose;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Investing;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Accepts the invitation of a lender on another node with an amount. When the status is CONFIRMED, `remoteContract`
/// has the contract. Calling this again asks for a new contract, and the earlier one is void.
/// </summary>
/// <param name="Id">ID of the remote intent.</param>
/// <param name="Commitment">What you commit to. This node fills in `investorDid`.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record AcceptRemoteInvitation(string Id, CommitmentForm Commitment) : Command<RemoteIntentView>
{
    protected override async Task<RemoteIntentView> RunAsync(Call call)
    {
        await call.RequireNoResetAsync();
        var deal = await call.DealAsync(Id);
        var did = call.Get<LenderCalls>().KeyOf(deal.Investor, deal.OrganizationDid).Did();
        var commitment = Commitment with { InvestorDid = did, InvestorAddress = Commitment.InvestorAddress.Trim() };
        if ((Commitment.InvestorDid ?? did) != did)
            throw RefusedError.Invalid(
                "commitment.investorDid", "This node signs with your key for this lender. Leave `investorDid` out.");
        if (commitment.InvestorAddress.Length is 0 or > RepaymentAddress.CharsMax)
            throw RefusedError.Invalid("commitment.investorAddress",
                $"Your bank account or address needs 1 to {RepaymentAddress.CharsMax} characters.");
        if (commitment.TaxData is { Length: > TaxDataLengthMax })
            throw RefusedError.Invalid(
                "commitment.taxData", $"The tax data can have at most {TaxDataLengthMax} characters.");
        return await call.StepAsync(deal, new RemoteIntentCommands.Commit(
            deal.Entity, call.Command, call.User, call.Get<RemoteIntents>().Seal(Id, new { commitment }),
            new(commitment.Amount, Input.Id(commitment.SourceId, "commitment.sourceId"))));
    }

    private const int TaxDataLengthMax = 500;
}
