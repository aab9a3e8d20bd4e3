using Growr.Actors.Tenancy;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails;

/// <summary>
/// Removes the credentials of a provider. Money that still comes to its paybill waits in `unmatchedRepayments`,
/// and payouts that are under way wait for an admin. A wallet only stops giving addresses and
/// invoices: those that it has given stay watched.
/// </summary>
/// <param name="Provider">Name of the provider, as `rails` lists it.</param>
// A disconnected wallet's addresses stay watched for ever, and its invoices until a day after they expire.
[Needs(Act.ManageOrganization), Essential, OnRepeat(Repeat.OwnAnswer)]
internal sealed record DisconnectRail(string Provider) : Command<RailView>
{
    protected override async Task<RailView> RunAsync(Call call)
    {
        if (call.Get<Wallets>().Asked(Provider) is { } watched)
        {
            await call.Get<WalletConnections>().DisconnectAsync(call, watched);
            return await call.ShownAsync(watched);
        }
        var kind = RailAccess.KindOf(Provider, call.Get<Wallets>());
        await call.Get<RailAccounts>().DisconnectAsync(call, kind.Name);
        await call.Get<RailRefusals>().ResumeAsync(call.OwnTenant, kind.Name);
        return await call.Get<ProviderConnections>().ShownAsync(call, kind);
    }

    protected override Task<RailView> RepeatAsync(Call call) => call.CurrentRailAsync(Provider);
}
