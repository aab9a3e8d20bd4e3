using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Features.Core.Wording;

namespace Growr.Web.Portals.Parts;

/// <summary>The words for an investor's ledger, on the pages of both sides.</summary>
internal static class LedgerWords
{
    public static string StateOf(this Words words, LedgerItem item) => item.State switch
    {
        ItemState.OnItsWay => words["On its way"],
        ItemState.Booked => words["Booked"],
        ItemState.OwedBack => words["Owed back"],
        ItemState.Stated => words["Stated by the lender"],
        ItemState.Confirmed when item.PaymentType == FundingDirection.Incoming => words["Sent back"],
        ItemState.Confirmed => words["Confirmed"],
        ItemState.NotStated => words["Not entered by the lender"],
        ItemState.Disputed => words["Disputed"],
        ItemState.Changed when item.IsReverted => words.Name(FundingRowStatus.Reverted),
        ItemState.Changed => words["Changed by the lender"],
        _ => words["No money moved"],
    };

    public static string? ToneOf(LedgerItem item) => item.State switch
    {
        ItemState.Booked or ItemState.Confirmed => "good",
        ItemState.Disputed or ItemState.Changed => "bad",
        ItemState.Void => null,
        _ => "waits",
    };

    /// <summary>What is wrong and what to do; null for a code that is not about the ledger.</summary>
    public static string[]? WarningOf(this Words words, string code) => code switch
    {
        LedgerWarnings.TakenBack =>
        [
            words["The lender no longer counts one of your payments."],
            words["If that money has come back to you, confirm it. If not, ask the lender."],
        ],
        LedgerWarnings.EntryChanged =>
        [
            words["An entry that the lender stated earlier is missing, changed or taken back."],
            words["Compare it with your bank account. Then accept or dispute it."],
        ],
        LedgerWarnings.Disputed =>
        [
            words["You and the lender disagree about an entry."],
            words["This ends when the lender takes it back, or when you confirm it."],
        ],
        LedgerWarnings.NotBooked =>
        [
            words["The lender has not booked a payment that you sent a week ago or more."],
            words["Send it the proof of your transfer, and do not pay twice."],
        ],
        LedgerWarnings.Unconfirmed =>
        [
            words["The lender states a repayment that you have not confirmed."],
            words["Look at your bank account. Then confirm or dispute it."],
        ],
        LedgerWarnings.NotHeard =>
        [
            words["No statement has come from the lender for a week or more."],
            words["Its figures may be out of date. Contact the lender by other means."],
        ],
        _ => null,
    };
}
