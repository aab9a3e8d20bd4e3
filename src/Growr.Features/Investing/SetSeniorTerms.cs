using Growr.Actors.Books;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Tenancy;
using Growr.Features.Funding;

namespace Growr.Features.Investing;

/// <summary>
/// Sets the due days and limits of all senior capital of a project. They are fixed while a senior contract is offered
/// or signed, or senior capital is in place.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Terms">The days and limits. Whoever sees the project can read them. A limit that you leave out stays,
/// and null removes it.</param>
[Needs(Act.HandleFunding), OnRepeat(Repeat.RunAgain)]
internal sealed record SetSeniorTerms(ProjectKey ProjectKey, SeniorTerms Terms) : Command<ProjectHealth>
{
    protected override async Task<ProjectHealth> RunAsync(Call call)
    {
        var (account, funds) = (await call.AccountAsync(ProjectKey), call.FundsOf(ProjectKey));
        var today = await call.TodayAsync();
        var terms = Terms.Keeping(account.Senior?.Terms, GivenFields?["terms"]);
        if (!await call.Node.Entities.HasDone(funds, call.Command)
            && (terms.Fault(today) ?? (await HasContractAsync(call, account) ? SeniorRules.Fixed : null)) is { } fault)
            throw new RefusedError(fault);
        var loans = (await ProjectCapital.OfAsync(call.Node, call.Tenant, ProjectKey))
            .OutlookOn(call.Node.Journal, account.Currency, today);
        (await call.Node.Funding.Send(new SeniorCommands.SetSeniorTerms(funds, call.Command, call.User, terms, loans)))
            .OrThrow();
        return await ProjectHealth.OfAsync(call.Node, call.Tenant, await call.AccountAsync(ProjectKey));
    }

    // A contract that is offered at this very moment cannot be signed, because it has other terms.
    private async Task<bool> HasContractAsync(Call call, FundingView account)
    {
        await call.Books.CaughtUpIfHereAsync();
        foreach (var (id, project, status) in IntentRows.All(call.Books.Read("funding")).ToList())
            if (project == ProjectKey && status is IntentStatus.Confirmed or IntentStatus.Signed or IntentStatus.Funded
                && account.IsSenior((await call.Node.Intents.Find(call.Tenant, id))?.Contract?.Commitment.SourceId))
                return true;
        return false;
    }
}
