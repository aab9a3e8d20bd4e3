using Growr.Actors.Tenancy;

namespace Growr.Features.Investing;

/// <summary>
/// Erases the name and contact of an investor on another node, in all projects of your organization. Contracts and
/// messages stay. Refused while the investor has a signed contract or capital in a project.
/// </summary>
/// <param name="IntentId">ID of any intent of the investor.</param>
[Needs(Act.HandleIntents), Essential, OnRepeat(Repeat.OwnAnswer)]
internal sealed record EraseGuest(IntentId IntentId) : Command<IntentView>
{
    protected override async Task<IntentView> RunAsync(Call call)
    {
        call.Needs(Scope.OwnProjects);
        var (desk, guests) = (call.Get<IntentDesk>(), call.Get<GuestAccounts>());
        var (_, intent) = await desk.IntentAsync(call, IntentId);
        if (await guests.FindAsync(intent.Investor) is null)
            throw RefusedError.NotFound("No such investor.");
        await call.Books.WholeAsync();
        if (await desk.IsInvestedAsync(intent.Investor))
            throw InvestmentGuard.StillInvested;
        await guests.EraseAsync(intent.Investor);
        return await desk.ShownAsync(call, call.Tenant, intent);
    }

    protected override Task<IntentView> RepeatAsync(Call call) => call.Get<IntentDesk>().CurrentAsync(call, IntentId);
}
