using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>
/// The capital of a project; `fundingEntries` lists its movements. Null if there is none that you may see.
/// </summary>
[Named("funding"), Needs(Act.HandleFunding), ForKeys(ApiRight.ReadFunding)]
internal sealed record GetFunding(ProjectKey ProjectKey) : Query<CapitalView?>
{
    protected override async Task<CapitalView?> RunAsync(Call call) =>
        await call.FindAccountAsync(ProjectKey) is { } account ? await CapitalView.OfAsync(call, account) : null;
}
