using System.Data.Common;
using Growr.Actors.Marketplace.Investing;
using Growr.Features.Core.Store;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Finds the investments that began after the backup of a restored node. Each watched organization is asked once for
/// each holder's statements. A lender who does not know the holder learns only a DID that nobody else knows.
/// </summary>
internal sealed class RestoreSearch(
    AccountsStore store, KnownOrganizations organizations, MetLenders lenders, LenderCalls calls,
    LenderVisit lenderVisit, Holders holders) : IVisitStep
{
    public static void Begin(DbConnection tables)
    {
        tables.Run("DELETE FROM remote_searches");
        tables.Run($"""INSERT INTO remote_searches ("OrganizationDid", "AfterUser") VALUES ('{Restored}', '')""");
    }

    public async Task<bool> VisitAsync(NodeVisit visit)
    {
        if (!visit.Node.IsWatched || await PlaceAsync(Restored) is null)
            return false;
        var investors = await holders.AllAsync();
        var left = CallsPerVisitMax;
        foreach (var lender in (await organizations.OfNodeAsync(visit.Node.Did)).Where(one => one.IsListed))
        {
            var after = await PlaceAsync(lender.Did);
            foreach (var user in investors.Where(id => string.CompareOrdinal(id, after) > 0)
                .Order(StringComparer.Ordinal).Append(Finished).TakeWhile(_ => after != Finished))
            {
                if (user != Finished && (left-- <= 0 || !await AskAsync(visit, lender, new(user))))
                    break;
                await MoveAsync(lender.Did, user);
            }
        }
        return left < 0;
    }

    /// <returns>False if the lender refuses. It is asked again on the next visit.</returns>
    private async Task<bool> AskAsync(NodeVisit visit, KnownOrganization lender, ActorId investor)
    {
        try
        {
            var sent = await calls.StatementsAsync(visit, investor, lender.Did, InvestAction.Statements, []);
            if (sent.Statements.Count > 0)
                await lenderVisit.VisitAsync(visit, await lenders.MeetAsync(investor, lender));
            return true;
        }
        catch (RefusedError)
        {
            return false;
        }
    }

    private Task<string?> PlaceAsync(string did) =>
        store.DoAsync(async db => (await db.Searches.FindAsync(did))?.AfterUser);

    private Task<string> MoveAsync(string did, string user) => store.DoAsync(async db =>
        (await db.Searches.FindAsync(did) ?? db.Searches.Add(new() { OrganizationDid = did, AfterUser = "" }).Entity)
            .AfterUser = user);

    // The key of the row that says that this node was restored.
    private const string Restored = "*";
    private const string Finished = "~";

    // A host may make 80 calls at once, and other parts of the visit need some.
    private const int CallsPerVisitMax = 40;
}
