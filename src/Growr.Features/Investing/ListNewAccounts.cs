using Growr.Actors.Books;
using Growr.Actors.Investing;
using Growr.Actors.Tenancy;

namespace Growr.Features.Investing;

/// <summary>The running intents of your organization with a `newAccount` that waits for confirmation.</summary>
[Named("newInvestorAccounts"), Needs(Act.HandleIntents)]
internal sealed record ListNewAccounts : ListQuery<Page<IntentView>>
{
    protected override async Task<Page<IntentView>> RunAsync(Call call)
    {
        if (call.Scope != Scope.OwnProjects || !call.Node.Has(call.Tenant))
            return this.EmptyPage<IntentView>();
        var running = await Task.WhenAll(call.Books.ReadIfSound("funding", IntentRows.All)
            .Where(one => one.Status is IntentStatus.Signed or IntentStatus.Funded)
            .Select(one => call.Node.Intents.Find(call.Tenant, one.Id)));
        return await this.PageOfAsync(
            running.OfType<Intent>().Where(one => one.NewAccount is not null), "account/", one => one.Id.Value,
            one => call.Get<IntentDesk>().ShownAsync(call, call.Tenant, one));
    }
}
