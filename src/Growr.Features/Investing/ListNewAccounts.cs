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
        var asked = await Task.WhenAll(call.Books.ReadIfSound("funding", IntentRows.WithAskedAccount)
            .Select(id => call.Node.Intents.Find(call.Tenant, id)));
        return await this.PageOfAsync(
            asked.OfType<Intent>()
                .Where(one => one is { NewAccount: not null, Status: IntentStatus.Signed or IntentStatus.Funded }),
            "account/", one => one.Id.Value, one => call.Get<IntentDesk>().ShownAsync(call, call.Tenant, one));
    }
}
