using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Swarm;
using Growr.Features.Network.Remote;
using Growr.Features.Network.Witnessing;
using Growr.Hypercore.Crypto;

namespace Growr.Features.Network.Following;

/// <summary>Follows the loans of each project with our capital, and compares them with the public ones.</summary>
internal sealed class LoanFollowing(
    RemoteIntents intents, LenderCalls calls, LoanIntake intake, LoanComparison comparison, Conflicts conflicts)
    : IVisitStep
{
    /// <returns>True while we have capital there, so that the pause between visits does not grow.</returns>
    public async Task<bool> VisitAsync(NodeVisit visit)
    {
        var deals = await intents.FundedAsync(visit.Node.Did);
        foreach (var project in deals.GroupBy(deal => (deal.OrganizationDid, deal.ProjectKey)))
            foreach (var deal in project)
                if (await FollowAsync(visit, deal, TimeSpan.Zero) is { } book)
                {
                    await CompareAsync(visit, deal, book);
                    break;
                }
        return deals.Count > 0;
    }

    /// <summary>Asks for the book as one investor, takes what is new, and stays for more.</summary>
    /// <returns>Null if the lender refuses, or the book cannot be read to its end.</returns>
    public async Task<FollowedBookRow?> FollowAsync(NodeVisit visit, RemoteDeal deal, TimeSpan stay)
    {
        try
        {
            var named = await calls.CallAsync<NamedBook>(visit, deal.Investor, deal.OrganizationDid,
                InvestAction.FollowLoans, new() { ["projectKey"] = deal.ProjectKey.Value });
            var currency = Currency.Parse(deal.Row.Currency);
            return await intake.TakeAsync(
                visit.Line, new(deal.OrganizationDid, deal.ProjectKey, currency, named.Book), stay, visit.Stop);
        }
        // The intent may just have ended. Investors see when the loans were last heard of.
        catch (Exception fault) when (fault is RefusedError or PeerLostException)
        {
            return null;
        }
    }

    private async Task CompareAsync(NodeVisit visit, RemoteDeal deal, FollowedBookRow book)
    {
        if (deal.Lender.IsInConflict || deal.Lender.Manifest.Book("loans") is not { } listed) return;
        try
        {
            using var published = await visit.Line.OpenAsync(listed.Key, visit.Stop);
            if (published is not null)
                await comparison.RunAsync(book, published, () => FollowAsync(visit, deal, TimeSpan.Zero), visit.Stop);
        }
        catch (BookConflictException found)
        {
            await conflicts.FoundAsync(deal.OrganizationDid, found);
        }
    }

    private sealed record NamedBook(CoreKey Book);
}
