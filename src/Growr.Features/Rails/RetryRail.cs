using Growr.Actors.Tenancy;

namespace Growr.Features.Rails;

/// <summary>
/// Says that the `refusals` of a provider are fixed. The node drops them, tries the same settings again, and goes on
/// with what has waited. For other settings use `connectRail`.
/// </summary>
/// <param name="Provider">Name of the provider, as `rails` lists it.</param>
[Needs(Act.ManageOrganization)]
internal sealed record RetryRail(string Provider) : Command<RailView>
{
    protected override async Task<RailView> RunAsync(Call call)
    {
        var rail = await call.RailAsync(RailAccess.KindOf(Provider).Name, _ => true);
        return RailView.Of(rail.Kind, rail, await call.TryAsync(rail));
    }
}
