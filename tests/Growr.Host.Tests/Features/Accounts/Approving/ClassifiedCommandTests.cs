using Growr.Host.Tests.Simulation;

namespace Growr.Host.Tests.Features.Accounts.Approving;

/// <summary>
/// Every command and upload counts as changing or dismissing a posting, and so needs a case in
/// <see cref="Corrections"/>, unless this file or <see cref="MoneyCommandTests"/> says why it does not.
/// </summary>
public sealed class ClassifiedCommandTests
{
    private static readonly string[] ChangeNoPosting =
    [
        // These enter money that has moved. They add a posting, and leave the others as they are.
        "AddRepayment", "RequestPaymentCode", "Fund", "AssignUnmatched", "AssignArrival", "Refund", "DepositCash",
        "DepositOfficeCash", "WithdrawCash", "ReceiveCash", "SubmitSheet", "LoanImport", "RepaymentImport",
        // These order a payment or carry it out. Sending takes a second admin, or the payee's code.
        "AddDisbursement", "AddReturn", "OrderRefund", "SendPayout", "SendPayouts", "SubmitSigned", "RaiseFee",
        "RenewPayout", "OpenEscrow", "ClaimEscrow", "RefundEscrow", "SignEscrow",
        // A member's own money stays that member's, and held money needs a second admin to move.
        "MoveToLoan",
        // The provider decides these, and the accounts keep both the arrival and its return to the payer.
        "CheckArrival", "ReturnArrival",
        // These are the second person's step. The cases of Corrections and of Decisions try them with one admin.
        "ConfirmProposal", "ConfirmLoanChange", "ConfirmCashEntry", "ConfirmFunding", "ConfirmRefund", "ApproveSheet",
        "ConfirmDisbursement", "ConfirmRepayment", "ConfirmReturn", "ConfirmMonthClosing", "ConfirmRail",
        "ConfirmDeposit", "AnswerHandover",
        // These end something that waits, and so is not posted.
        "FailPayment", "WithdrawPaymentCode", "RejectProposal", "RejectLoanChange", "RejectCashEntry", "RejectFunding",
        "RejectRefund", "RejectReversal", "RejectMonthClosing", "RejectRail", "RejectRemoteProposal",
        // These ask for money, and post nothing.
        "AnnouncePayment", "AnnounceFunding", "CreatePayLink", "QuotePayLink",
        // These fix or set what later postings use. A closed project still owes what it owed.
        "ProposeMonthClosing", "SetExchangeRate", "ConnectRail", "SaveBankAccount", "SaveBranch", "AssignBranch",
        "CreateProject", "ActivateProject", "AddProjectFunding", "ChangeProjectTerms", "CloseProject", "SetSeniorTerms",
        "SetCreditCommittee", "SetGuaranteeLimit", "SetFileRules", "CreateOrganization",
        // These come before a payout, or are a borrower's own answer.
        "ApplyForLoan", "ApplyForBorrower", "RequestApplicationOtp", "CreatePresentationRequest",
        "CreateVCPresentation", "ApproveLoan", "VoteAgainstLoan", "SignLoan", "SignNewPlan",
        // These say who stands behind a loan. What a guarantor pays is a repayment.
        "NameGuarantor", "SignGuarantee", "ProposeGuarantor", "ProposeCollateral", "ReleaseGuarantor",
        "DemandGuarantees", "NoteGuarantorTold", "EndGuaranteeClaim", "AskForPledges", "SignPledge",
        "GuarantorImport", "CollateralImport",
        // These plan meetings. A moved one lies ahead, and its late fees follow the rule of OpenSheet.
        "SaveGroup", "ReassignSheet", "MoveMeeting",
        // These are contracts with investors, and investors' own records.
        "InviteInvestor", "ApproveInvestor", "AcceptInvitation", "SignContract", "CountersignContract", "ChangeDetails",
        "ConfirmInvestorAccount", "DeclineInvestorAccount", "WaiveBreach", "NotePayment", "DisputeEntry",
        "ConfirmRefundReceived", "RequestRemoteInvitation", "AcceptRemoteInvitation", "SignRemoteContract",
        "ChangeRemoteDetails", "WaiveRemoteBreach", "NoteRemotePayment", "DisputeRemoteEntry", "ConfirmRemoteRefund",
        "ValueRemoteInvestment", "HandOverInvestments",
        // These change people and their files. The postings of an erased person stay.
        "AddMember", "RegisterInvited", "AssignBorrower", "AssignBorrowers", "BlockUser", "RemoveMember", "EraseUser",
        "WithdrawErasure", "UpdateMemberFile", "AddNote",
    ];

    private static IEnumerable<string> All =>
        MoneyCommandTests.Commands.Concat(MoneyCommandTests.Uploads).Select(type => type.Name);

    private static IEnumerable<string> Correcting => Corrections.All.Select(one => one.Command.Name);

    [Fact]
    public void Every_command_and_upload_has_a_case_with_one_admin_or_a_reason_why_it_needs_none()
    {
        var open = All.Except(Correcting).Except(ChangeNoPosting).Except(MoneyCommandTests.WithoutMoney).ToList();
        Assert.True(open is [], $"Add a case to Corrections, or a reason to this class: {string.Join(", ", open)}");
    }

    [Fact]
    public void Only_commands_that_exist_and_have_no_case_are_excused() =>
        Assert.Empty(ChangeNoPosting.Except(All.Except(Correcting)));
}
