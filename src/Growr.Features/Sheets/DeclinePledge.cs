using Growr.Actors.Tenancy;

namespace Growr.Features.Sheets;

/// <summary>Declines your group's request to pledge, until the office asks again. An earlier pledge stays.</summary>
[Needs(Act.ApplyForLoans), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record DeclinePledge : Command<Pledge>
{
    protected override async Task<Pledge> RunAsync(Call call)
    {
        call.Needs(Scope.Self);
        var today = await call.TodayAsync();
        await call.Get<Pledges>().ChangeAsync(call, call.User, "decline",
            own => own.ToSignOn(today) is null ? throw Pledges.NotAsked : Task.FromResult(own.Signed), declines: true);
        return await Pledge.OfAsync(call, call.User);
    }
}
