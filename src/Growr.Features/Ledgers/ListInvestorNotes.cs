using Growr.Actors.Books;
using Growr.Actors.Investing;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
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
        var noted = new List<Writer>();
        foreach (var (id, project, investor) in IntentRows.WithLines(call.Books.Read("funding"))
            .Where(one => one.Project == (ProjectKey ?? one.Project))
            .DistinctBy(one => IntentGateway.IdOf(call.Tenant, one.Id)).ToList())
            if (await call.Node.Intents.Find(IntentGateway.IdOf(call.Tenant, id)) is { Lines: not null } view)
                noted.Add(new(id, project, investor,
                    view.Intents.LastOrDefault(one => one.Contract?.Investor is not null)));
        return await this.PageOfAsync(noted, "notes/", one => (one.Signed?.Id ?? one.Id).Value, async one =>
            await call.Get<LocalLedgers>().OfAsync(call.Tenant, one.Investor, one.Project) with
            {
                Investor = one.Signed is { } intent
                    ? (await call.Get<IntentDesk>().ShownAsync(call, call.Tenant, intent)).Investor
                    : (await call.Get<UserAccounts>().FindAsync(one.Investor))?.Name,
            });
    }

    private sealed record Writer(IntentId Id, ProjectKey Project, ActorId Investor, Intent? Signed);
}
