using Growr.Actors.Tenancy;
using Growr.Features.Rails.Providers;

namespace Growr.Features.Rails.Watching;

/// <summary>Drops a wallet or a provider that waits for `confirmRail`. Any admin can.</summary>
/// <param name="Provider">Name of the rail, such as BITCOIN.</param>
/// <param name="ProposalId">ID of the proposal, as `rails` shows it.</param>
[Needs(Act.ManageOrganization), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record RejectRail(string Provider, string ProposalId) : Command<RailView>
{
    protected override async Task<RailView> RunAsync(Call call)
    {
        if (MoneyProviders.Named(Provider) is { } provider)
            return await call.Get<ProviderConnections>().RejectAsync(call, provider, ProposalId);
        var kind = call.Get<Wallets>().Asked(Provider) ?? throw Wallets.NoWallet;
        await new WalletConnectionProposal(kind).RejectAsync(call, ProposalId);
        return await call.ShownAsync(kind);
    }
}
