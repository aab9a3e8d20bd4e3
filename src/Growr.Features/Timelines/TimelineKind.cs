using System.Text.Json.Serialization;

namespace Growr.Features.Timelines;

/// <summary>What an entry of a timeline is about.</summary>
[JsonConverter(typeof(CodeEnumConverter<TimelineKind>))]
internal enum TimelineKind
{
    /// <summary>The borrower was invited or imported.</summary>
    Joined,

    /// <summary>An admin or agent wrote a note.</summary>
    Note,

    /// <summary>The borrower asked for a call.</summary>
    CallWanted,

    /// <summary>The loan was imported; the amount is what was owed.</summary>
    Imported,

    /// <summary>The import was taken back.</summary>
    ImportUndone,

    /// <summary>The loan was applied for.</summary>
    Applied,

    /// <summary>The loan was approved.</summary>
    Approved,

    /// <summary>An admin declined the loan.</summary>
    Declined,

    /// <summary>The loan was cancelled before its payout.</summary>
    Cancelled,

    /// <summary>The loan was not approved or paid out in time.</summary>
    Expired,

    /// <summary>The borrower signed the agreement or a new plan.</summary>
    Signed,

    /// <summary>The agreement got a new table, and must be signed again.</summary>
    Renewed,

    /// <summary>The loan was paid out.</summary>
    PaidOut,

    /// <summary>The borrower confirmed a delivery.</summary>
    Delivered,

    /// <summary>The borrower paid.</summary>
    Repayment,

    /// <summary>The borrower paid after the write-off.</summary>
    Recovery,

    /// <summary>What was paid above everything owed went back.</summary>
    Refund,

    /// <summary>The cash-back was paid.</summary>
    CashBack,

    /// <summary>The deposit went back.</summary>
    DepositReturn,

    /// <summary>A payment was taken back.</summary>
    Reversal,

    /// <summary>Nothing was owed any longer.</summary>
    Repaid,

    /// <summary>Late fees or penalty interest were charged.</summary>
    LateCharges,

    /// <summary>Penalties, interest or a small rest were waived.</summary>
    Waived,

    /// <summary>The debt was lowered to what the agreement allows.</summary>
    Lowered,

    /// <summary>The loan went into default.</summary>
    Defaulted,

    /// <summary>The default ended.</summary>
    Cured,

    /// <summary>A due date became a day off, and was moved.</summary>
    DueMoved,

    /// <summary>Some days do not count as late.</summary>
    Paused,

    /// <summary>An admin proposed a change.</summary>
    Proposed,

    /// <summary>The proposed change was rejected.</summary>
    NotConfirmed,

    /// <summary>A new plan was offered to the borrower.</summary>
    Offered,

    /// <summary>The offer was declined or withdrawn, or it expired.</summary>
    OfferEnded,

    /// <summary>A new plan began.</summary>
    Rescheduled,

    /// <summary>The loan was written off; the amount is its principal.</summary>
    WrittenOff,

    /// <summary>The write-off was undone.</summary>
    Reinstated,

    /// <summary>A waiver was undone, so its amount is owed again.</summary>
    OwedAgain,

    /// <summary>A new plan was undone, so the one before it applies again.</summary>
    ScheduleRestored,

    /// <summary>A pause was undone.</summary>
    Unpaused,

    /// <summary>The borrower's group meets after a due date, and a payment by then is on time.</summary>
    LaterMeeting,

    /// <summary>The fee for a bounced payment was charged.</summary>
    FeeCharged,

    /// <summary>The amount or duration of an application was changed.</summary>
    OfferMade,

    /// <summary>A voter agreed to the amount.</summary>
    VotedFor,

    /// <summary>A voter was against it.</summary>
    VotedAgainst,

    /// <summary>That fee was removed, because the payment counts again.</summary>
    FeeRemoved,

    /// <summary>A guarantor was asked to pay.</summary>
    GuarantorAsked,

    /// <summary>A guarantor paid.</summary>
    GuarantorPaid,

    /// <summary>A guarantor got money back.</summary>
    GuarantorRefunded,

    /// <summary>A guarantor was released.</summary>
    GuarantorFreed,

    /// <summary>A refund that a guarantor owed back was written off.</summary>
    RefundWrittenOff,

    /// <summary>An item of this value was pledged.</summary>
    CollateralTaken,

    /// <summary>Admins have released an item early.</summary>
    CollateralFreed,

    /// <summary>An item was sold.</summary>
    CollateralSold,

    /// <summary>An item was handed back.</summary>
    CollateralReturned,

    /// <summary>A correction or a backdated payment has removed late charges or a bounce fee.</summary>
    ChargesRemoved,

    /// <summary>A guarantor signed for this amount, also again for another offer or a new plan.</summary>
    GuarantorSigned,

    /// <summary>A guarantee of this amount was taken from a member's pledge.</summary>
    GuarantorPledged,

    /// <summary>A signed guarantee was withdrawn.</summary>
    GuaranteeWithdrawn,
}
