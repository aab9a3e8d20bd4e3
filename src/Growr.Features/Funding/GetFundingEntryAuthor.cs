using Growr.Actors.Funding;
using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>
/// Who has entered or proposed a movement of capital: a person's account, an API key, or the node. It is null if your
/// organization has no such entry.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Key">Key of the entry.</param>
[Named("fundingEntryAuthor"), Needs(Act.HandleFunding), Costly]
internal sealed record GetFundingEntryAuthor(ProjectKey ProjectKey, FundingKey Key) : Query<ActorId?>
{
    protected override async Task<ActorId?> RunAsync(Call call) => await call.FindAccountAsync(ProjectKey) is null
        ? null
        : (await call.Node.Entities.Query<EntryAuthor>(new GetEntryAuthor(call.FundsOf(ProjectKey), Key)))?.By;
}
