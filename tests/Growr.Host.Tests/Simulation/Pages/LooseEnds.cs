using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Guarantees;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Host.Tests.Features.Guarantees;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Simulation;

/// <summary>
/// A move finishes what it begins, so no story ends with an open application or an unsigned contract. This leaves such
/// work in an office whose story is over. A state comes more than once if its forms exclude each other.
/// </summary>
internal sealed class LooseEnds(Office office)
{
    private readonly Lender _lender = new(office.Host.Gate, office.Tenant);
    private LoanKey[] _unpaid = [];
    private ProjectKey _guaranteed;

    public List<Member> Members { get; } = [];

    public List<(Caller Person, ProjectKey Project)> Investors { get; } = [];

    /// <summary>In time, an invitation expires, a loan falls into default, and three guarantors can be asked.</summary>
    public async Task NeglectAsync()
    {
        _lender.Agent = new("", await office.AgentAsync());
        _lender.Project = await _lender.ProjectAsync("Kiosks",
            terms => terms with { PeriodUnit = PeriodUnit.Week, DefaultAfterDays = 20 }, approval: ApprovalMode.Manual);
        await LendAsync(await JoinAsync());
        await InviteAsync(office.Project);
        _guaranteed = (await _lender.WithGuaranteesAsync()).Project;
        _unpaid = [await GuaranteedAsync(), await GuaranteedAsync(), await GuaranteedAsync()];
    }

    public Task WarnGuarantorsAsync() => Task.WhenAll(_unpaid.Select(loan => _lender.TellAllAsync(loan)));

    public async Task LeaveAsync()
    {
        await DemandAsync();
        await LeaveLoansAsync();
        await LeaveGuaranteesAsync();
        await LeaveInvestmentsAsync();
    }

    // The first loan waits for its demand, the second for the guarantor, and the third guarantor for a refund.
    private async Task DemandAsync()
    {
        foreach (var loan in _unpaid[1..])
            await _lender.AgreeAsync(new DemandGuarantees(loan, "Does not answer"));
        await _lender.PostAsync(new AddRepayment(_unpaid[2], Kes("500"), PaymentRail.Bank, "HELP8002", Guarantee: 1));
        await _lender.PayOffAsync(_unpaid[2], more: "500");
    }

    private async Task LeaveLoansAsync()
    {
        _lender.Project = await _lender.ProjectAsync("Bicycles", approval: ApprovalMode.Manual);
        foreach (var steps in (int[])[0, 0, 0, 1, 2, 3, 3])
            await LendAsync(await JoinAsync(), steps);
        await _lender.DoAsync(new DeclineLoan(await LendAsync(await JoinAsync(), steps: 0), "Too new"));
        await _lender.DoAsync(new CancelLoan(await LendAsync(await JoinAsync(), steps: 1), "Not needed"));
        await _lender.DoAsync(new WriteOffLoan(await LendAsync(await JoinAsync()), "Gone", IsEarly: true));
        foreach (var borrower in (Member[])[await JoinAsync(), await JoinAsync()])
            await OfferPlanAsync(await LendAsync(borrower));
        await _lender.PayOffAsync(await LendAsync(await JoinAsync()), more: "300");

        foreach (var proof in (string[])["TYPO7001", "SLIP4820", "MISS9356"])
        {
            var repayment = new AddRepayment(await LendAsync(await JoinAsync()), Kes("500"), PaymentRail.Bank, proof);
            await _lender.DoAsync(new ReversePayment((await _lender.PostAsync(repayment)).Key, "Typo", true));
        }
    }

    private async Task LeaveGuaranteesAsync()
    {
        _lender.Project = _guaranteed;
        foreach (var guarantor in (Member[])[await JoinAsync(), await JoinAsync()])
            await _lender.NameAsync(await _lender.DraftAsync(await JoinAsync()), guarantor);
        await _lender.GuaranteeAsync(await _lender.DraftAsync(await JoinAsync()), await JoinAsync());
        Members.Add(await _lender.JoinAsync(await _lender.DoAsync(Cards.Of("Card holder"))));
        var byCard = Members[^1];
        await _lender.GuaranteeAsync(await _lender.DraftAsync(await JoinAsync()), byCard);

        var (borrower, doubter) = (await JoinAsync(), await JoinAsync());
        var deserted = await _lender.DraftAsync(borrower);
        await _lender.GuaranteeAsync(deserted, doubter);
        await AdvanceAsync(deserted, borrower, steps: 2);
        await _lender.DoAsync(new WithdrawGuarantee(deserted, 1), doubter.Caller);

        await _lender.AgreeAsync(new ReleaseGuarantor(await GuaranteedAsync(), 1, "Died"));
        await OfferPlanAsync(await GuaranteedAsync());
        await _lender.PayOffAsync(await GuaranteedAsync());
        await ImportAsync(await JoinAsync(), await JoinAsync());
    }

    private async Task LeaveInvestmentsAsync()
    {
        var project = await _lender.ProjectAsync("Fish ponds", isPublic: true);
        await _lender.DoAsync(new AddProjectFunding(project, Source));
        foreach (var steps in (int[])[0, 0, 1, 2, 3, 4, 5])
            await InvestAsync(project, steps);
        var (doubter, invitation) = await InvestAsync(project, steps: 0);
        await _lender.DoAsync(new RejectInvitation(invitation, "Too far"), doubter);
        var (leaver, contract) = await InvestAsync(project, steps: 3);
        await _lender.DoAsync(new WithdrawIntent(contract), leaver);
        await _lender.DoAsync(new RejectInvestor(await RequestAsync(project), "We are full"));
        await RequestAsync(project);
        await RequestAsync(project);
    }

    private async Task<Member> JoinAsync()
    {
        var member = await office.RegisterAsync($"Newcomer {Members.Count + 1}");
        await _lender.IssueAsync(member);
        Members.Add(member);
        return member;
    }

    private async Task<LoanKey> LendAsync(Member borrower, int steps = 4)
    {
        var loan = await _lender.DraftAsync(borrower);
        await AdvanceAsync(loan, borrower, steps);
        return loan;
    }

    private async Task AdvanceAsync(LoanKey loan, Member borrower, int steps)
    {
        var payout = default(PaymentKey);
        Func<Task>[] way =
        [
            () => _lender.DoAsync(new ApproveLoan(loan)),
            async () => await _lender.DoAsync(
                new SignLoan(loan, (await _lender.AskAsync(new GetLoanAgreement(loan)))!.Hash, Pin), borrower.Caller),
            async () => payout = (await _lender.DoAsync(new AddDisbursement(loan))).Key,
            () => _lender.DoAsync(new ConfirmDisbursement(payout, Proof: $"OUT{loan.Value[^8..]}"), office.Second),
        ];
        foreach (var step in way.Take(steps))
            await step();
    }

    private async Task<LoanKey> GuaranteedAsync() =>
        await _lender.GuaranteedAsync(await JoinAsync(), await JoinAsync());

    private async Task OfferPlanAsync(LoanKey loan)
    {
        var dearer = (await _lender.LoanAsync(loan)).Terms with
        {
            InterestRate = RateE4.FromPercent(24),
            CashBackRate = default,
        };
        await _lender.AgreeAsync(new RescheduleLoan(loan, dearer, 9, "Drought"));
    }

    private async Task ImportAsync(Member borrower, Member guarantor)
    {
        var today = await office.Host.Gate.Node.TodayAsync(office.Tenant);
        var list = "Phone,Loan amount,Date issued,Term,Principal balance,Interest owed,Next due date,Guarantors\n"
            + $"{borrower.Phone},12000,{today.AddDays(-45):O},12,9000,0,{today.AddDays(6):O},{guarantor.Phone}: 3000";
        await Office.IsAcceptedAsync(() => LendingMoves.SendListAsync(office, list, today, office.Admin));
        await LendingMoves.SendListAsync(office, list, today, office.Second);
    }

    private async Task<(Caller Investor, IntentId Id)> InvestAsync(ProjectKey project, int steps)
    {
        var (investor, id) = await InviteAsync(project);
        var (amount, hash) = (Kes("5000"), "");
        var today = await office.Host.Gate.Node.TodayAsync(office.Tenant);
        var terms = new CommitmentForm { Amount = amount, SourceId = Source.Id, InvestorAddress = "0110223344" };
        Func<Task>[] way =
        [
            async () => hash = (await _lender.DoAsync(new AcceptInvitation(id, terms), investor)).Hash,
            () => _lender.DoAsync(new SignContract(id, hash, Office.Password), investor),
            () => _lender.DoAsync(new CountersignContract(id, hash), office.Second),
            () => _lender.PostAsync(project, new Fund(project, new()
            {
                SourceId = Source.Id, IntentId = id.Value, Amount = amount, Proof = $"IN{id}", ValueDate = today,
            })),
            () => _lender.PostAsync(new Refund(project, new()
            {
                SourceId = Source.Id, IntentId = id.Value, Amount = amount, Proof = $"OUT{id}", ValueDate = today,
                Kind = FundingKind.Principal,
            })),
        ];
        foreach (var step in way.Take(steps))
            await step();
        return (investor, id);
    }

    private async Task<(Caller, IntentId)> InviteAsync(ProjectKey project)
    {
        var investor = await RegisterInvestorAsync(project);
        return (investor, (await _lender.DoAsync(new InviteInvestor(project, investor.User))).Intent.Id);
    }

    private async Task<IntentId> RequestAsync(ProjectKey project) =>
        (await _lender.DoAsync(new RequestInvitation(project, "May I?"), await RegisterInvestorAsync(project))).Id;

    private async Task<Caller> RegisterInvestorAsync(ProjectKey project)
    {
        var email = $"{Ids.NewRandom()}@funds.example";
        var person = new NewMember { Type = UserType.Investor, Name = $"Saver {Investors.Count + 1}", Email = email };
        var invited = await _lender.DoAsync(new AddMember(person), _lender.Operator);
        await _lender.DoAsync(new RegisterInvited(email, invited.Otp!, Office.Password), Caller.Public);
        Investors.Add((new(Role.Investor, invited.User.Id, MembershipRules.Node, "test"), project));
        return Investors[^1].Person;
    }

    private static readonly FundingSource Source = CapitalMoves.Source("savers", Tranche.Junior);
}
