using Growr.Actors.Tenancy;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails;

/// <summary>
/// Says that the `refusals` of a provider are fixed. The node drops them, tries the same settings again, and goes on
/// with what has waited. For other settings use `connectRail`. A rail with wallets is watched again after a restore.
/// </summary>
/// <param name="Provider">Name of the provider, as `rails` lists it.</param>
/// <param name="Since">For a rail with wallets: read it again from this day, such as after a very deep reorganization.
/// Booked money that is not found again gets the doubt NOT_CONFIRMED.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.OwnAnswer)]
internal sealed record RetryRail(string Provider, DateOnly? Since = null) : Command<RailView>
{
    protected override async Task<RailView> RunAsync(Call call)
    {
        if (call.Get<Wallets>().Asked(Provider) is { } watched)
        {
            var today = await call.TodayAsync();
            if (Since > today || Since < today.AddYears(-1))
                throw RefusedError.Invalid("since", "Give a day within the last year.");
            // The day begins first in this zone.
            var since = Since is { } day ? new(day, default, TimeSpan.FromHours(14)) : (DateTimeOffset?)null;
            await call.Get<WalletStates>().RetryAsync(call.Tenant, watched, since?.ToUniversalTime());
            call.Get<PayoutJob>().Hurry(new(call.Tenant, watched));
            return await call.ShownAsync(watched);
        }
        var rail = await call.RailAsync(RailAccess.KindOf(Provider, call.Get<Wallets>()).Name, _ => true);
        return RailView.Of(rail.Kind, rail, await call.TryAsync(rail));
    }

    protected override Task<RailView> RepeatAsync(Call call) => call.CurrentRailAsync(Provider);
}
