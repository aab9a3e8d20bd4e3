using System.Collections.Concurrent;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Ledgers;

namespace Growr.Features.Network.Remote;

/// <summary>Sends the lines of an investor's ledgers until the lender's statements repeat them.</summary>
internal sealed class LineDelivery(
    RemoteIntents intents, RemoteLines lines, LenderCalls calls, StatementIntake statements, TimeProvider clock)
{
    // A lender takes few steps in an hour, and a line that it does not keep must not use them up.
    private readonly ConcurrentDictionary<string, DateTimeOffset> _restsUntil = [];

    public async Task<Intake> SendAsync(NodeVisit visit, MetLenderRow met)
    {
        var intake = Intake.None;
        foreach (var deal in await intents.OfAsync(met))
        {
            if (_restsUntil.GetValueOrDefault(deal.Id) > clock.GetUtcNow()
                || await lines.UnsentAsync(deal) is not [_, ..] unsent)
                continue;
            var (answer, isRefused) = await SendAsync(visit, deal, unsent.Take(LinesPerVisitMax));
            if (answer is not null)
                intake |= await statements.TakeAsync(visit, met, answer, stepped: null);
            var after = (await intents.OfAsync(met)).Find(one => one.Id == deal.Id)!;
            if (isRefused || (answer is not null && (await lines.UnsentAsync(after)).Contains(unsent[0])))
                _restsUntil[deal.Id] = clock.GetUtcNow().AddHours(1);
        }
        return intake;
    }

    /// <returns>The lender's last answer, and whether it has refused a line for more than a moment.</returns>
    private async Task<(SentStatements? Answer, bool IsRefused)> SendAsync(
        NodeVisit visit, RemoteDeal deal, IEnumerable<LedgerLine> unsent)
    {
        var (answer, isRefused) = ((SentStatements?)null, false);
        foreach (var line in unsent)
            try
            {
                answer = await calls.StatementsAsync(visit, deal.Investor, deal.OrganizationDid,
                    line.Action()!.Value, line.ArgumentsIn(deal.ProjectKey), new(line.Id));
            }
            catch (RefusedError refused)
            {
                // The others keep their order, unless this one may never pass.
                if (refused.Refusal.Retryable) break;
                isRefused = true;
            }
        return (answer, isRefused);
    }

    private const int LinesPerVisitMax = 10;
}
