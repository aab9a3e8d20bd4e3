using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Rails;

namespace Growr.Actors.Accounting;

/// <summary>The postings of money that belongs to no project yet.</summary>
public static class OfficePostings
{
    /// <summary>An entry of the cash book and, on the same day, its reversal.</summary>
    public static IEnumerable<Posting> Of(CashEntry entry)
    {
        // Agents and the office share the account of cash, and a repayment is posted by its loan.
        if (entry.Facts.Kind is CashEntryKind.Handover or CashEntryKind.HeldRepayment)
            return [];
        var (text, against) = entry.Facts.Kind switch
        {
            CashEntryKind.Deposit => ("Cash brought to the bank", null),
            CashEntryKind.Withdrawal => ("Cash drawn from the bank", null),
            CashEntryKind.Transfer => ("Transfer between own accounts", null),
            CashEntryKind.TaxPayment => ("Withheld tax paid", LedgerAccount.TaxOwed),
            CashEntryKind.LoanTaxPayment => ("Tax on loans paid", LedgerAccount.LoanTax),
            CashEntryKind.PremiumPayment => ("Premiums paid", LedgerAccount.Premiums),
            CashEntryKind.Charge => ("Charge of a bank or provider", LedgerAccount.Charges),
            CashEntryKind.Income => ("Income from a bank or provider", LedgerAccount.BankIncome),
            CashEntryKind.Shortage => ("Money stolen or missing", LedgerAccount.CashDifferences),
            CashEntryKind.Surplus => ("Money found or made good", LedgerAccount.CashDifferences),
            CashEntryKind.Expense => ("Running costs", LedgerAccount.Expenses),
            CashEntryKind.Held => ("Money received for others", LedgerAccount.Held),
            CashEntryKind.HeldPayout => ("Held money paid out", LedgerAccount.Held),
            _ => ("Opening balance", LedgerAccount.Opening),
        };
        var lines = entry.Facts.Changes().OrderBy(one => one.Account != PaymentRail.Bank)
            .Select(one => new PostingLine(
                LedgerAccount.Of(one.Account, entry.Facts.BankAccountOf(one.Amount)), one.Amount)).ToList();
        if (against is not null)
            lines.Add(new(against, -lines[0].Amount));
        // It takes the place of a transfer's rest, so under one document a closed month needs no correction.
        var document =
            entry.Facts.IsOfTransfer ? ProofIds.KeyOf(entry.Facts.Account, entry.Facts.Reference) : entry.Key;
        var posting = Posting.Of(entry.Facts.On, text, document, lines) with
        {
            Reference = entry.Facts.Reference,
            Branch = entry.Facts.Branch,
        };
        return entry.Status switch
        {
            CashEntryStatus.Posted => [posting],
            CashEntryStatus.Reversed => [posting, posting.Reversed(posting.On, $"Taken back: {text}")],
            _ => [],
        };
    }

    /// <summary>The money of an incoming transfer that is not divided yet, and that which has bounced undivided.
    /// </summary>
    public static IEnumerable<Posting> Of(JointTransfer transfer)
    {
        if (transfer.Rest.IsPositive)
            yield return Came(transfer.Rest);
        if (transfer.Bounced is not { } bounced)
            yield break;
        var came = Came(bounced.Amount);
        yield return came;
        yield return came.Reversed(bounced.On, $"Taken back: {came.Text}");

        Posting Came(Money amount) => Posting.Of(
            transfer.On, "Rest of a transfer", ProofIds.KeyOf(transfer.Rail, transfer.Proof),
            new PostingLine(LedgerAccount.Of(transfer.Rail, transfer.BankAccount), amount),
            new PostingLine(LedgerAccount.Held, -amount)) with
        {
            Reference = transfer.Proof,
        };
    }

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
            new PostingLine(LedgerAccount.Of(arrival.Facts.Rail ?? PaymentRail.MobileMoney), RestOf(arrival)),
            new PostingLine(LedgerAccount.Unmatched, -RestOf(arrival))
        ) with
        {
            Reference = arrival.Facts.Proof,
        };

    private static Money RestOf(ArrivalView arrival) => arrival.Facts.Amount - arrival.Divided ?? arrival.Facts.Amount;
}
