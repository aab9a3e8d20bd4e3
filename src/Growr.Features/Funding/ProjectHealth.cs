using System.Collections.Immutable;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Marketplace.Investing;

namespace Growr.Features.Funding;

/// <summary>How a project stands for its senior capital. The figures are today's; the state is judged when a day
/// ends.</summary>
/// <param name="Terms">The senior terms; null if the project has none.</param>
/// <param name="State">Whether it keeps them.</param>
/// <param name="Reasons">What it broke when the last day ended.</param>
/// <param name="Since">The first day of this state; null without terms.</param>
/// <param name="AtRiskPercent">The share at risk.</param>
/// <param name="CoverPercent">Cash and running principal that is not at risk, in percent of senior principal; null
/// without senior principal.</param>
/// <param name="Room">What can stay lent beyond every unpaid due day. It is below zero if a day lacks money, and null
/// if nothing is unpaid.</param>
/// <param name="Cash">The project's cash in the lender's books, with what approved loans hold.</param>
/// <param name="SeniorPrincipal">Senior capital that is in place.</param>
/// <param name="Dues">What is due to all senior capital together.</param>
public sealed record ProjectHealth(
    SeniorTerms? Terms, HealthState State, ImmutableArray<BreachReason> Reasons, DateOnly? Since, int AtRiskPercent,
    int? CoverPercent, Money? Room, Money Cash, Money SeniorPrincipal, ImmutableArray<CapitalDue> Dues)
{
    /// <summary>The last day of your own waiver; null unless one is in force.</summary>
    public DateOnly? WaivedUntil { get; init; }

    /// <summary>The project's share of shortages, and costs that investors bear; null for none. It is already taken
    /// off the other figures.</summary>
    public Money? MissingCash { get; init; }

    /// <summary>Costs that the lender's own capital and income in the project have borne; null for none. They are
    /// already taken off the other figures.</summary>
    public Money? Costs { get; init; }

    /// <summary>What was paid out beyond the cash that is left, and is taken off the cover; null for none.</summary>
    public Money? Overdraft { get; init; }

    /// <summary>True if the investor who asks can waive the breach.</summary>
    internal bool HasVote { get; init; }

    /// <summary>As investors are told it. The project must have terms.</summary>
    internal StatedHealth Stated() => new(State, Reasons, Since!.Value, AtRiskPercent, Cash, SeniorPrincipal)
    {
        WaivedUntil = WaivedUntil,
        MissingCash = MissingCash,
        Costs = Costs,
        Overdraft = Overdraft,
    };

    internal static async Task<ProjectHealth> OfAsync(
        GrowrNode node, TenantId tenant, FundingView account, params IEnumerable<IntentId> own)
    {
        var loans = await ProjectCapital.OfAsync(node, tenant, account.ProjectKey);
        var today = await node.TodayAsync(tenant);
        var (senior, risk) = (account.Senior, PortfolioRisk.Of(account.Currency, loans.Exposures, today));
        var sums = loans.SumsIn(account.Currency, today);
        var cash = SeniorRules.CashOf(account, sums);
        var overdraft = SeniorRules.OverdraftOf(account, sums);
        var costs = account.Missing?.Costs is null
            ? Money.Zero(account.Currency)
            : CostDebt.BorneByLender(account, await node.Get<FundedLoans>().SumsAsync(tenant, account, today));
        var missing = account.MissingOrNone().Total() - costs;
        return new(senior?.Terms, senior?.State ?? HealthState.Good, senior?.Breach.Reasons ?? [], senior?.Since,
            risk.AtRiskPercent, Breaches.CoverPercent(cash - overdraft, risk.Sound(), account.SeniorInPlace),
            senior?.LeastRoom(), cash, account.SeniorInPlace, CapitalDues.Of(account, today))
        {
            WaivedUntil = own.Max(intent => senior?.WaivedUntil(intent.Value)),
            HasVote = senior is { State: not HealthState.Good } && own.Any(intent => senior.VoteOf(intent.Value) > 0),
            MissingCash = missing.IsPositive ? missing : null,
            Costs = costs.IsPositive ? costs : null,
            Overdraft = overdraft.IsPositive ? overdraft : null,
        };
    }
}
