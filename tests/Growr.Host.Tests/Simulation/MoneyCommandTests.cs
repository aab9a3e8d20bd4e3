using System.Reflection;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Features.Core;
using Growr.Features.Rails;
using Growr.Host.Run;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Simulation;

/// <summary>Every command and upload counts as touching money, unless this file says why it does not.</summary>
public sealed class MoneyCommandTests
{
    internal static readonly string[] WithoutMoney =
    [
        // These come before any money is owed or held.
        "RejectInvestor", "RejectInvitation", "RequestInvitation", "WithdrawIntent", "DeclineLoan",
        "DeclineNewPlan", "DeactivateProject", "ModifyProjectParams", "SetFundingStatus", "MeetLender",
        "LeaveRemoteIntent",
        // These decide who guarantees a loan, before it is paid out.
        "ConfirmGuarantee", "WithdrawGuarantee", "ConfirmPledge", "DeclinePledge", "EndPledge", "TakePledges",
        // These keep the record of collateral. Its proceeds are entered as a repayment.
        "AddCollateral", "ReleaseCollateral", "HandBackCollateral", "ConfirmItemsDiffer",
        // These change texts, people or the records of deliveries.
        "UpdateProject", "SetPublicContact", "EraseGuest", "SaveStatementLayout", "RemoveStatementLayout",
        "RequestServiceOtp", "ConfirmService", "SavePurpose",
        // These start or stop listening, or take a notice off a list.
        "CreateListener", "DisconnectRail", "RetryRail", "DismissPrompt", "ReviewBalance",
        // This asks the lender for a quote. The lender's wallet finds the money, as it does in the moves.
        "AnnounceRemoteFunding",
        // These decide which nodes see or believe what.
        "ListOrganization", "SetNodeTrust", "AcceptNewBooks", "SetPartner", "RemovePartner", "ShareRecord",
        "LinkRecord",
        // These set an organization's access, limits and policy. Each office keeps its policy.
        "ChooseSolePolicy",
        "SetUpNode", "ConfirmPolicyRequest", "RejectPolicyRequest", "SetOrganizationQuota", "AllowSupport",
        "SuspendOrganization", "ResumeOrganization", "SetOrganizationNames",
        // This removes all books together, and has guards of its own for money that is still owed.
        "DeleteOrganization",
        // Only a sandbox can do this, and it moves no real money.
        "MoveBusinessDate",
        // This upload brings people, and no balances.
        "MemberImport",
        // These keep a lender's logo and photo.
        "LenderPictures", "RemoveLenderPicture",
        // These keep members' files.
        "Attachments", "RemoveAttachment", "ShowMemberFile", "ShowRetainedFile",
        // These admit people, or change their names and addresses.
        "CorrectInvitation", "ResendInvitation", "CorrectMembership", "ChangeContact",
        "RequestContactChange", "SetReminders", "ShowProfile", "UpdateUser", "AdmitApplicant", "AdmitInvestor",
        "AskToInvest", "AskToJoin", "DeclineApplicant",
        // These decide who can sign in, and who counts as a second person.
        "RegisterBorrower", "RegisterInvestor", "RegisterOperator", "RegisterOriginator", "SetPIN", "SetPassword",
        "ResetPIN", "GetOTP", "LoginByEmail", "LoginByPhone", "LoginBySocial", "BeginSocialLogin", "RenewSession",
        "Logout", "RevokeSession", "BeginSecondFactor", "ConfirmSecondFactor", "ResetSecondFactor", "UnblockUser",
        "ConfirmAdmin", "DeclareOperator", "ResetPassword", "ChangeSecret",
        // This erases a credit record, and has guards of its own for money that is still owed.
        "EraseRecord",
        // These change credentials, and the records and wallets that hold them.
        "CollectHistory", "CopyRecordToWallet", "CreatePairwiseDid", "CreateWallet", "DeclineVCRequest", "DeleteVC",
        "ExportWallet", "FinishWalletMove", "GetVC", "GrantConsent", "ImportWallet", "IssueVC", "LeaveCustody",
        "RequestVC", "ResetWallet", "ResumeVC", "RevokeConsent", "RevokeVC", "SetTrustedIssuer", "SetVCOffer",
        "SuspendVC", "ValidateVC", "AskWallet", "OfferCredential", "ConfirmCredentialStored",
        // These send or remove messages.
        "AnswerHelpRequest", "AskForHelp", "CreatePost", "CreateProfile", "RemoveNote", "SendAgain", "CreateWebhook",
        "DeleteWebhook", "RetryWebhook", "TestWebhook", "SendTestMessage", "HideReplies",
        // These look after the node's keys, backups and clock.
        "CreateApiKey", "RevokeApiKey", "RotateWebhookSecret", "RotateHolderKey", "RotateIssuerKey", "RotateRecordKey",
        "RotateDataKey", "RotateMasterKey", "BackUpNow", "ResolveBackupAlert", "SetBackupRecipient",
        "SetOrganizationBackup", "StopOrganizationBackup", "MoveOrganization", "StayAtHost", "AcceptNewHost",
        "ApproveGoingBack", "CancelGoingBack",
        "FinishRestoreTask", "ConfirmDate",
    ];

    /// <summary>Commands with an amount that the careless office never gets wrong.</summary>
    private static readonly string[] NeverMistyped =
    [
        // These set rules and limits, and enter no money.
        "SetCreditCommittee", "UpdateOrganization", "AskForPledges", "ConnectRail", "AddProjectFunding",
        "ChangeProjectTerms", "CreateProject", "SetGuaranteeLimit", "RescheduleLoan",
        // These ask for money or promise it. The amount that then moves is the true one.
        "AnnouncePayment", "AnnounceFunding", "CreatePayLink", "OrderRefund", "ApplyForLoan", "RequestApplicationOtp",
        "AcceptInvitation", "AcceptRemoteInvitation", "RequestRemoteInvitation", "NameGuarantor",
        "ProposeGuarantor", "ProposeCollateral",
        // These repeat an amount that the node or the bank has shown.
        "EndGuaranteeClaim", "ReleaseGuarantor", "ConfirmDisbursement", "ConfirmReturn",
        // These are investors' own lines.
        "NotePayment", "NoteRemotePayment", "ConfirmRefundReceived", "ConfirmRemoteRefund", "ValueRemoteInvestment",
        // LIMIT: no story corrects a miscounted handover.
        "ReceiveCash",
    ];

    /// <summary>Commands that answer with a payment or with capital, and are no step of a loan's payout.</summary>
    private static readonly string[] WithoutConditions =
    [
        // These bring money in, or move it within the organization.
        "AddRepayment", "ConfirmRepayment", "RequestPaymentCode", "MoveToLoan", "Fund", "AssignUnmatched",
        // These stop a payment, or take one back.
        "FailPayment", "WithdrawPaymentCode", "RejectReversal", "DismissPayout", "SettlePayout", "RevertFunding",
        // These give back what is the payee's own, whatever her standing is. The entity checks the amount each time.
        "AddReturn", "ConfirmReturn", "Refund", "ConfirmRefund", "ConfirmFunding", "OrderRefund",
        // This changes the fee of money that has left.
        "RaiseFee",
    ];

    internal static IEnumerable<Type> Commands =>
        UseCaseInfo.In(Composition.Features).Where(one => one.IsCommand).Select(one => one.Type);

    /// <summary>The classes that take uploads which change something.</summary>
    internal static IEnumerable<Type> Uploads =>
        from type in Composition.Features.Assemblies.SelectMany(assembly => assembly.GetTypes())
        from member in type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
        where member.FieldType == typeof(FileUse) && member.GetValue(null) is FileUse { IsChange: true }
        select type;

    private static IEnumerable<Type> NotSimulated => Commands.Except(Simulated())
        .Concat(Uploads.Where(upload => !Moves.Contains($"{upload.Name}.Use,", StringComparison.Ordinal)));

    private static string Moves => field ??= string.Concat(Directory
        .GetFiles(Path.Combine(Sources.Root, "tests/Growr.Host.Tests/Simulation/Moves")).Select(File.ReadAllText));

    [Fact]
    public void Every_command_and_upload_that_touches_money_is_in_a_move_of_the_simulation()
    {
        var missing = NotSimulated.Select(command => command.Name).Except(WithoutMoney).ToList();
        Assert.True(missing is [], $"No move in Simulation/Moves sends {string.Join(", ", missing)}. Add one.");
    }

    [Fact]
    public void Only_commands_that_exist_and_are_not_simulated_are_excused() =>
        Assert.Empty(WithoutMoney.Except(NotSimulated.Select(one => one.Name)));

    [Fact]
    public void Every_command_that_answers_with_a_payment_meets_lapsed_conditions_or_is_excused()
    {
        Type[] answers =
            [typeof(PaymentView), typeof(SentMoney), typeof(IReadOnlyList<SentMoney>), typeof(FundingRowView)];
        var paying = Commands.Where(command => answers.Any(
            answer => command.IsAssignableTo(typeof(Command<>).MakeGenericType(answer))));

        Assert.Equal(WithoutConditions.Order(), paying.Except(ConditionLaw.Steps.Keys).Select(one => one.Name).Order());
    }

    /// <summary>The deep run shows that the careless office mistypes and corrects each of these.</summary>
    internal static IEnumerable<Type> WithAmounts() =>
        Simulated().Where(command => HasAmount(command) && !NeverMistyped.Contains(command.Name));

    /// <summary>The commands that moves make. The deep run shows that the node also carries each of them out.</summary>
    internal static IEnumerable<Type> Simulated() =>
        Commands.Where(command => Moves.Contains($"new {command.Name}(", StringComparison.Ordinal));

    private static bool HasAmount(Type type) => type == typeof(Money) || type.GenericTypeArguments.Any(HasAmount)
        || (type.IsClass && type.GetProperties().Any(field => field.CanWrite && HasAmount(field.PropertyType)));
}
