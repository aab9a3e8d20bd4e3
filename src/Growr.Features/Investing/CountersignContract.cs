using Growr.Actors.Investing;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Investing;

/// <summary>
/// Signs the contract for the organization, after the investor has signed. Under STRICT, the admin who entered its bank
/// account or address cannot sign it.
/// </summary>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record CountersignContract(IntentId IntentId, string ContractHash) : Command<IntentView>
{
    protected override async Task<IntentView> RunAsync(Call call)
    {
        call.Needs(Scope.OwnProjects);
        var (id, intent) = await call.Get<IntentDesk>().IntentAsync(call, IntentId);
        var contract = Contracts.Current(intent, ContractHash);
        if (contract.Originator is null)
            await call.RequireNoResetAsync();
        if (contract.Originator is null
            && await ObstacleAsync(call, intent.ProjectKey, contract.Commitment.SourceId) is { } obstacle)
            throw new RefusedError(obstacle);
        var signature = contract.Originator
            ?? call.Sign(call.Node.Verifiers.SignerOf(id.Tenant), call.DocumentOf(id.Tenant, contract).Content);
        return await call.Get<IntentDesk>().DoAsync(
            call, new IntentCommands.CountersignContract(id, call.Command, call.User, IntentId, ContractHash,
                signature));
    }

    /// <summary>Why another admin must sign; null if the caller can. A connected wallet was approved by two, so only a
    /// typed account or address needs a second person. The terms of a source can name one too.</summary>
    public static async Task<Refusal?> ObstacleAsync(Call call, ProjectKey key, string sourceId)
    {
        if (call.Organization.ApprovalPolicy != ApprovalPolicy.Strict)
            return null;
        var projects = call.Node.Projects;
        var source = (await projects.Find(call.Tenant, key))!.Funding.Single(one => one.Source.Id == sourceId).Source;
        if (source.Bank is null && string.IsNullOrEmpty(source.FundingAddress) && source.Terms is "")
            return null;
        var author = (await projects.AuthorOf(call.Tenant, key, sourceId))!.Value;
        var entry = FirstAct.Last<ProjectEvents.FundingAdded>(
            author, ProjectGateway.IdOf(call.Tenant, key), added => added.Source.Id == sourceId);
        var refusal = await call.Get<Approvals>().RefusalAsync(call, entry);
        if (refusal == ApprovalRule.BegunAsOnePerson)
            return new Refusal(Codes.Forbidden, "The account in this contract was entered while its admin and you "
                + "counted as one person. Ask a third admin to sign, or add the source again for a new contract, at "
                + "least a day after any reset.");
        return refusal is null
            ? null
            : new Refusal(Codes.Forbidden, "The account in this contract was entered by you, or by an admin "
                + "who is not confirmed as a separate person. Another admin must check it and sign.");
    }
}
