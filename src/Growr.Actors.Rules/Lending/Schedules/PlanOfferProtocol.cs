using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// A new plan that can cost more than the present one, as it would be if the borrower signed it today.
/// </summary>
/// <param name="On">The day on which it would begin.</param>
/// <param name="UntilOn">The last day on which it can be signed.</param>
/// <param name="Terms">Terms of the new plan.</param>
/// <param name="OutstandingAmount">Everything that would be left to pay.</param>
/// <param name="Payoff">What would settle the loan today.</param>
/// <param name="PayoffBefore">What settles the loan today under the present plan.</param>
/// <param name="EndsCashBack">True if the borrower would give up a cash-back that can still be earned.</param>
/// <param name="Schedule">The instalments of the new plan.</param>
public sealed record PlanOffer(DateOnly On, DateOnly UntilOn, LoanTerms Terms, Money OutstandingAmount, Money Payoff,
    Money PayoffBefore, bool EndsCashBack, ImmutableArray<ScheduleLine> Schedule)
{
    /// <summary>Number of the proposal, to send with `rejectLoanChange` or `declineNewPlan`.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Proposal { get; init; }

    /// <summary>True until the guarantors have signed it. The borrower signs last.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AwaitsGuarantors { get; init; }
}

public static partial class LoanEvents
{
    /// <summary>
    /// The proposed plan was confirmed, and waits for the borrower's signature because it may cost more.
    /// </summary>
    public sealed record PlanOffered(EventMeta Meta, LoanKey LoanKey, DateOnly UntilOn) : ILoanEvent;

    /// <summary>The offer was declined or withdrawn, or its time is over.</summary>
    public sealed record PlanOfferEnded(EventMeta Meta, LoanKey LoanKey) : ILoanEvent;

    public sealed record PlanSigned(EventMeta Meta, LoanKey LoanKey, string ContractHash, SignatureMethod Method)
        : ILoanEvent;
}
