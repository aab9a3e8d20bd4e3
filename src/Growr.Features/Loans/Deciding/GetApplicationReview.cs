using System.Collections.Immutable;
using Growr.Actors.Lending;
using Growr.Actors.Origination;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>What the decision on a loan depends on now; null unless it is a DRAFT. For admins and auditors.</summary>
/// <param name="Key">Key of the loan.</param>
[Named("applicationReview"), Needs(Act.DecideLoans), ForKeys(ApiRight.DecideLoans), Costly]
internal sealed record GetApplicationReview(LoanKey Key) : Query<ApplicationReview?>
{
    /// <summary>For the inbox, which must not wait for issuers.</summary>
    internal bool SkipsChecks { get; init; }

    protected override async Task<ApplicationReview?> RunAsync(Call call)
    {
        if (await call.FindLoanAsync(Key) is not { Status: LoanStatus.Draft } loan)
            return null;
        var borrower = await call.Get<LoanLookup>().BorrowerOfAsync(call.Tenant, loan);
        using var hearing = await Hearing.ReadAsync(call, loan, borrower);
        var counted = await hearing.CountAsync(hearing.Ballots);
        var checks = (SkipsChecks ? [] : await hearing.ChecksAsync(hearing.Offer)).ToLookup(DecisionChecks.IsDoubt);
        var debts = hearing.Debts().Append(loan.ContractAmount).GroupBy(debt => debt.Currency)
            .Select(same => same.Aggregate((sum, debt) => sum + debt));
        var votes = await Minute.VotesInAsync(call, [.. Minute.EventsOf(call, [Key])[Key]], counted);
        return new(hearing.OfferVersion, [.. debts], hearing.VotesFor(hearing.Offer), counted.Length, votes,
            [.. checks[false]], [.. checks[true]], await hearing.BarAsync(hearing.Offer))
        {
            Shortfall = await hearing.ShortfallAsync(),
            Lapse = SkipsChecks ? null : await call.Get<Guarantors>().LapseAsync(loan),
        };
    }
}

/// <summary>What the decision on an application depends on.</summary>
/// <param name="OfferVersion">How often its amount or duration was changed, to send with `approveLoan`.</param>
/// <param name="DebtAfter">The principal that the borrower would owe with this loan, in each currency.</param>
/// <param name="VotesNeeded">How many voters must agree; 0 if one admin decides.</param>
/// <param name="VotesCounted">How many do.</param>
/// <param name="Votes">All votes, oldest first.</param>
/// <param name="Obstacles">Checks that no longer pass, so that it cannot be approved.</param>
/// <param name="Doubts">What has become uncertain since the application. Whoever approves accepts it.</param>
/// <param name="Bar">Why you cannot approve it or vote on it; null if you can.</param>
internal sealed record ApplicationReview(
    int OfferVersion, ImmutableArray<Money> DebtAfter, int VotesNeeded, int VotesCounted,
    ImmutableArray<LoanVote> Votes, ImmutableArray<FailedCheck> Obstacles, ImmutableArray<FailedCheck> Doubts,
    Refusal? Bar)
{
    /// <summary>What its guarantees and collateral lack; null if nothing. Votes and offers are still taken.</summary>
    public Refusal? Shortfall { get; init; }

    /// <summary>Names a guarantor who must be removed before anybody votes for the loan; null if there is none.
    /// </summary>
    public Refusal? Lapse { get; init; }
}
