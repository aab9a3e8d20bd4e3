using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Marketplace.Remote;
using Growr.Features.Ledgers;

namespace Growr.Features.Network.Remote;

/// <summary>What the use cases share that write into the ledger of an investment on another node.</summary>
internal static class LineSteps
{
    /// <summary>A line records what has happened, so neither a waiting step nor a warning stops it.</summary>
    public static async Task<RemoteIntentView> WriteLineAsync(
        this Call call, string id, Func<LedgerFacts, LedgerLine> typed)
    {
        var (deal, lines) = (await call.DealAsync(id), call.Get<RemoteLines>());
        var facts = await lines.FactsAsync(deal);
        if (!(await call.Get<RemoteViews>().OfAsync(deal)).HasContract())
            throw new RefusedError(Codes.IllegalState, "There is no signed contract for this project yet.");
        if (TypedLines.Checked(facts, typed(facts)) is { } line)
            await call.Get<RemoteIntents>().SendAsync(
                new RemoteIntentCommands.WriteLine(deal.Entity, call.Command, call.User, lines.Seal(deal, line)));
        call.Get<RemoteJob>().VisitNow(deal.OrganizationDid, deal.Investor);
        return await call.Get<RemoteViews>().OfAsync(await call.DealAsync(id));
    }
}
