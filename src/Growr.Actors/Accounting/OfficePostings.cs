using Growr.Actors.Payments;
using Growr.Actors.Rails;

namespace Growr.Actors.Accounting;

/// <summary>The postings of money that belongs to no project yet.</summary>
public static class OfficePostings
{
    public static Posting OfWithdrawal(CashDeposit slip) =>
        CapitalPostings.Of(slip).Reversed(slip.On, "Cash drawn from the bank");

    /// <summary>Whether the provider holds the money, as far as is known, and no loan has it.</summary>
    public static bool IsWaiting(ArrivalView arrival) => arrival
        is { Status: ArrivalStatus.Unmatched or ArrivalStatus.Returning, Doubt: not ArrivalDoubt.NotConfirmed };

    /// <param name="arrival">Money that <see cref="IsWaiting"/>.</param>
    /// <param name="on">When it came, or its repayment was taken back.</param>
    public static Posting Of(ArrivalView arrival, DateOnly on) =>
        Posting.Of(
            on,
            "Mobile money without a loan",
            arrival.Key,
            new PostingLine(LedgerAccount.MobileMoney, arrival.Facts.Amount),
            new PostingLine(LedgerAccount.Unmatched, -arrival.Facts.Amount)
        ) with
        {
            Reference = arrival.Facts.Proof,
        };
}
