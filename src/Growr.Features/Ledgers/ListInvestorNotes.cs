using Growr.Actors.Books;
using Growr.Actors.Investing;
using Growr.Actors.Tenancy;
using Growr.Features.Investing;

namespace Growr.Features.Ledgers;

/// <summary>The ledgers of your organization's investors who have noted, confirmed or disputed something.</summary>
/// <param name="ProjectKey">Key of the project; by default all.</param>
[Named("investorNotes"), Needs(Act.HandleIntents), Costly]
internal sealed record ListInvestorNotes(ProjectKey? ProjectKey = null) : ListQuery<Page<InvestorLedger>>
{
    protected override async Task<Page<InvestorLedger>> RunAsync(Call call)
    {
        if (call.Scope != Scope.OwnProjects || !call.Node.Has(call.Tenant))
            return this.EmptyPage<InvestorLedger>();
        var noted = new List<Intent>();
        foreach (var place in IntentRows.WithLines(call.Books.Read("funding"))
            .Where(one => one.Project == (ProjectKey ?? one.Project))
            .Select(one => IntentGateway.IdOf(call.Tenant, one.Id)).Distinct().ToList())
            if (await call.Node.Intents.Find(place) is { Lines: not null } view)
                noted.Add(view.Intents.Last(one => one.Contract?.Investor is not null));
        return await this.PageOfAsync(noted, "notes/", intent => intent.Id.Value, async intent =>
            await call.Get<LocalLedgers>().OfAsync(call.Tenant, intent.Investor, intent.ProjectKey) with
            {
                Investor = (await call.Get<IntentDesk>().ShownAsync(call, call.Tenant, intent)).Investor,
            });
    }
}
