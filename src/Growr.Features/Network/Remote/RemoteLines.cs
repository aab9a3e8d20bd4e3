using System.Collections.Immutable;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Marketplace.Remote;
using Growr.Features.Network.Following;

namespace Growr.Features.Network.Remote;

/// <summary>Keeps the lines of an investment's ledger and the entries that they are compared with.</summary>
internal sealed class RemoteLines(GrowrNode node, RemoteIntents intents, RemotePapers papers, FollowedBooks books)
{
    /// <param name="deal">The investment.</param>
    /// <param name="kept">The statement that counts.</param>
    /// <param name="latest">The newest one.</param>
    public async Task<LedgerFacts> FactsAsync(RemoteDeal deal, Statement? kept, Statement? latest) => new(
        Currency.Parse(deal.Row.Currency), LinesOf(deal), latest?.Entries ?? [], Today)
    {
        Earlier = [.. VersionsOf(deal), .. kept?.Entries ?? []],
        // A restored node that has forgotten the contract has also made its row again, later.
        SignedOn = deal.State.Agreed is null ? null : DateOnly.FromDateTime(deal.Row.CreatedAt.UtcDateTime),
        Silence = node.Now - (deal.Row.HeardAt ?? node.Now),
        IsFunded = deal.State.Kept?.IsFunded == true,
        Promises = [.. (deal.State.Promised ?? []).Select(one => (one.Id, one.Promise!))],
        LimitsBounces = deal.State.Promised is [.., var newest]
            && await papers.ContractAsync(deal, newest.ContractHash) is { } contract
            && new ContractText(contract.Content).HasRevisedTerms,
        Terms = kept?.Terms,
        LowCover = new(deal.Row.CoverLowSince, deal.Row.CoverEarlierDays, deal.Row.CoverRecoveredOn),
        Health = kept?.Health,
        AtRiskPercent = kept?.Risk?.AtRiskPercent ?? kept?.Health?.AtRiskPercent,
        Loans = kept is not null && deal.State.Kept!.IsFunded ? await LoansAsync(deal, kept) : null,
        WaivedUntil = deal.State.WaivedUntil,
        Limits = latest is not null && deal.State.Kept?.IsFunded == true ? await LimitsAsync(deal, latest) : [],
    };

    public async Task<LedgerFacts> FactsAsync(RemoteDeal deal)
    {
        var kept = await papers.StatementAsync(deal, deal.State.Kept);
        return await FactsAsync(
            deal, kept, deal.State.IsBehind ? await papers.StatementAsync(deal, deal.State.Latest) : kept);
    }

    /// <summary>Whether one of them has a contract or capital that its holder has not abandoned.</summary>
    public async Task<bool> BindAsync(IEnumerable<RemoteDeal> deals)
    {
        foreach (var deal in deals)
            if (deal.State.Binds && !(await FactsAsync(deal)).IsAbandoned())
                return true;
        return false;
    }

    public SealedLine Seal(RemoteDeal deal, LedgerLine line) =>
        new(line.Id, line.Replaces, intents.Seal(deal.Id, line));

    /// <summary>
    /// Remembers the entries of the statements that a new one replaces, and takes back the lines that a restore has
    /// lost. The new one's own entries would seem to be missing until it counts.
    /// </summary>
    /// <returns>False if the lender has changed its entries too often.</returns>
    public async Task<bool> LearnAsync(RemoteDeal deal, Statement statement)
    {
        var known = VersionsOf(deal);
        var digest = statement.Facts().Digest;
        List<Statement?> replaced =
        [
            .. known is [] ? await EarlierAsync(deal).Where(one => one.Facts().Digest != digest).ToListAsync() : [],
            await papers.StatementAsync(deal, deal.State.Kept), await papers.StatementAsync(deal, deal.State.Latest),
        ];
        var news = EntryHistory.VersionsIn(replaced.SelectMany(one => one?.Entries ?? [])).Except(known).ToList();
        ImmutableArray<SealedLine> lost =
        [
            .. statement.Echoed().ExceptBy((deal.State.Lines ?? []).Select(line => line.Id), line => line.Id)
                .Select(line => Seal(deal, line)),
        ];
        if (LedgerLimits.ChangesOf(known.Concat(news), statement.Entries).IsExceeded)
            return false;
        if (news is not [] || !lost.IsEmpty)
            await intents.SendAsync(new RemoteIntentCommands.Learn(deal.Entity, new(Ids.NewRandom()), ActorId.System,
                news is [] ? null : intents.Seal(deal.Id, news), lost));
        return true;
    }

    /// <inheritdoc cref="RemoteIntentCommands.Hear.Refused"/>
    public async Task<Money?> RefusedPaymentsAsync(RemoteDeal deal, Statement statement)
    {
        if (await papers.StatementAsync(deal, deal.State.Kept) is not { } kept)
            return null;
        var lacking = EntryHistory.RefusedOf([.. VersionsOf(deal), .. kept.Entries], statement.Entries)
            .Where(one => one is { IsPayment: true, IsMissing: true }).Select(one => one.Entry.Key).ToHashSet();
        return kept.Sum(entry => entry.Receipt is null && lacking.Contains(entry.Key));
    }

    /// <inheritdoc cref="RemoteIntentCommands.Hear.Supersedes"/>
    public async Task<bool> SupersedesAsync(RemoteDeal deal, Statement statement)
    {
        if (deal is not { Lender.Hosts.ChangedAt: { } changedAt, State.Kept: { } kept }
            || await papers.KeptAtAsync(deal, kept) > changedAt || !deal.State.IsSignedIn(statement.Intents))
            return false;
        var ledger = Ledger.Of(await FactsAsync(deal, await papers.StatementAsync(deal, kept), statement));
        return !ledger.Items.Any(item => item.State is ItemState.Changed or ItemState.Disputed);
    }

    /// <summary>The lines that the lender takes and its newest statement does not repeat, oldest first.</summary>
    public async Task<List<LedgerLine>> UnsentAsync(RemoteDeal deal) =>
        deal.State.Lines is null || await papers.StatementAsync(deal, deal.State.Latest) is not { } latest ? [] :
        [
            .. LinesOf(deal).Where(line => line.Action() is { } action && latest.Takes(action))
                .ExceptBy(latest.Echoed().Select(line => line.Id), line => line.Id),
        ];

    private DateOnly Today => DateOnly.FromDateTime(node.Now.UtcDateTime);

    private async Task<List<(string Name, Fullness Fullness)>> LimitsAsync(RemoteDeal deal, Statement latest) =>
    [
        (LedgerLimits.Rounds, new(latest.Intents.Count, StatementCheck.IntentsMax)),
        (LedgerLimits.StatementSize, new(deal.Row.StatementChars, Statement.CharsMax)),
        (LedgerLimits.AllStatements,
            new(await intents.StatementCharsAsync(deal), StatementParts.CountMax * StatementParts.CharsMax)),
        .. await books.LimitsAsync(deal.OrganizationDid, deal.ProjectKey),
    ];

    // A payout lowers the stated cash before its row has come, and a repayment lowers the loans before its cash is
    // stated. A lender cannot keep either back for over a day.
    private async Task<CopiedLoans?> LoansAsync(RemoteDeal deal, Statement kept) =>
        await books.ShownAsync(deal.OrganizationDid, deal.ProjectKey) is { HeardAt: { } copied } book
        && (await books.SumsAsync(book, kept.Currency, Today)) is { Risk: { } loans } sums
        // A book without loans says nothing of a project whose rows will not tell their risk.
        && (sums.Owed is not null || kept.Terms is not null)
            ? loans with
            {
                IsAwaited = deal.Row.HeardAt is { } heard
                    && ((copied < kept.IssuedAt && copied < heard && node.Now < copied.AddDays(1))
                        || (heard < book.GrewAt && node.Now < heard.AddDays(1))),
            }
            : null;

    private List<LedgerLine> LinesOf(RemoteDeal deal) =>
        [.. (deal.State.Lines ?? []).Select(line => intents.Open<LedgerLine>(deal.Id, line.Box))];

    private List<StatedEntry> VersionsOf(RemoteDeal deal) =>
        [.. (deal.State.Entries ?? []).SelectMany(box => intents.Open<List<StatedEntry>>(deal.Id, box))];

    // Release 1.2.0 kept the statements, but no list of their entries.
    private IAsyncEnumerable<Statement> EarlierAsync(RemoteDeal deal) =>
        deal.State.Kept?.Acknowledged.IsPositive == true
            ? papers.StatementsAsync(deal, DateTimeOffset.MaxValue).Reverse()
            : AsyncEnumerable.Empty<Statement>();
}
