using System.Runtime.CompilerServices;
using Growr.Actors.Common;

namespace Growr.Actors.Tenancy;

/// <summary>Who must agree to a decision.</summary>
public enum Approvers { OneAdmin, TwoAccounts, TwoPersons }

/// <summary>The table of decisions that need approval. A new decision is one more line of it.</summary>
/// <param name="UnderBasic">Who must agree under BASIC. The other policies treat all decisions alike.</param>
/// <param name="Name">Stored with each approval that one admin gives alone, so it must not change.</param>
public sealed record ApprovalRule(Approvers UnderBasic, [CallerMemberName] string Name = "")
{
    public static readonly ApprovalRule
        SendingPayout = new(Approvers.TwoPersons) { IfGone = OrdererIsGone },
        // The money has left already, so it must be recorded whatever has become of the first admin.
        RecordingPayout = new(Approvers.TwoAccounts) { IfGone = null, IsSafeguarded = true },
        SettlingPayout = new(Approvers.TwoPersons),
        DismissingSpend = new(Approvers.TwoPersons),
        ConnectingWallet = new(Approvers.TwoPersons) { IfGone = ProposerIsGone with { Code = Codes.Forbidden } },
        ConnectingProvider = new(Approvers.OneAdmin),
        // Only the sole decisions of earlier releases have it.
        ResumingWithoutProof = new(Approvers.OneAdmin),
        AssigningArrival = new(Approvers.TwoPersons) { IfGone = ProposerIsGone with { Code = Codes.Forbidden } },
        SettingRate = new(Approvers.TwoPersons),
        ClosingMonth = new(Approvers.TwoPersons),
        ChangingCashBook = new(Approvers.TwoAccounts),
        BackdatingCash = new(Approvers.OneAdmin),
        ReceivingCash = new(Approvers.TwoAccounts) { IfGone = null, IsSafeguarded = true },
        // The cash was taken, whatever has become of the admin who typed the sheet.
        ApprovingSheet = new(Approvers.TwoAccounts) { IfGone = null },
        CancellingSheet = new(Approvers.TwoAccounts),
        RecordingRepayment = new(Approvers.TwoAccounts) { IfGone = OrdererIsGone, IsSafeguarded = true },
        ReversingPayment = new(Approvers.TwoAccounts),
        ChangingLoan = new(Approvers.TwoAccounts),
        PausingLoan = new(Approvers.OneAdmin),
        BackdatingHoliday = new(Approvers.OneAdmin),
        BackdatingMeeting = new(Approvers.OneAdmin),
        CancellingPaidLoan = new(Approvers.OneAdmin),
        ReturningAlikeMoney = new(Approvers.TwoAccounts),
        SettingProvisions = new(Approvers.OneAdmin),
        RaisingGuaranteeLimit = new(Approvers.OneAdmin),
        ShorteningRetention = new(Approvers.OneAdmin),
        ChangingTerms = new(Approvers.OneAdmin),
        ReversingCapital = new(Approvers.OneAdmin),
        BackdatingCapital = new(Approvers.OneAdmin),
        // The other policies refuse it, and leave it to a refund out of order.
        RefundingWithoutProof = new(Approvers.OneAdmin),
        ImportingLoans = new(Approvers.OneAdmin),
        // Whoever signs a contract vouches for the account in it, also after the admin who entered it has left.
        NamingAccount = new(Approvers.OneAdmin) { IfGone = null },
        RefundingOutOfOrder = new(Approvers.TwoAccounts),
        WritingOffCosts = new(Approvers.TwoAccounts),
        ConfirmingAccount = new(Approvers.OneAdmin) { IsHeldAfterReset = true },
        SendingCopies = new(Approvers.TwoPersons) { IsHeldAfterReset = true },
        MovingOrganization = new(Approvers.TwoPersons) { IsHeldAfterReset = true },
        GoingBack = new(Approvers.TwoPersons) { IsHeldAfterReset = true },
        StoppingCopies = new(Approvers.TwoPersons),
        StayingAtHost = new(Approvers.TwoPersons),
        SigningInvestment = new(Approvers.TwoPersons) { IsHeldAfterReset = true },
        ChangingAccount = new(Approvers.TwoPersons) { IsHeldAfterReset = true },
        LooseningCommittee = new(Approvers.TwoPersons),
        EndingSafeguards = new(Approvers.TwoPersons),
        RelaxingPolicy = new(Approvers.TwoPersons);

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

    /// <summary>True if the extra safeguards make it take two persons under BASIC too.</summary>
    private bool IsSafeguarded { get; init; }

    public Approvers Under(Organization organization) =>
        Under(organization.ApprovalPolicy, organization.HasSafeguards);

    public Approvers Under(ApprovalPolicy policy, bool hasSafeguards = false) => policy switch
    {
        ApprovalPolicy.Sole => Approvers.OneAdmin,
        ApprovalPolicy.Basic when !(IsSafeguarded && hasSafeguards) => UnderBasic,
        _ => Approvers.TwoPersons,
    };

    /// <summary>Why the second account cannot confirm what the first has proposed; null if it can.</summary>
    /// <param name="needed">Who must agree.</param>
    /// <param name="first">The account that has proposed it.</param>
    /// <param name="time">When it did.</param>
    /// <param name="second">The account that confirms now.</param>
    public static Refusal? RefusalOf(
        Approvers needed, AdminAccount first, ActTime time, AdminAccount second) => needed switch
        {
            Approvers.OneAdmin => null,
            _ when first.Id == second.Id =>
                new(Codes.Forbidden, "You cannot confirm your own proposal. Another admin has to do it."),
            Approvers.TwoPersons when !first.IsApartFrom(second) =>
                new(Codes.Forbidden, "One person may be behind your account and the one that proposed this. Ask a "
                    + "third admin or an operator to confirm the account that was invited or changed."),
            Approvers.TwoPersons when !first.During(time).IsApartFrom(second) => BegunAsOnePerson,
            _ => null,
        };
}
