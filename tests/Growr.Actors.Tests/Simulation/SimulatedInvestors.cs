using Growr.Actors.Common;
using Growr.Actors.Funding;
using static Growr.Actors.Tests.Funding.FundingExamples;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Simulation;

/// <summary>Who gives capital to the simulated project, and the refunds that they ask for.</summary>
internal static class SimulatedInvestors
{
    /// <summary>The organization itself has no intent.</summary>
    public static readonly (string Source, string? Intent)[] All =
        [("junior", null), ("friends", "j1"), ("friends", "j2"), ("senior", "s1"), ("senior", "s2")];

    /// <summary>A refund for each amount of the plan.</summary>
    public static List<FundingCommands.Refund> Due(FundingAccount funds, LoanSums loans, Func<CommandId> next) =>
    [
        .. from line in RepaymentPlan.Of(funds.View(), loans.On, loans).Lines
           from part in new[] { (Kind: FundingKind.Principal, Amount: line.PrincipalNow),
               (Kind: FundingKind.Yield, Amount: line.YieldNow) }
           where part.Amount.IsPositive
           let id = next()
           select new FundingCommands.Refund(Account, id, Admin, new FundingKey($"r-{id}"), line.SourceId, part.Amount,
               part.Kind,
               line.IntentId, null, loans.On) { Loans = loans },
    ];

    /// <summary>The same money, entered as having left in another order.</summary>
    public static FundingCommands.ProposeRefund Proposed(FundingCommands.Refund refund) =>
        new(Account, refund.CommandId, refund.By,
        new FundingRow
        {
            Key = refund.FundingKey,
            PaymentType = FundingDirection.Outgoing,
            Amount = refund.Amount,
            Kind = refund.Kind,
            FundingId = refund.FundingId,
            IntentId = refund.IntentId,
            Proof = refund.Proof,
            ValueDate = refund.ValueDate,
        }, "paid early");
}
