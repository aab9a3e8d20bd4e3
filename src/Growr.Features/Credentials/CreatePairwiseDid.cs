using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Projects;

namespace Growr.Features.Credentials;

/// <summary>Your DID in a project. It is always the same there, and a different one in each project.</summary>
[Needs(Act.ReadNames), OnRepeat(Repeat.OwnAnswer)]
internal sealed record CreatePairwiseDid(ProjectKey ProjectKey) : Command<PairwiseName>
{
    protected override async Task<PairwiseName> RunAsync(Call call)
    {
        await call.ProjectAsync(ProjectKey);
        using var names = await call.Get<Borrowers>().NamesAsync(await call.Get<Borrowers>().OwnAsync(call));
        return new PairwiseName(names.In(ProjectKey), ProjectKey);
    }

    // The name is derived, and not stored.
    protected override Task<PairwiseName> RepeatAsync(Call call) => RunAsync(call);
}
