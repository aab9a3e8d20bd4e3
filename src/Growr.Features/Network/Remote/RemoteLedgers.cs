using Growr.Actors.Marketplace.Ledgers;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Growr.Features.Ledgers;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Remote;

/// <summary>Gives the portfolio the ledgers of investments on other nodes, and tells holders of new warnings.</summary>
internal sealed class RemoteLedgers(
    GrowrNode node, OwnNetwork network, RemoteIntents intents, RemotePapers papers, RemoteLines lines,
    RemoteViews views, MetLenders lenders, Holders holders, WarningPost post, AccountsStore store, SentDetails sent)
    : ILedgersElsewhere
{
    private readonly DateTimeOffset _startedAt = node.Now;

    public async Task<List<InvestorLedger>> OfAsync(Caller investor, string? organizationDid = null)
    {
        var all = new List<InvestorLedger>();
        foreach (var deal in await intents.OfAsync(investor))
            if ((organizationDid is null || deal.OrganizationDid == organizationDid)
                && Ledger.Of(await lines.FactsAsync(deal)) is { Items.IsEmpty: false } ledger)
                all.Add(new(deal.ProjectKey,
                    (await papers.StatementAsync(deal, deal.State.Kept))?.ProjectName ?? deal.Row.Project,
                    deal.Lender.Manifest.Name, ledger)
                {
                    RemoteId = deal.Id,
                    InvestmentId = deal.Id,
                    OrganizationDid = deal.OrganizationDid,
                });
        return all;
    }

    public async Task<Earned?> EarnedAsync(Call call, string remoteId, DateOnly day)
    {
        var end = new DateTimeOffset(day, TimeOnly.MaxValue, TimeSpan.Zero);
        return await papers.StatementsAsync(await intents.OwnAsync(call, remoteId), end)
            .FirstOrDefaultAsync(one => one.Returns is not null) is { Returns: { } returns } last
            ? Earned.Of(last.Entries, returns.Owed, returns.Lost)
            : null;
    }

    public async Task WarnAsync(CancellationToken stop)
    {
        foreach (var met in network.VisitsHere ? await lenders.AllAsync() : [])
            if (await holders.FindAsync(new(met.HolderId)) is { IsActive: true })
                foreach (var deal in await intents.OfAsync(met))
                {
                    stop.ThrowIfCancellationRequested();
                    await WarnAsync(deal);
                }
    }

    private async Task WarnAsync(RemoteDeal deal)
    {
        var view = await views.OfAsync(deal);
        if ((view.Ledger.Health is { } health ? health.IsCoverLow : false) is { } isLow)
            await NoteCoverAsync(deal.Row, isLow);
        // After this node was off, the silence may be its own, and a refund may not have been heard of yet.
        if (view.Warnings.Any(code => code is LedgerWarnings.NotHeard or LedgerWarnings.Overdue)
            && !(deal.Row.HeardAt >= _startedAt) && node.Now < _startedAt + FirstVisitsWithin)
            return;
        // An unchecked rate concerns only the person who has the quote on the screen.
        var others = view.Warnings.Except(
                view.Ledger.Warnings.Select(one => one.Code).Append(RemoteViews.UncheckedRate))
            .Select(code => new LedgerWarning(code, sent.SubjectOf(code, view.Latest)));
        await post.TellAsync(
            deal.Id, [.. view.Ledger.Warnings, .. others],
            // These have letters of their own.
            (news, command) => news.Exists(one => one.Code is not ("CONFLICT" or "OTHER_HOST"))
                ? holders.TellAsync(Notice.InvestmentWarning, deal.Investor, command)
                : Task.CompletedTask);
    }

    private async Task NoteCoverAsync(RemoteIntentRow row, bool isLow)
    {
        var before = new LowCover(row.CoverLowSince, row.CoverEarlierDays, row.CoverRecoveredOn);
        var after = before.After(isLow, DateOnly.FromDateTime(node.Now.UtcDateTime));
        if (after != before)
            await store.ChangeAsync(db => db.RemoteIntents.Where(one => one.Id == row.Id).ExecuteUpdateAsync(set => set
                .SetProperty(one => one.CoverLowSince, after.Since)
                .SetProperty(one => one.CoverEarlierDays, after.EarlierDays)
                .SetProperty(one => one.CoverRecoveredOn, after.RecoveredOn)));
    }

    private static readonly TimeSpan FirstVisitsWithin = TimeSpan.FromMinutes(10);
}
