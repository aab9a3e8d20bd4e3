using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tenancy;
using Growr.Features.Network.Watching;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Asks a public project of another node to invite you. The answer comes at once, with a `waitingStep`; this node then
/// delivers the request, with your name and e-mail address. When a round of investing has ended, this begins the next.
/// </summary>
/// <param name="OrganizationDid">DID of the lender.</param>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Message">Message to the organization, up to 500 characters.</param>
/// <param name="Amount">The amount that you have in mind. It is not binding.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record RequestRemoteInvitation(
    string OrganizationDid, ProjectKey ProjectKey, string Message, Money? Amount = null) : Command<RemoteIntentView>
{
    protected override async Task<RemoteIntentView> RunAsync(Call call)
    {
        var holder = await call.HolderAtAsync(OrganizationDid);
        var (intents, message) = (call.Get<RemoteIntents>(), Input.Words(Message));
        var deal = (await intents.InAsync(call.Caller, OrganizationDid, ProjectKey)).FirstOrDefault();
        if (deal is not null)
            CheckAmount(Currency.Parse(deal.Row.Currency));
        deal ??= await FirstAsync(call, holder);
        var arguments = intents.Seal(deal.Id, new { ProjectKey, message, Amount });
        return await call.StepAsync(
            deal, new RemoteIntentCommands.Request(deal.Entity, call.Command, call.User, arguments));
    }

    private async Task<RemoteDeal> FirstAsync(Call call, ActorId holder)
    {
        call.Get<OwnNetwork>().Require();
        var lender = await call.Get<MetLenders>().LenderAsync(OrganizationDid);
        if (lender.IsInConflict)
            throw new RefusedError(MetLenders.InConflict);
        if (lender.Hosts.IsDisputed)
            throw new RefusedError(MetLenders.AtOtherHost);
        var project = await call.Get<WatchedProjects>().FindAsync(OrganizationDid, ProjectKey)
            ?? throw RefusedError.NotFound("No such project.");
        CheckAmount(project.Currency);
        var met = await call.Get<MetLenders>().MeetAsync(holder, lender);
        return await call.Get<RemoteIntents>().OpenAsync(met, ProjectKey, project.Name, project.Currency)
            ?? throw new RefusedError(Codes.LimitExceeded,
                $"You can have at most {RemoteIntents.ProjectsMax} open investments at one lender.");
    }

    private void CheckAmount(Currency currency)
    {
        if (Amount is { } amount && amount.Currency != currency)
            throw RefusedError.Invalid("amount", $"{amount} is not possible: this project takes {currency}.");
    }
}
