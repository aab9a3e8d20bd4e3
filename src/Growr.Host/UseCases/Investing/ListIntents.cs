using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;

namespace Growr.Host.UseCases.Investing;

/// <summary>The intents of investors in a project of your organization.</summary>
[Named("intents"), Needs(Act.HandleIntents)]
internal sealed record ListIntents(ProjectKey ProjectKey) : ListQuery<Page<IntentView>>
{
    protected override async Task<Page<IntentView>> RunAsync(Call call)
    {
        if (call.Scope != Scope.OwnProjects || !call.Node.Has(call.Tenant))
            return this.EmptyPage<IntentView>();
        return await this.ReadAsync(call.Books, "funding", BookKeys.IntentsOf(ProjectKey), async (id, _) =>
            await call.Node.Intents.Find(call.Tenant, new IntentId(id)) is { } found
                ? await call.Desks.Intents.ShownAsync(call, call.Tenant, found)
                : null);
    }
}
