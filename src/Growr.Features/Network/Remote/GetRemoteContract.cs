using Growr.Actors.Tenancy;
using Growr.Features.Loans;
using Growr.Node.Documents;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Your contract with a lender on another node, with the signatures that this node has verified. Its hash is the one in
/// the lender's signed statement. Null until this node has fetched it.
/// </summary>
/// <param name="Id">ID of the remote intent.</param>
/// <param name="ContractHash">Hash of an earlier contract; by default the current one.</param>
[Named("remoteContract"), Needs(Act.HandleIntents), ForKeys(ApiRight.ReadInvestments)]
internal sealed record GetRemoteContract(string Id, string? ContractHash = null) : Query<DocumentView?>
{
    protected override async Task<DocumentView?> RunAsync(Call call)
    {
        var deal = await call.DealAsync(Id);
        var hash = ContractHash is null ? deal.ContractHash : Input.Id(ContractHash);
        return await call.Get<RemotePapers>().ContractAsync(deal, hash) is { } found
            ? DocumentView.Of(new SignedDocument(found.Title, found.Content, [.. found.Signatures]))
            : null;
    }
}
