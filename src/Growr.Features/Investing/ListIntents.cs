using Growr.Actors.Books;
using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Investing;

/// <summary>The intents of investors in the projects of your organization.</summary>
/// <param name="ProjectKey">Key of the project; by default all.</param>
[Named("intents"), Needs(Act.HandleIntents)]
internal sealed record ListIntents(ProjectKey? ProjectKey = null) : ListQuery<Page<IntentView>>
{
    protected override async Task<Page<IntentView>> RunAsync(Call call)
    {
        if (call.Scope != Scope.OwnProjects || !call.Node.Has(call.Tenant))
            return this.EmptyPage<IntentView>();
        var prefix = ProjectKey is { } project ? BookKeys.IntentsOf(project) : BookKeys.AllIntents;
        return await this.ReadAsync(call.Books, "funding", prefix, async (_, row) =>
            await call.Node.Intents.Find(call.Tenant, new IntentId(row.Text("intentId"))) is { } found
                ? await call.Get<IntentDesk>().ShownAsync(call, call.Tenant, found)
                : null);
    }
}
