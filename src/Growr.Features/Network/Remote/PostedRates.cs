using System.Collections.Concurrent;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Remote;

namespace Growr.Features.Network.Remote;

/// <summary>Compares the receipts of a running round with the quotes in the statements that this node has kept.
/// </summary>
internal sealed class PostedRates(RemotePapers papers)
{
    // By investment. The statements are read again only when other payments count.
    private readonly ConcurrentDictionary<string, (QuotedPayments Asked, QuotedPayments Found)> _read = [];

    public async Task<bool> AreWorseAsync(RemoteDeal deal, Statement kept)
    {
        var asked = QuotedPayments.Of(kept);
        if (asked.Unseen.IsEmpty || kept.Current().Status is not (IntentStatus.Signed or IntentStatus.Funded))
            return false;
        if (!_read.TryGetValue(deal.Id, out var known) || !known.Asked.Unseen.SetEquals(asked.Unseen))
            _read[deal.Id] = known = (asked, await ReadAsync(deal, kept, asked));
        return known.Found.AreShortIn(kept);
    }

    private async Task<QuotedPayments> ReadAsync(RemoteDeal deal, Statement kept, QuotedPayments payments)
    {
        var offeredAt = (await papers.ListAsync(deal, isContract: true)).GetValueOrDefault(deal.ContractHash ?? "");
        var since = (await papers.ListAsync(deal, isContract: false)).Where(one => one.Value >= offeredAt);
        foreach (var (digest, _) in since.OrderBy(one => one.Value))
        {
            if (payments.Unseen.IsEmpty)
                break;
            var statement = Statement.ReadStored((await papers.TextAsync(deal, digest))!);
            if (statement.Currency == kept.Currency)
                payments = payments.After(statement);
        }
        return payments;
    }
}
