using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Features.Funding;
using Growr.Features.Network.Following;

namespace Growr.Features.Network.Remote;

/// <summary>Turns the statements that count into the rows of an investor's portfolio.</summary>
internal sealed class RemoteHoldings(
    RemoteIntents intents, RemotePapers papers, FollowedBooks books, Holders holders, RemoteLines lines)
    : IHoldingsElsewhere
{
    public async Task<Holdings> OfAsync(Caller investor)
    {
        var all = new Holdings();
        foreach (var deal in await intents.OfAsync(investor))
        {
            if (await papers.StatementAsync(deal, deal.State.Kept) is not { } statement)
                continue;
            var flows = FlowsOf(deal, statement, reversed: false).ToList();
            all.Reversed.AddRange(FlowsOf(deal, statement, reversed: true));
            all.Flows.AddRange(flows);
            all.Positions.AddRange(PositionsOf(deal, statement));
            if (flows.FindAll(flow => flow.Kind != FundingKind.Donation) is [_, ..] invested)
                all.Returns.Add(ReturnOf(deal, statement, invested));
        }
        return all;
    }

    public async Task<bool> BindAsync(ActorId investor) =>
        await lines.BindAsync(await intents.OfAsync(await holders.OfPersonAsync(investor)));

    public async Task<FundedLoanSums?> LoanSumsAsync(Caller investor, string organizationDid, ProjectKey project)
    {
        if ((await intents.InAsync(investor, organizationDid, project))
                .Find(one => one.State.Kept is { IsFunded: true }) is not { } deal
            || await books.ShownAsync(organizationDid, project) is not { } book)
            return null;
        var facts = await lines.FactsAsync(deal);
        var stated = (await papers.StatementAsync(deal, deal.State.Kept))!.Risk;
        return (await books.SumsAsync(book, facts.Currency, facts.Today)).Owed is { } sums
            ? sums with
            {
                AtRiskPercent = Ledger.Of(facts).AtRiskPercent,
                Provision = stated?.Provision,
                Secured = stated?.Secured?.IsPossible() == true ? stated.Secured : null,
            }
            : null;
    }

    public async Task<List<FundedLoan>> LoansAsync(Caller investor, string organizationDid, ProjectKey project) =>
        (await intents.InAsync(investor, organizationDid, project)).Exists(one => one.State.Kept is { IsFunded: true })
            ? await books.LoansAsync(organizationDid, project)
            : [];

    public async Task<ProjectHealth?> HealthAsync(Caller investor, string organizationDid, ProjectKey project)
    {
        foreach (var deal in await intents.InAsync(investor, organizationDid, project))
            if (await lines.FactsAsync(deal) is var facts
                && HealthOf(facts, Ledger.Of(facts), await papers.StatementAsync(deal, deal.State.Kept)) is { } health)
                return health;
        return null;
    }

    /// <returns>Null unless the lender states the project's cash.</returns>
    public static ProjectHealth? HealthOf(LedgerFacts facts, Ledger ledger, Statement? kept) =>
        (kept?.Health?.Cash ?? kept?.Risk?.Cash) is { } cash && ledger.Health is var own
            ? new(own?.Terms, own?.State ?? HealthState.Good, own?.Reasons ?? [], own?.Since,
                ledger.AtRiskPercent!.Value, own?.CoverPercent, Room: null, cash,
                kept!.Health?.SeniorPrincipal ?? Money.Zero(cash.Currency), ledger.Dues)
            {
                MissingCash = kept.Health?.MissingCash,
                Costs = kept.Health?.Costs,
                Overdraft = kept.Health?.Overdraft,
                WaivedUntil = facts.WaivedUntil >= facts.Today ? facts.WaivedUntil : null,
            }
            : null;

    private static IEnumerable<CapitalFlow> FlowsOf(RemoteDeal deal, Statement statement, bool reversed) =>
        from entry in statement.Entries
        where CapitalFlow.IsListed(entry.Status, entry.Receipt, reversed)
        select new CapitalFlow(
            entry.Key, entry.ValueDate, deal.Lender.Manifest.Name, deal.ProjectKey, entry.Kind,
            IsIncoming(entry) ? -entry.Amount : entry.Amount, IsSandbox: false)
        {
            OrganizationDid = deal.OrganizationDid,
            HeardAt = deal.Row.HeardAt,
        };

    private static IEnumerable<Position> PositionsOf(RemoteDeal deal, Statement statement)
    {
        var sources = statement.Entries.Where(entry => entry.WasRefused != true).GroupBy(entry =>
            entry.SourceId ?? statement.Intents.FirstOrDefault(intent => intent.Id == entry.IntentId)?.SourceId);
        foreach (var source in sources)
        {
            yield return new(
                new(deal.Lender.Manifest.Id), deal.Lender.Manifest.Name, deal.ProjectKey, source.Key, Sum(IsIncoming),
                Sum(entry => !IsIncoming(entry) && entry.Kind != FundingKind.Yield),
                Sum(entry => !IsIncoming(entry) && entry.Kind == FundingKind.Yield), IsSandbox: false)
            {
                OrganizationDid = deal.OrganizationDid,
                HeardAt = deal.Row.HeardAt,
            };

            Money Sum(Func<StatedEntry, bool> counts) => source
                .Where(entry => entry.Status == FundingRowStatus.Confirmed && counts(entry))
                .Aggregate(Money.Zero(statement.Currency), (sum, entry) => sum + entry.Amount);
        }
    }

    // A lender who states no returns owes at least the capital that has not come back.
    private static ProjectReturn ReturnOf(RemoteDeal deal, Statement statement, List<CapitalFlow> flows)
    {
        var (none, day) = (Money.Zero(statement.Currency), DateOnly.FromDateTime(statement.IssuedAt.UtcDateTime));
        var capital = Money.Max(none, -Sum(flow => flow.Kind == FundingKind.Principal));
        var stated = statement.Returns ?? new(day, capital, none, day, capital);
        var worth = stated.Owed - (stated.Impairment ?? none);
        return new()
        {
            ProjectKey = deal.ProjectKey,
            Project = statement.ProjectName,
            Organization = deal.Lender.Manifest.Name,
            Country = deal.Lender.Manifest.Country,
            PaidIn = -Sum(flow => flow.Amount.IsNegative),
            Received = Sum(flow => flow.Amount.IsPositive),
            Owed = stated.Owed,
            Lost = stated.Lost,
            Impairment = stated.Impairment,
            Covered = stated.Covered,
            ExpectedOn = stated.ExpectedOn,
            OwedThen = stated.OwedThen,
            CostDebt = stated.CostDebt(),
            PaidToOthers =
                [.. stated.PaidOutOfOrder().Select(one => new PaymentToOthers(one.On, one.Amount, one.Reason))],
            YearlyReturn = stated.HasYearlyReturn
                ? ListReturns.YearlyReturn([.. flows.Select(flow => (flow.On, flow.Amount)), (stated.On, worth)])
                : null,
            IsSandbox = false,
            OrganizationDid = deal.OrganizationDid,
            HeardAt = deal.Row.HeardAt,
        };

        Money Sum(Func<CapitalFlow, bool> counts) =>
            flows.Where(counts).Aggregate(none, (sum, flow) => sum + flow.Amount);
    }

    private static bool IsIncoming(StatedEntry entry) => entry.PaymentType == FundingDirection.Incoming;
}
