using System.Runtime.CompilerServices;
using Growr.Actors.Common;

namespace Growr.Actors.Tenancy;

/// <summary>The table of decisions that need approval. A new decision is one more line of it.</summary>
/// <param name="Name">Stored with each approval that one admin gives alone, so it must not change.</param>
public sealed record ApprovalRule([CallerMemberName] string Name = "")
{
    public static readonly ApprovalRule
        SendingPayout = new() { IfGone = OrdererIsGone },
        // The money has left already, so it must be recorded whatever has become of the first admin.
        RecordingPayout = new() { IfGone = null },
        SettlingPayout = new(),
        DismissingSpend = new(),
        DismissingPayout = new(),
        DismissingArrival = new(),
        DismissingPrompt = new(),
        ReviewingBalance = new(),
        CorrectingTransfer = new(),
        ConnectingWallet = new() { IfGone = ProposerIsGone with { Code = Codes.Forbidden } },
        ConnectingProvider = new(),
        // Only the sole decisions of earlier releases have these three.
        ResumingWithoutProof = new(),
        RefundingWithoutProof = new(),
        EndingSafeguards = new(),
        AssigningArrival = new() { IfGone = ProposerIsGone with { Code = Codes.Forbidden } },
        SettingRate = new(),
        ClosingMonth = new(),
        ChangingCashBook = new(),
        BackdatingCash = new(),
        ReceivingCash = new() { IfGone = null },
        // The cash was taken, whatever has become of the admin who typed the sheet.
        ApprovingSheet = new() { IfGone = null },
        CancellingSheet = new(),
        RecordingRepayment = new() { IfGone = OrdererIsGone },
        ReversingPayment = new(),
        ChangingLoan = new(),
        PausingLoan = new(),
        BackdatingHoliday = new(),
        BackdatingMeeting = new(),
        CancellingPaidLoan = new(),
        ReturningAlikeMoney = new(),
        SettingProvisions = new(),
        RaisingGuaranteeLimit = new(),
        ShorteningRetention = new(),
        ChangingTerms = new(),
        ReversingCapital = new(),
        BackdatingCapital = new(),
        WithdrawingCapital = new(),
        ImportingLoans = new(),
        RefundingOutOfOrder = new(),
        WritingOffCosts = new(),
        ConfirmingAccount = new() { IsHeldAfterReset = true },
        SendingCopies = new() { IsHeldAfterReset = true },
        MovingOrganization = new() { IsHeldAfterReset = true },
        GoingBack = new() { IsHeldAfterReset = true },
        StoppingCopies = new(),
        StayingAtHost = new(),
        SigningInvestment = new() { IsHeldAfterReset = true },
        ChangingAccount = new() { IsHeldAfterReset = true },
        LooseningCommittee = new(),
        RelaxingPolicy = new(),
        CorrectingClock = new(),
        ErasingEarly = new(),
        HandingBackEarly = new(),
        AssigningMobileMoney = new();

    public static Refusal OrdererIsGone => new(Codes.IllegalState,
        "The admin who ordered this payment has left or is blocked. Stop the payment, and order it again.");

    public static Refusal ProposerIsGone => new(Codes.IllegalState,
        "The admin who proposed this has left or is blocked. Reject it, and propose it again.");

    public static Refusal BegunAsOnePerson { get; } = new(Codes.Forbidden, "This was entered while its account and "
        + "yours counted as one person. Ask a third admin, or withdraw it and enter it again, at least a day after "
        + "any reset.");

    /// <summary>The answer when the first admin has left or is blocked; null if the proposal still counts.</summary>
    public Refusal? IfGone { get; private init; } = ProposerIsGone;

    /// <summary>True if an account that waits after a reset cannot give the first approval either.</summary>
    public bool IsHeldAfterReset { get; private init; }

    /// <summary>Why the second account cannot confirm what the first has proposed; null if it can.</summary>
    /// <param name="policy">The organization's policy.</param>
    /// <param name="first">The account that has proposed it.</param>
    /// <param name="time">When it did.</param>
    /// <param name="second">The account that confirms now.</param>
    public static Refusal? RefusalOf(ApprovalPolicy policy, AdminAccount first, ActTime time, AdminAccount second)
    {
        if (policy == ApprovalPolicy.Sole)
            return null;
        if (first.Id == second.Id)
            return new(Codes.Forbidden, "You cannot confirm your own proposal. Another admin has to do it.");
        if (!first.IsApartFrom(second))
            return new(Codes.Forbidden, "One person may be behind your account and the one that proposed this. Ask a "
                + "third admin or an operator to confirm the account that was invited or changed.");
        return first.During(time).IsApartFrom(second) ? null : BegunAsOnePerson;
    }
}
