using System.Diagnostics;
using Growr.Features.Core.Wording;
using Growr.Features.Timelines;
using static Growr.Features.Timelines.TimelineKind;

namespace Growr.Web.Portals.Office;

/// <summary>The entries of a timeline in words.</summary>
internal static class TimelineWords
{
    public static string Of(Words T, TimelineEntry entry) => entry.Kind switch
    {
        Joined => T["Added as a member"],
        Note => entry.IsForAdmins ? T["Note for admins"] : T["Note"],
        CallWanted => T["Asked for a call: {0}", T.Name($"{entry.Topic}")],
        Imported => T["Loan imported, with {0} owed", entry.Amount],
        ImportUndone => T["Import reversed"],
        Applied => T["Applied for {0}", entry.Amount],
        Approved => T["Approved"],
        OfferMade => T["Offer changed: {0}", entry.Amount],
        VotedFor => T["Vote for {0}", entry.Amount],
        VotedAgainst => T["Vote against {0}", entry.Amount],
        TimelineKind.Declined => T["Application declined"],
        Cancelled => T["Cancelled"],
        Expired => T["Ended, because it had waited too long"],
        Signed => T["Agreement signed"],
        Renewed => T["The agreement got a new schedule to sign"],
        PaidOut when entry.Settled is { } kept =>
            T["Of {0}, {1} settle an earlier loan, and {2} are paid out.", entry.Amount, kept, entry.Amount - kept],
        PaidOut => T["{0} paid out", entry.Amount],
        Delivered => T["Delivery confirmed"],
        Repayment when entry.IsKeptBack => T["{0} kept back from a new loan", entry.Amount],
        Repayment => T["{0} received", entry.Amount],
        Recovery => T["{0} recovered after the write-off", entry.Amount],
        Refund => T["Overpayment of {0} given back", entry.Amount],
        CashBack => T["Cash-back of {0} paid", entry.Amount],
        DepositReturn => T["Deposit of {0} given back", entry.Amount],
        Reversal => T["Payment of {0} reversed", entry.Amount],
        Repaid => T["Repaid"],
        LateCharges when entry.FromOn is { } since => T["{0} charged for lateness since {1}", entry.Amount, since],
        LateCharges => T["{0} charged for lateness", entry.Amount],
        ChargesRemoved => T["Charges of {0} removed after a correction", entry.Amount],
        Waived => T["{0} waived", entry.Amount],
        OwedAgain => T["Waiver of {0} undone", entry.Amount],
        FeeCharged => T["{0} charged for a bounced payment", entry.Amount],
        FeeRemoved => T["Fee of {0} removed, because the payment counts again", entry.Amount],
        GuarantorSigned => T["A guarantor signed for {0}", entry.Amount],
        GuarantorPledged => T["A guarantee of {0} was taken from a pledge", entry.Amount],
        GuaranteeWithdrawn => T["A guarantee was withdrawn"],
        GuarantorAsked => T["A guarantor was asked for {0}", entry.Amount],
        GuarantorPaid => T["{0} received from a guarantor", entry.Amount],
        GuarantorRefunded => T["{0} paid back to a guarantor", entry.Amount],
        GuarantorFreed => T["A guarantor was released"],
        RefundWrittenOff => T["{0} that a guarantor owed back written off", entry.Amount],
        CollateralTaken => T["Collateral worth {0} pledged", entry.Amount],
        CollateralFreed => T["Collateral released"],
        CollateralSold => T["Collateral sold"],
        CollateralReturned => T["Collateral handed back"],
        Lowered => T["The debt was lowered by {0}, because it was more than the agreement allows.", entry.Amount],
        Defaulted => T["In default"],
        Cured => T["No longer in default"],
        LaterMeeting => T["Late charges wait for the group's meeting on {0}", entry.UntilOn],
        DueMoved => T["Due date moved to {0}", entry.UntilOn],
        Paused => T["Lateness paused from {0} to {1}", entry.FromOn, entry.UntilOn],
        Proposed => entry.Amount is null ? T["Change proposed"] : T["Waiver of {0} proposed", entry.Amount],
        NotConfirmed => T["Change rejected"],
        Offered => T["Rescheduling offered"],
        OfferEnded => T["The offer to reschedule ended"],
        Rescheduled => T["Rescheduled until {0}", entry.UntilOn],
        WrittenOff => T["{0} written off", entry.Amount],
        ScheduleRestored => T["Rescheduling undone"],
        Unpaused => T["Pause from {0} to {1} undone", entry.FromOn, entry.UntilOn],
        Reinstated => T["Write-off undone"],
        _ => throw new UnreachableException($"{entry.Kind}"),
    };

    /// <summary>When, how, and by whom.</summary>
    public static string Details(Words T, TimelineEntry entry)
    {
        string?[] parts =
        [
            T.Of(entry.On), entry is { Rail: { } rail, IsKeptBack: false } ? T.Name(rail) : null,
            entry.Guarantor is { } guarantor ? $"{T["Guarantor"]} {guarantor}" : null, entry.By,
            entry.ConfirmedBy is { } second ? T["confirmed by {0}", second] : null,
        ];
        return string.Join(" · ", parts.OfType<string>());
    }

    public static string? ToneOf(TimelineKind kind) => kind switch
    {
        Repayment or Recovery or Repaid or PaidOut or Cured => "good",
        LateCharges or Defaulted or WrittenOff or Reversal => "late",
        _ => null,
    };
}
