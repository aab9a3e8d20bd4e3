using Growr.Features.Ledgers;

namespace Growr.Web.Portals.Investing;

/// <summary>Finds an investor's ledgers, and their pages.</summary>
internal static class InvestorLedgers
{
    public static Task<List<InvestorLedger>> LedgersAtAsync(this Visit visit, string organizationDid) =>
        visit.AllAsync(new ListLedgers { OrganizationDid = organizationDid });

    public static List<InvestorLedger> AtRemote(this List<InvestorLedger> ledgers, string organizationDid) =>
        ledgers.FindAll(ledger => ledger.OrganizationDid == organizationDid);

    /// <summary>No two organizations of a node have the same name.</summary>
    public static List<InvestorLedger> AtLocal(this List<InvestorLedger> ledgers, string? organization) =>
        ledgers.FindAll(ledger => ledger.RemoteId is null && ledger.Organization == organization);

    public static string Page(this InvestorLedger ledger) => ledger switch
    {
        { RemoteId: { } id } => $"invest/remote/{id}",
        { Move.To: var host } => host,
        _ => $"invest/projects/{ledger.ProjectKey}/intent",
    };
}
