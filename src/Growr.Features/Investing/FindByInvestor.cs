using Growr.Actors.Tenancy;

namespace Growr.Features.Investing;

/// <summary>Your own intents as an investor, oldest first.</summary>
[Needs(Act.HandleIntents)]
internal sealed record FindByInvestor : ListQuery<Page<IntentView>>
{
    protected override async Task<Page<IntentView>> RunAsync(Call call)
    {
        if (call.Caller.IsOfFund)
            return this.EmptyPage<IntentView>();
        call.Needs(Scope.Own);
        return await this.PageOfAsync(
            await call.Get<IntentDesk>().OwnAsync(call), "own/",
            one => $"{one.Intent.History[0].At.UtcTicks:D20}/{one.Intent.Id}",
            one => call.Get<IntentDesk>().ShownAsync(call, one.Tenant, one.Intent));
    }
}
