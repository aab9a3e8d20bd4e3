using Growr.Actors.Tenancy;
using Growr.Features.Investing;

namespace Growr.Features.Escrow;

/// <summary>
/// The 20 oldest intents that wait for money which has been in escrow for 3,500 blocks. From 4,320 their investors can
/// take it back alone.
/// </summary>
[Needs(Act.HandleIntents)]
internal sealed record ListEndingEscrows : Query<IReadOnlyList<IntentView>>
{
    protected override async Task<IReadOnlyList<IntentView>> RunAsync(Call call)
    {
        call.Needs(Scope.OwnProjects);
        var (desk, ending) = (call.Get<IntentDesk>(), await call.Get<Escrows>().EndingAsync(call.OwnTenant));
        return await Task.WhenAll(ending.Take(20).Select(one => desk.ShownAsync(call, call.OwnTenant, one)));
    }
}
