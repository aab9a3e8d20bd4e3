using Growr.Actors.Marketplace.Watching;
using Growr.Features.Impact;
using Growr.Features.Ledgers;
using Growr.Features.Network.Watching;
using Microsoft.AspNetCore.Components;

namespace Growr.Web.Portals.Investing;

/// <summary>A page about one lender of the network.</summary>
public abstract class PageOfLender : InvestorPage
{
    [Parameter] public string Did { get; set; } = "";

    internal NetworkOrganization Lender { get; private set; } = null!;

    internal Reputation Record { get; private set; } = null!;

    /// <summary>Empty after a conflict.</summary>
    internal List<PublishedProject> Figures { get; private set; } = [];

    /// <summary>The visitor's own investments at this lender.</summary>
    internal List<InvestorLedger> Ledgers { get; private set; } = [];

    internal bool IsInConflict => Record.Warnings.Contains(LenderWarning.Conflict);

    internal override async Task LoadAsync()
    {
        var none = RefusedError.NotFound(T["This node does not watch this lender, or cannot read its books."]);
        Lender = (await Visit.AskAsync(new ListNetworkOrganizations(Did))).Items().FirstOrDefault() ?? throw none;
        Record = await Visit.AskAsync(new GetReputation(Did)) ?? throw none;
        Figures = (await Visit.AskAsync(new ListPublicFigures(Network: true, OrganizationDid: Did) { IsWhole = true }))
            .Items();
        Ledgers = Lender.IsOwn
            ? (await Visit.AllAsync(new ListLedgers())).AtLocal(Lender.Name)
            : await Visit.LedgersAtAsync(Did);
    }
}
