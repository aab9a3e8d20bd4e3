using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Investing;

/// <summary>The current contract with its signatures so far; null if there is none yet.</summary>
[Needs(Act.HandleIntents)]
internal sealed record GetContract(IntentId IntentId) : Query<DocumentView?>
{
    protected override async Task<DocumentView?> RunAsync(Call call)
    {
        var (id, intent) = await call.Get<IntentDesk>().IntentAsync(call, IntentId);
        return intent.Contract is { } contract ? call.Shown(id.Tenant, contract) : null;
    }
}
