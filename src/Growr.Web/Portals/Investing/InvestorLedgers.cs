using Growr.Actors.Marketplace.Ledgers;
using Growr.Features.Investing;
using Growr.Features.Ledgers;

namespace Growr.Web.Portals.Investing;

/// <summary>Finds an investor's ledgers, their pages, and what is still to be sent.</summary>
internal static class InvestorLedgers
{
    public static Task<List<InvestorLedger>> LedgersAtAsync(this Visit visit, string organizationDid) =>
        visit.AllAsync(new ListLedgers { OrganizationDid = organizationDid });

    public static List<InvestorLedger> AtRemote(this List<InvestorLedger> ledgers, string organizationDid) =>
        ledgers.FindAll(ledger => ledger.OrganizationDid == organizationDid);

    /// <summary>No two organizations of a node have the same name.</summary>
    public static List<InvestorLedger> AtLocal(this List<InvestorLedger> ledgers, string? organization) =>
        ledgers.FindAll(ledger => ledger.RemoteId is null && ledger.Organization == organization);

    /// <summary>What the investor is asked to send now; null for nothing.</summary>
    public static Money? LeftToSend(this IntentView intent, IEnumerable<InvestorLedger> ledgers)
    {
        if (intent is not { PayTo: not null, Escrow: null, Amount: { } amount }
            || intent.RepaidPrincipal is { IsPositive: true })
            return null;
        var sent = ledgers.Where(one => one.RemoteId is null && one.ProjectKey == intent.ProjectKey)
            .SelectMany(one => one.Ledger.Items).Where(item => item.State is ItemState.OnItsWay or ItemState.OwedBack)
            .Select(item => (Money?)item.Amount).Append(intent.Funded).Total(part => part);
        return (amount - sent ?? amount) is { IsPositive: true } left ? left : null;
    }

    public static string Page(this InvestorLedger ledger) => ledger switch
    {
        { RemoteId: { } id } => $"invest/remote/{id}",
        { Move.To: var host } => host,
        _ => $"invest/projects/{ledger.ProjectKey}/intent",
    };
}
