using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Rails;

namespace Growr.Actors.Accounting;

/// <summary>The postings of money that belongs to no project yet.</summary>
public static class OfficePostings
{
    public static Posting OfWithdrawal(CashDeposit slip) =>
        CapitalPostings.Of(slip).Reversed(slip.On, "Cash drawn from the bank");

    /// <summary>Whether the provider holds the money, as far as is known, and no loan has it.</summary>
    public static bool IsWaiting(ArrivalView arrival) =>
        arrival.Status is ArrivalStatus.Unmatched or ArrivalStatus.Returning
        && arrival.Doubt is not (ArrivalDoubt.NotConfirmed or ArrivalDoubt.EnteredAlike or ArrivalDoubt.OwnTransfer
            or ArrivalDoubt.UnsurePayment)
        && arrival is not { Facts.Rail: not null, Doubt: ArrivalDoubt.ReferenceUsed or ArrivalDoubt.CameAgain };

    /// <param name="arrival">Money that <see cref="IsWaiting"/>.</param>
    /// <param name="on">When it came, or its repayment was taken back.</param>
    public static Posting Of(ArrivalView arrival, DateOnly on) =>
        Posting.Of(
            on,
            arrival.Facts.Rail is null ? "Mobile money without a loan" : "Money in a wallet, not assigned",
            arrival.Key,
            new PostingLine(LedgerAccount.Of(arrival.Facts.Rail ?? PaymentRail.MobileMoney), arrival.Facts.Amount),
            new PostingLine(LedgerAccount.Unmatched, -arrival.Facts.Amount)
        ) with
        {
            Reference = arrival.Facts.Proof,
        };
}
