using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Erasures;
using Growr.Features.Funding;
using Growr.Features.Help;
using Growr.Features.Integrations;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Rails;
using Growr.Features.Sheets;
using Growr.Features.Tenancy;
using Growr.Features.Timelines;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Core.Repeats;

/// <summary>
/// Commands that are followed by their opposite, which few tests do. Some first ask for the state that is already
/// there, because that leaves no event by which an entity could know the repeat.
/// </summary>
internal sealed class OppositeStories : IAsyncLifetime
{
    private PortalNode _node = null!;
    private Lender _lender = null!;
    private Member _member = null!;

    private ProjectKey Project => _lender.Project;

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _lender = await FoundAsync(_node.Api.Gate);
        _member = await _lender.BorrowerAsync();
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    public async Task MembersAsync()
    {
        await DoAsync(new BlockUser(_member.Id, "Lost the phone"));
        await DoAsync(new UnblockUser(_member.Id, "Found it"));
        await DoAsync(new AssignBorrower(_member.Id));
        await DoAsync(new AssignBorrowers(_lender.Agent.Id));
        await DoAsync(new SaveGroup(new("Monday", _lender.Agent.Id, [_member.Id])));
        await DoAsync(new AssignBorrower(_member.Id));
        await DoAsync(new CorrectMembership(_member.Id, "17"));
        await DoAsync(new CorrectMembership(_member.Id, "18"));
        await DoAsync(new ShowProfile(_member.Id, ProfileReason.Visit));
        var invited = (await _lender.InviteAsync("Achieng Otieno")).Member.Id;
        await DoAsync(new ResendInvitation(invited));
        await DoAsync(new CorrectInvitation(invited, "+254722000111"));
        await DoAsync(new RemoveMember(invited));
        await DoAsync(new BlockUser(_member.Id, "Lost it again"));
    }

    public async Task WishesAsync()
    {
        await DoAsync(new SetReminders(false), _member.Caller);
        await DoAsync(new SetReminders(true), _member.Caller);
        await DoAsync(new AskForHelp(HelpKind.Question), _member.Caller);
        await DoAsync(new AskForHelp(HelpKind.Question), _member.Caller);
        await DoAsync(new AnswerHelpRequest((await _lender.AskAsync(new ListHelpRequests())).Edges[0].Node.Id));
        await DoAsync(new AddNote(_member.Id, "Has moved"));
        var timeline = await _lender.AskAsync(new GetTimeline(BorrowerId: _member.Id, Kind: TimelineKind.Note));
        await DoAsync(new RemoveNote(_member.Id, timeline.Edges[0].Node.NoteId!));
        var loan = await _lender.ApplyAsync(_member, Project);
        await DoAsync(new WithdrawErasure(_member.Id));
        // The open loan stops the erasure, which then waits.
        await Assert.ThrowsAsync<RefusedError>(() => DoAsync(new EraseUser(_member.Id)));
        await DoAsync(new CancelLoan(loan.Key, "Leaving"), _member.Caller);
        await DoAsync(new EraseUser(_member.Id));
    }

    public async Task CredentialsAsync()
    {
        const string Category = "community-membership";
        var credential = (await _lender.AskAsync(new ListIssued(_member.Id, Category))).Edges[0].Node.Id;
        await DoAsync(new SetVCOffer(Category, IsOpen: true));
        await DoAsync(new SetVCOffer(Category, IsOpen: true));
        await DoAsync(new RequestVC(Category), _member.Caller);
        var wishes = await DoAsync(new RequestVC(Category), _member.Caller);
        await DoAsync(new DeclineVCRequest(wishes[0].Id));
        await DoAsync(new SetVCOffer(Category, IsOpen: false));
        await DoAsync(new ResumeVC(credential, StatusReason.FactsChanged));
        await DoAsync(new SuspendVC(credential, StatusReason.Misuse));
        await DoAsync(new SuspendVC(credential, StatusReason.Misuse));
        await DoAsync(new ResumeVC(credential, StatusReason.FactsChanged));
        await DoAsync(new RevokeVC(credential, StatusReason.Misuse));
        await DoAsync(new CreatePairwiseDid(Project), _member.Caller);
        await DoAsync(new CreateWallet(), _member.Caller);
        await DoAsync(new RotateHolderKey(GivesUp: true), _member.Caller);
        await DoAsync(new RotateRecordKey(), _member.Caller);
        await DoAsync(new EraseRecord(), _member.Caller);
        await DoAsync(new CreateWallet(), _member.Caller);
    }

    public async Task ProjectAsync()
    {
        await DoAsync(new SetFundingStatus(Project, "own", FundingStatus.Active));
        await DoAsync(new SetFundingStatus(Project, "own", FundingStatus.Inactive));
        await DoAsync(new SetFundingStatus(Project, "own", FundingStatus.Active));
        await DoAsync(new UpdateProject(Project, new() { Name = "Hens" }));
        await DoAsync(new UpdateProject(Project, new() { Name = "Bees" }));
        await DoAsync(new DeactivateProject(Project, "Drought"));
        await DoAsync(new ModifyProjectParams(Project, new() { Amount = Kes("600000000") }));
        await DoAsync(new ModifyProjectParams(Project, new() { Amount = Kes("700000000") }));
        await _lender.PostAsync(new ChangeProjectTerms(Project, new() { LoanMinDuration = 4 }));
        await _lender.PostAsync(new ChangeProjectTerms(Project, new() { LoanMinDuration = 3 }));
        await DoAsync(new ActivateProject(Project));
    }

    public async Task OrganizationAsync()
    {
        var tomorrow = _node.Clock.GetUtcNow().AddDays(1);
        await DoAsync(new SetPublicContact("At the market"));
        await DoAsync(new SetPublicContact());
        await DoAsync(new AllowSupport(tomorrow));
        await DoAsync(new AllowSupport());
        await DoAsync(new RevokeApiKey((await DoAsync(new CreateApiKey("Books", [ApiRight.ReadLoans], tomorrow))).Id));
        var request = await _lender.WishAsync(ApprovalPolicy.Sole);
        await DoAsync(new RejectPolicyRequest(_lender.Tenant, request!.RequestId));
        await _lender.ChooseAsync(ApprovalPolicy.Sole);
        await DoAsync(new SetOrganizationQuota(_lender.Tenant, new() { ConcurrentRequests = 9 }), _lender.Operator);
        await DoAsync(new SetOrganizationQuota(_lender.Tenant, new()), _lender.Operator);
        await DoAsync(new SetOrganizationNames(_lender.Tenant, SmsSender: "Ahero"), _lender.Operator);
        await DoAsync(new SetOrganizationNames(_lender.Tenant), _lender.Operator);
        await DoAsync(new SuspendOrganization(_lender.Tenant, "Unpaid"), _lender.Operator);
        await DoAsync(new ResumeOrganization(_lender.Tenant, "Paid"), _lender.Operator);
        await DoAsync(new SuspendOrganization(_lender.Tenant, "Unpaid again"), _lender.Operator);
    }

    public async Task ProposalsAsync()
    {
        var today = _node.Clock.Today;
        var loan = await _lender.LendAsync(_member);
        await DoAsync(new WithdrawPaymentCode((await DoAsync(new RequestPaymentCode(loan, Kes("100")))).Key));
        var payment = await DoAsync(new AddRepayment(loan, Kes("500"), PaymentRail.Bank, "QK100"));
        await DoAsync(new ReversePayment(payment.Key, "Bounced", EnteredWrongly: false));
        await DoAsync(new RejectReversal(payment.Key));
        await DoAsync(new ReversePayment(payment.Key, "Bounced", EnteredWrongly: false), _lender.SecondAdmin);
        var dismissal = new DismissPrompt(await _lender.PromptWithoutReceiptAsync(loan), "Entered");
        await DoAsync(dismissal);
        await DoAsync(dismissal, _lender.SecondAdmin);
        var charge = new ProposeManualEntry(CashEntryKind.Charge, PaymentRail.Bank, Kes("50"), "QK200", today);
        await DoAsync(new RejectCashEntry((await DoAsync(charge)).Proposal!.Id));
        var refund = new ProposeRefund(
            Project, new()
            {
                Kind = FundingKind.Principal,
                SourceId = "own",
                Amount = Kes("900"),
                Proof = "QK300",
                ValueDate = today,
            }, "Urgent");
        await DoAsync(new RejectRefund(Project, (await DoAsync(refund)).Row.Key));
        await DoAsync(new ConfirmRefund(Project, (await DoAsync(refund)).Row.Key), _lender.SecondAdmin);
    }

    public async Task CorrectionsAsync()
    {
        var project =
            await _lender.ProjectAsync("Cheques", terms => terms with { Penalty = new() { BounceFee = Kes("50") } });
        var loan = await _lender.LendAsync(_member, project);
        await ConfirmAsync(new WaiveCharges(loan, WaivedCharge.Principal, Kes("100"), "Illness"));
        await ConfirmAsync(new UndoWaiver(loan, 1, "Wrong loan"));
        var cheque = await DoAsync(new AddRepayment(loan, Kes("700"), PaymentRail.Bank, "000977"));
        await DoAsync(new ReversePayment(cheque.Key, "Bounced", EnteredWrongly: false));
        await DoAsync(new ReversePayment(cheque.Key, "Bounced", EnteredWrongly: false), _lender.SecondAdmin);
        await ConfirmAsync(new ChargeBounceFee(loan, cheque.Key, "Bounced"));
        await DoAsync(new WriteOffLoan(loan, "Has died", IsEarly: true));
        await DoAsync(new RejectLoanChange(loan));
        await ConfirmAsync(new WriteOffLoan(loan, "Has died", IsEarly: true));
        await ConfirmAsync(new UndoWriteOff(loan, "Wrong loan"));
        var plan = new RescheduleLoan(loan, (await _lender.LoanAsync(loan)).Terms, 9, "Drought");
        await ConfirmAsync(plan);
        await DoAsync(new DeclineNewPlan(loan), _member.Caller);
        await ConfirmAsync(plan);
        var agreement = await _lender.AskAsync(new GetNewPlanAgreement(loan), _member.Caller);
        await DoAsync(new SignNewPlan(loan, agreement!.Hash, Pin), _member.Caller);

        async Task ConfirmAsync(Command<LoanView> change) =>
            await DoAsync(new ConfirmLoanChange(loan, (await DoAsync(change)).Proposal!.Number), _lender.SecondAdmin);
    }

    private Task<T> DoAsync<T>(Command<T> command, Caller? by = null) => _lender.DoAsync(command, by);
}
