using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Lets a project on another node go on lending although it breaks its senior terms, as `waiveBreach` does. In a fund,
/// two admins must send the same day: the first gets a `proposal`. ILLEGAL_STATE unless the lender states a breach.
/// </summary>
/// <param name="Id">ID of the remote intent.</param>
/// <param name="Until">The last day of the waiver, at most 90 days from today.</param>
/// <param name="Password">Your password.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record WaiveRemoteBreach(string Id, DateOnly Until, string Password)
    : ApprovingCommand<RemoteIntentView>
{
    protected override async Task<RemoteIntentView> RunAsync(Call call)
    {
        var (deal, intents) = (await call.DealAsync(Id), call.Get<RemoteIntents>());
        if (!await intents.HasDoneAsync(deal.Id, call.Command))
            Check(await call.Get<RemotePapers>().StatementAsync(deal, deal.State.Latest), call.Now);
        (await call.Get<Logins>().ProveAsync(call.User, Password)).OrThrow();
        var step = new RemoteIntentCommands.Waive(
            deal.Entity, call.Command, call.User, intents.Seal(Id, new { Until }), Until);
        return await call.Get<FundProposals>()
            .StepAsync(call, deal, step, Wish.Of(deal, RemoteAction.WaiveBreach) with { Until = Until });
    }

    private void Check(Statement? latest, DateTimeOffset now)
    {
        if (Until.DayNumber - DateOnly.FromDateTime(now.UtcDateTime).DayNumber is < 0 or > Breaches.WaiverDaysMax)
            throw RefusedError.Invalid("until", $"Give a day from today to {Breaches.WaiverDaysMax} days from now.");
        if (latest is not { Health.State: not HealthState.Good } || !latest.Takes(InvestAction.WaiveBreach))
            throw new RefusedError(Codes.IllegalState, "The lender states no breach, so there is nothing to waive.");
    }
}
