using Growr.Actors.Tenancy;

namespace Growr.Host.UseCases.Investing;

/// <summary>Your own intents as an investor, oldest first.</summary>
[Needs(Act.HandleIntents)]
internal sealed record FindByInvestor : ListQuery<Page<IntentView>>
{
    protected override async Task<Page<IntentView>> RunAsync(Call call)
    {
        call.Needs(Scope.Own);
        return await this.PageOfAsync(
            await call.Desks.Intents.OwnAsync(call), "own/",
            one => $"{one.Intent.History[0].At.UtcTicks:D20}/{one.Intent.Id}",
            one => call.Desks.Intents.ShownAsync(call, one.Tenant, one.Intent));
    }
}
