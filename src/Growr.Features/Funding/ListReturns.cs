using System.Collections.Immutable;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>What each project that you have invested in has paid, owes you, and returns in a year.</summary>
/// <param name="Network">True to include your investments on other nodes, as they were last heard.</param>
[Named("returns"), Needs(Act.HandleFunding), ForKeys(ApiRight.ReadInvestments), Costly]
internal sealed record ListReturns(bool Network = false) : ListQuery<Page<ProjectReturn>>
{
    /// <summary>For the page of one investment at a lender of this node.</summary>
    internal ProjectKey? Only { get; init; }

    protected override async Task<Page<ProjectReturn>> RunAsync(Call call)
    {
        var rows = new List<(string Key, Func<Task<ProjectReturn>> Read)>();
        foreach (var flows in (await CapitalFlow.OfAsync(call, network: false))
            .Where(flow => flow.Kind != FundingKind.Donation && (Only is null || flow.ProjectKey == Only))
            .GroupBy(flow => flow.ProjectKey))
            rows.Add((flows.Key.Value, () => OfAsync(call, [.. flows])));
        foreach (var stated in (await Holdings.OfAsync(call, Network)).Returns)
            rows.Add((Holdings.KeyAt(stated.OrganizationDid!, stated.ProjectKey.Value), () => Task.FromResult(stated)));
        return await this.PageOfAsync(rows, "return/", row => row.Key, row => row.Read());
    }

    private static async Task<ProjectReturn> OfAsync(Call call, List<CapitalFlow> flows)
    {
        var (first, none) = (flows[0], Money.Zero(flows[0].Amount.Currency));
        var (tenant, account) = (await call.FindAnyAccountAsync(first.ProjectKey))!.Value;
        var today = await call.Node.TodayAsync(tenant);
        var (project, lender) =
            ((await call.Node.Projects.Find(tenant, first.ProjectKey))!, call.Node.FindOrganization(tenant)!);
        var ahead = today.AddDays(Math.Clamp(project.Offer.EndDate.DayNumber - today.DayNumber, 0, 365));
        // What was paid back without naming an intent is shared by all investors, whoever really got it.
        var isKnown = !account.Rows.Any(one => one is
        {
            Status: FundingRowStatus.Confirmed,
            Row: { PaymentType: FundingDirection.Outgoing, IntentId: null, Reverts: null, OfImportedLoans: false },
        } && account.Rows.Any(own => own.Row.FundingId == one.Row.FundingId && own.Row.InvestorRef == call.User.Value));
        var plan = await call.Get<FundedLoans>().PlanAsync(tenant, account);
        var share = new InvestorShare(account, plan, call.User);
        var later = RepaymentPlan.Of(account, RepaymentPlan.LastDay(account, ahead)).Lines
            .ToDictionary(line => (line.SourceId, line.IntentId), line => line.Yield);
        var owed = Own(line => line.Expected);
        var debt = Own(line => line.CostDebt ?? none);
        var risk = await call.Get<FundedLoans>().RiskAsync(tenant, account);
        var worth = Money.Min(owed,
            Total(risk.ImpairedPlan(account).Lines.Select(line => OwnOf(line.SourceId, line.IntentId, line.Expected))));
        return new ProjectReturn
        {
            ProjectKey = first.ProjectKey,
            Project = Actors.Books.PrivacyFilter.Clean(project.Offer.Name),
            Organization = lender.Name,
            Country = lender.Country,
            PaidIn = -Sum(flows.Where(flow => flow.Amount.IsNegative)),
            Received = Sum(flows.Where(flow => flow.Amount.IsPositive)),
            Owed = owed,
            Lost = Own(line => line.Lost),
            Impairment = owed - worth,
            Covered = Own(line => line.PrincipalNow + line.YieldNow),
            CostDebt = debt.IsPositive ? debt : null,
            LastCostOn = account.Missing?.Changes.LastOrDefault(change => change.Amount.IsPositive)?.On,
            ExpectedOn = ahead,
            OwedThen = owed + Own(line =>
                account.IsClosed || line.Lost.IsPositive ? none : later[(line.SourceId, line.IntentId)] - line.Yield),
            PaidToOthers =
            [
                .. from refund in account.OutOfOrder ?? []
                   let amount = Total(refund.Losses.Select(loss => OwnOf(loss.SourceId, loss.IntentId, loss.Amount)))
                   where amount.IsPositive
                   select new PaymentToOthers(refund.Row.ValueDate, amount, refund.Reason),
            ],
            YearlyReturn = isKnown
                ? YearlyReturn([.. flows.Select(flow => (flow.On, flow.Amount)), (today, worth)])
                : null,
            IsSandbox = lender.IsSandbox,
        };

        Money Sum(IEnumerable<CapitalFlow> some) => Total(some.Select(flow => flow.Amount));

        Money Total(IEnumerable<Money> amounts) => amounts.Aggregate(none, (sum, one) => sum + one);

        Money OwnOf(string source, string? intent, Money whole) => share.Of(source, intent, whole);

        Money Own(Func<RepaymentLine, Money> part) => share.Of(part);
    }

    /// <summary>As XIRR of a spreadsheet has it. A few days would give rates that mean nothing.</summary>
    internal static RateE4? YearlyReturn(IReadOnlyList<(DateOnly On, Money Amount)> flows)
    {
        var (first, moved) = (flows.Min(flow => flow.On.DayNumber), flows.Where(flow => !flow.Amount.IsZero).ToList());
        if (flows.Max(flow => flow.On.DayNumber) - first < DaysMin)
            return null;
        if (!moved.Exists(flow => flow.Amount.IsPositive))
            return RateE4.FromPercent(-100);
        // Money that came back on the day it was paid in has no rate.
        if (moved.TrueForAll(flow => flow.On == moved[0].On))
            return null;
        return EffectiveRate.Solve(
            [.. moved.Select(flow => new CashFlow((flow.On.DayNumber - first) / 365.0, flow.Amount.MinorUnits))])
                is { } rate
            ? new RateE4((long)Math.Round(rate * 1e6))
            : null;
    }

    private const int DaysMin = 30;
}

/// <summary>A payment in another order than your contract says, by which you get less or wait longer.</summary>
/// <param name="On">The day on which the money left.</param>
/// <param name="Amount">How much of it was your share of the cash.</param>
/// <param name="Reason">The reason that the organization gave.</param>
internal sealed record PaymentToOthers(DateOnly On, Money Amount, string Reason);

/// <summary>Your investment in one project, without donations.</summary>
internal sealed record ProjectReturn
{
    /// <summary>Key of the project.</summary>
    public required ProjectKey ProjectKey { get; init; }

    /// <summary>Name of the project.</summary>
    public required string Project { get; init; }

    /// <summary>Name of the organization.</summary>
    public required string Organization { get; init; }

    /// <summary>DID of the lender; null for a lender of this node.</summary>
    public string? OrganizationDid { get; init; }

    /// <summary>When the lender last sent a statement; null for a lender of this node.</summary>
    public DateTimeOffset? HeardAt { get; init; }

    /// <summary>Country in which it lends: two letters of ISO 3166-1, such as KE.</summary>
    public required string Country { get; init; }

    /// <summary>What you have paid in.</summary>
    public required Money PaidIn { get; init; }

    /// <summary>Capital and yield that you have received.</summary>
    public required Money Received { get; init; }

    /// <summary>
    /// Capital and yield that the project owes you today, without what is lost: `expected` in `planRepayment`. Capital
    /// that came without an intent has its share of all such capital of its source.
    /// </summary>
    public required Money Owed { get; init; }

    /// <summary>Capital and promised yield that you will not get, because of losses that have happened.</summary>
    public required Money Lost { get; init; }

    /// <summary>
    /// The part of `owed` that you lose if the loans at risk lose what the lender has set aside for them. Null if a
    /// lender on another node does not state it.
    /// </summary>
    public Money? Impairment { get; init; }

    /// <summary>
    /// The part of `owed` that the project's cash covers today. Null if a lender on another node does not state it.
    /// </summary>
    public Money? Covered { get; init; }

    /// <summary>
    /// The part of `owed` that has covered the lender's costs or missing cash. The lender owes it from its own money,
    /// and takes nothing out until it is repaid. Null for none, and if a lender on another node does not state it.
    /// </summary>
    public Money? CostDebt { get; init; }

    /// <summary>The last day on which the project has lost cash; null if it has not, or is on another node.</summary>
    internal DateOnly? LastCostOn { get; init; }

    /// <summary>Your share of the cash that the organization paid to others first, oldest first.</summary>
    public required ImmutableArray<PaymentToOthers> PaidToOthers { get; init; }

    /// <summary>A year from today, or the end of the project if that is sooner; never before today.</summary>
    public required DateOnly ExpectedOn { get; init; }

    /// <summary>What it will owe you on that day if it pays nothing before.</summary>
    public required Money OwedThen { get; init; }

    /// <summary>
    /// The yearly rate (XIRR) of what you paid and received, as if `owed` were paid today, less its
    /// `impairment`. Null in the first 30 days, and once money of your source was paid back without
    /// naming an intent.
    /// </summary>
    public RateE4? YearlyReturn { get; init; }

    /// <summary>Whether the organization is a sandbox, which moves no real money.</summary>
    public required bool IsSandbox { get; init; }
}
