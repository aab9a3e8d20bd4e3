using Growr.Actors.Investing;
using Growr.Actors.Tenancy;

namespace Growr.Features.Investing;

/// <summary>Signs the contract for the organization, after the investor has signed.</summary>
[Needs(Act.HandleIntents)]
internal sealed record CountersignContract(IntentId IntentId, string ContractHash) : Command<IntentView>
{
    protected override async Task<IntentView> RunAsync(Call call)
    {
        call.Needs(Scope.OwnProjects);
        var (id, intent) = await call.Get<IntentDesk>().IntentAsync(call, IntentId);
        var contract = Contracts.Current(intent, ContractHash);
        var signature = contract.Originator
            ?? call.Sign(call.Node.Verifiers.SignerOf(id.Tenant), call.DocumentOf(id.Tenant, contract).Content);
        return await call.Get<IntentDesk>().DoAsync(
            call, new IntentCommands.CountersignContract(id, call.Command, call.User, IntentId, ContractHash,
                signature));
    }
}
