using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Erasures;
using Growr.Features.Imports;
using Growr.Features.Loans;
using Growr.Features.Projects;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using static Growr.Actors.Lending.LoanStatus;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Loans;

public sealed class CommitteeTests : IAsyncLifetime
{
    private readonly TestHost _host = new();
    private CommitteeDesk _desk = null!;

    private Lender Office => _desk.Lender;

    public async ValueTask InitializeAsync() =>
        _desk = await CommitteeDesk.OpenAsync(await FoundAsync(await _host.StartAsync()));

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Fact]
    public async Task A_new_offer_voids_earlier_votes_and_the_minutes_keep_them_all()
    {
        var key = await _desk.ApplyAsync();
        Assert.Equal(Draft, await _desk.VoteAsync(key, _desk.Amina));
        await Office.DoAsync(new VoteAgainstLoan(key, "Her shop is too small"), _desk.Chege);
        Assert.Equal(Draft, await _desk.VoteAsync(key, _desk.Beth, "60000"));
        Assert.Equal(Codes.Conflict, await CodeAsync(new ApproveLoan(key, OfferVersion: 0), _desk.Amina));
        Assert.Equal(Codes.Conflict, await CodeAsync(new ApproveLoan(key), _desk.Amina));
        var loan = await Office.DoAsync(new ApproveLoan(key, Kes("60000"), OfferVersion: 0), _desk.Amina);

        Assert.Equal(LoanStatus.Approved, loan.Status);
        Assert.Equal((Kes("60000"), Kes("80000")), (loan.ContractAmount, loan.Asked?.Amount));
        await _host.Node.IdleAsync();
        Assert.Equal(Kes("60000"), (await Office.AskAsync(new GetProject(_desk.Project)))!.ReservedAmount);
        var minute = await MinuteAsync(loan.AppliedOn);
        Assert.Equal((DecisionOutcome.Approved, _desk.Amina.User), (minute.Outcome, minute.DecidedBy));
        Assert.Equal([VoteStanding.Replaced, VoteStanding.Replaced, VoteStanding.Counts, VoteStanding.Counts],
            minute.Votes.Select(vote => vote.Standing));
        Assert.Equal("Her shop is too small", minute.Votes[1].Reason);
    }

    [Fact]
    public async Task Only_voters_decide_above_the_first_tier_and_only_admins_below_it()
    {
        var key = await _desk.ApplyAsync();
        var outsider = await CommitteeDesk.VoterAsync(Office, "Ida Odhiambo");
        foreach (var caller in (Caller[])[Office.Admin, Office.Admin.WithKey(), outsider, Office.Agent.Caller])
        {
            Assert.Equal(Codes.Forbidden, await CodeAsync(new ApproveLoan(key), caller));
            Assert.Equal(Codes.Forbidden, await CodeAsync(new ApproveLoan(key, Kes("40000")), caller));
        }
        Assert.Equal(Codes.Forbidden, await CodeAsync(new DeclineLoan(key, "No"), Office.Admin.WithKey()));
        Assert.Equal(Codes.Forbidden, await CodeAsync(new DeclineLoan(key, "No"), _desk.Amina));

        var higher = new SetCreditCommittee(_desk.Committee with { Tiers = [new(Kes("90000"), 2)] });
        await Office.DoAsync(higher);
        await Office.DoAsync(higher, Office.SecondAdmin);
        Assert.Equal(Codes.Forbidden, await CodeAsync(new ApproveLoan(key), _desk.Amina));
        Assert.Equal(LoanStatus.Approved, await _desk.VoteAsync(key, Office.Admin.WithKey()));
    }

    [Fact]
    public async Task A_split_application_needs_the_votes_of_the_whole_debt()
    {
        var member = await Office.BorrowerAsync();
        var first = await _desk.ApplyAsync(member, "30000");
        Assert.Equal(LoanStatus.Approved, (await Office.LoanAsync(first)).Status);
        await _desk.SignAsync(first, member);
        await _desk.PayOutAsync(first);

        var second = await Office.ApplyAsync(member, Office.Project, "30000", 12);
        var review = await _desk.ReviewAsync(second.Key);
        Assert.Equal((Draft, 2, Kes("60000")), (second.Status, review.VotesNeeded, review.DebtAfter.Single()));
        Assert.Equal(Codes.Forbidden, await CodeAsync(new ApproveLoan(second.Key), Office.Admin));
    }

    [Fact]
    public async Task The_vote_of_a_voter_who_is_blocked_no_longer_counts()
    {
        var key = await _desk.ApplyAsync();
        await _desk.VoteAsync(key, _desk.Amina);
        await Office.DoAsync(new BlockUser(_desk.Amina.User, "Took a bribe"));
        Assert.Equal(Draft, await _desk.VoteAsync(key, _desk.Beth));
        Assert.Equal(VoteStanding.NotCounted, (await _desk.ReviewAsync(key)).Votes[0].Standing);
        Assert.Equal(LoanStatus.Approved, await _desk.VoteAsync(key, _desk.Chege));
    }

    [Fact]
    public async Task Voters_whom_one_admin_has_invited_have_one_vote_until_they_are_confirmed()
    {
        var one = await CommitteeDesk.VoterAsync(Office, "Dan Otieno", isConfirmed: false);
        var other = await CommitteeDesk.VoterAsync(Office, "Eve Atieno", isConfirmed: false);
        await ReplaceAsync(new([new(Kes("50000"), 2)], [CommitteeDesk.SeatOf(one), CommitteeDesk.SeatOf(other)]));
        var key = await _desk.ApplyAsync();
        await _desk.VoteAsync(key, one);
        Assert.Equal(Draft, await _desk.VoteAsync(key, other));
        Assert.Equal(Codes.Forbidden, await CodeAsync(new ConfirmAdmin(other.User), Office.Admin));
        Assert.Equal(2, (await Office.AskAsync(new ListUnconfirmedAdmins(), Office.Operator)).TotalCount);

        await _host.Node.AdvanceAsync(TimeSpan.FromMinutes(1));
        await Office.DoAsync(new ConfirmAdmin(other.User), Office.Operator);
        Assert.Equal(1, (await _desk.ReviewAsync(key)).VotesCounted);
        Assert.Equal(LoanStatus.Approved, await _desk.VoteAsync(key, other));
    }

    [Fact]
    public async Task A_voter_waits_a_day_after_a_reset()
    {
        var key = await _desk.ApplyAsync();
        await Office.DoAsync(new ResetSecondFactor(_desk.Amina.User));
        Assert.Contains("has reset", (await Office.RefusalAsync(new ApproveLoan(key), _desk.Amina)).Message);
        await _desk.PassAsync(days: 1);
        Assert.Equal(Draft, await _desk.VoteAsync(key, _desk.Amina));
    }

    [Fact]
    public async Task Nobody_votes_on_their_own_loan()
    {
        var own = await Office.BorrowerAsync("Mama Otieno");
        var namesake = await _desk.ApplyAsync(await Office.BorrowerAsync("SAID Amina"));
        Assert.Contains("your own loan", (await Office.RefusalAsync(new ApproveLoan(namesake), _desk.Amina)).Message);

        await ReplaceAsync(
            _desk.Committee with { Voters = _desk.Committee.Voters.SetItem(0, new(_desk.Amina.User, own.Id)) });
        Assert.Equal(Codes.Forbidden, await CodeAsync(new ApproveLoan(await _desk.ApplyAsync(own)), _desk.Amina));
        Assert.Equal(Draft, await _desk.VoteAsync(namesake, _desk.Amina));
    }

    [Theory, InlineData("Dan Otieno"), InlineData("Dan K. Otieno")]
    public async Task A_voter_is_recognized_without_the_middle_name_or_with_a_shortened_one(string borrower)
    {
        var voter = await CommitteeDesk.VoterAsync(Office, "Dan Kiprono Otieno");
        await ReplaceAsync(new([new(Kes("50000"), 1)], [CommitteeDesk.SeatOf(voter)]));
        var key = await _desk.ApplyAsync(await Office.BorrowerAsync(borrower), "90000");
        Assert.Contains("your own loan", (await Office.RefusalAsync(new ApproveLoan(key), voter)).Message);
    }

    [Fact]
    public async Task Each_voter_needs_a_borrowers_account_or_the_statement_that_there_is_none()
    {
        var unasked = _desk.Committee with { Voters = _desk.Committee.Voters.SetItem(0, new(_desk.Amina.User)) };
        Assert.Equal("committee.voters", (await Office.RefusalAsync(new SetCreditCommittee(unasked))).Field);
    }

    [Fact]
    public async Task A_looser_committee_takes_a_second_person_and_a_stricter_one_counts_at_once()
    {
        Assert.True(await Office.DoAsync(new SetCreditCommittee(_desk.Committee with { Tiers = [new(Kes("9"), 3)] })));
        var agent = CommitteeDesk.SeatOf(Office.Agent.Caller);
        var withAgent = _desk.Committee with { Voters = _desk.Committee.Voters.Add(agent) };
        Assert.Equal(Codes.Validation, await CodeAsync(new SetCreditCommittee(withAgent), Office.Admin));

        Assert.False(await Office.DoAsync(new SetCreditCommittee(new([], []))));
        var confirm = new ConfirmProposal(Assert.Single((await Office.AskAsync(new ListProposals())).Edges).Node.Id);
        Assert.Equal(Codes.Forbidden, await CodeAsync(confirm, await Office.AdminAsync(Office.Admin)));
        Assert.NotNull(await Office.AskAsync(new GetCreditCommittee()));
        await Office.DoAsync(confirm, Office.SecondAdmin);
        Assert.Null(await Office.AskAsync(new GetCreditCommittee()));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(4)]
    public async Task A_credential_that_is_revoked_while_the_committee_waits_stops_the_approval(int days)
    {
        var member = await Office.BorrowerAsync();
        var key = await _desk.ApplyAsync(member);
        await _desk.VoteAsync(key, _desk.Amina);
        var credential = (await Office.AskAsync(new ListIssued(member.Id))).Edges.Single().Node;
        var request = PresentationGateway.IdOf(Office.Tenant, (await Office.LoanAsync(key)).ResultId!);
        Assert.Equal(credential.ExpiresAt, (await _host.Node.Presentations.Find(request))!.CredentialsExpireAt);
        await Office.DoAsync(new RevokeVC(credential.Id, Enum.GetValues<StatusReason>()[0]));
        if (days > 0)
            await _desk.PassAsync(days);

        Assert.Equal(Codes.VcRevoked, await CodeAsync(new ApproveLoan(key), _desk.Beth));
        Assert.Equal(Codes.VcRevoked, Assert.Single((await _desk.ReviewAsync(key)).Obstacles).Code);
    }

    [Fact]
    public async Task Another_loan_that_is_taken_while_the_committee_waits_stops_the_approval()
    {
        var member = await Office.BorrowerAsync();
        var key = await _desk.ApplyAsync(member);
        await _desk.VoteAsync(key, _desk.Amina);
        await _desk.PassAsync(days: 2);
        await ImportAsync(member);

        var refusal = await Office.RefusalAsync(new ApproveLoan(key), _desk.Beth);
        Assert.Contains("another loan", Assert.Single(refusal.Reasons));
    }

    [Fact]
    public async Task An_application_ends_after_the_days_of_its_own_time_even_if_the_project_has_fewer_now()
    {
        var key = await _desk.ApplyAsync();
        await Office.DoAsync(new ModifyProjectParams(_desk.Project, new() { DecisionDays = 0 }));
        var hurried = await _desk.ApplyAsync();
        await _desk.PassAsync(days: 14);
        Assert.Equal(Cancelled, (await Office.LoanAsync(hurried)).Status);
        Assert.Equal(Draft, await _desk.VoteAsync(key, _desk.Amina));
        await _desk.PassAsync(days: 1);
        Assert.Equal(Cancelled, (await Office.LoanAsync(key)).Status);
        var tooLong = new ModifyProjectParams(_desk.Project, new() { DecisionDays = 31 });
        Assert.Equal(Codes.Validation, await CodeAsync(tooLong, Office.Admin));
    }

    [Fact]
    public async Task A_fixed_fee_makes_a_lower_offer_dearer_and_the_cap_refuses_it()
    {
        var lender = await FoundAsync(Office.Gate, number: 1);
        _desk = await CommitteeDesk.OpenAsync(lender, usual => CommitteeDesk.Charged(usual) with
        {
            DisbursementFeeRate = RateE4.Zero,
            DisbursementFeeFixed = Kes("1500"),
        });
        var version = (int)_host.Node.FindOrganization(lender.Tenant)!.Version;
        await Office.DoAsync(new UpdateOrganization(new() { YearlyRateMax = RateE4.FromPercent(28) }, version));
        Assert.Equal((27.34, 29.25), (YearlyRateOf(80_000), YearlyRateOf(60_000)));
        var key = await _desk.ApplyAsync();

        var refusal = await Office.RefusalAsync(new ApproveLoan(key, Kes("60000")), _desk.Amina);
        Assert.Contains("above the cap of 28 %", Assert.Single(refusal.Reasons));
        Assert.True(YearlyRateOf(71_000) > 28 && YearlyRateOf(72_000) < 28);
        Assert.Equal(Codes.LimitExceeded, await CodeAsync(new ApproveLoan(key, Kes("71000")), _desk.Amina));
        var loan = await Office.DoAsync(new ApproveLoan(key, Kes("72000")), _desk.Amina);
        Assert.Equal(Kes($"{72_000 - 1_500 - 300 - 720}"), loan.PayoutAmount);

        // The rate at which twelve instalments at 1.5 % a month are worth what the borrower gets.
        static double YearlyRateOf(double amount)
        {
            var instalment = amount * 0.015 / (1 - Math.Pow(1.015, -12));
            var received = amount - 1_500 - 300 - (amount / 100);
            var monthly = 0.015;
            while (instalment * (1 - Math.Pow(1 + monthly, -12)) / monthly > received)
                monthly += 1e-8;
            return Math.Round((Math.Pow(1 + monthly, 12) - 1) * 100, 2);
        }
    }

    [Fact]
    public async Task Two_votes_at_once_approve_the_loan()
    {
        var key = await _desk.ApplyAsync();
        var answers = await Task.WhenAll(_desk.VoteAsync(key, _desk.Amina), _desk.VoteAsync(key, _desk.Beth));
        Assert.Equal([Draft, LoanStatus.Approved], answers.Order());
    }

    [Fact]
    public async Task An_organization_moves_in_mid_vote_and_an_erasure_takes_the_reasons()
    {
        var member = await Office.BorrowerAsync();
        var key = await _desk.ApplyAsync(member);
        var on = (await Office.DoAsync(new ApproveLoan(key, Kes("60000"), Reason: "Her son is ill"), _desk.Amina))
            .AppliedOn;
        await _host.Node.IdleAsync();
        Assert.DoesNotContain(_host.Rows(), row => row.Contains("Her son", StringComparison.Ordinal));

        await using var next = new TestHost();
        TestMove.Run(_host.Place, Office.Tenant, next.Place, _host.Clock);
        await next.StartAsync();
        _desk = _desk with { Lender = next.Find(Office) };
        await _desk.PassAsync(days: 2);
        Assert.Equal(
            LoanStatus.Approved, (await Office.DoAsync(new ApproveLoan(key, OfferVersion: 1), _desk.Beth)).Status);
        Assert.Equal(DecisionOutcome.Waiting, (await MinuteAsync(on)).Outcome);
        Assert.Equal("Her son is ill", (await MinuteAsync(on.AddDays(2))).Votes[0].Reason);

        await Office.DoAsync(new CancelLoan(key, "Not needed"));
        await next.Node.IdleAsync();
        await Office.DoAsync(new EraseUser(member.Id));
        Assert.Null((await MinuteAsync(on)).Votes[0].Reason);
    }

    [Fact]
    public async Task An_admin_of_another_organization_is_refused_as_a_voter_who_does_not_exist()
    {
        var neighbour = await FoundAsync(Office.Gate, number: 1, hasProject: false);
        Assert.Equal(await RefusalAsync(new(Ids.NewRandom())), await RefusalAsync(neighbour.Admin.User));

        async Task<string> RefusalAsync(ActorId voter) => (await Office.RefusalAsync(
            new SetCreditCommittee(new([new(Kes("50000"), 1)], [new(voter, IsNoBorrower: true)])), Office.Admin))
            .Message.Replace(voter.Value, "");
    }

    private async Task<string> CodeAsync<T>(Command<T> command, Caller by) =>
        (await Office.RefusalAsync(command, by)).Code;

    private async Task<Minute> MinuteAsync(DateOnly on) =>
        Assert.Single((await Office.AskAsync(new ListMinutes(on, on))).Edges).Node;

    private async Task ReplaceAsync(CreditCommittee committee)
    {
        Assert.False(await Office.DoAsync(new SetCreditCommittee(committee)));
        Assert.True(await Office.DoAsync(new SetCreditCommittee(committee), Office.SecondAdmin));
    }

    private async Task ImportAsync(Member member)
    {
        var today = _host.Clock.Today;
        var list = "Phone,Loan amount,Date issued,Term,Principal balance,Next due date\n"
            + $"{member.Phone},12000,{today.AddDays(-1):O},12,12000,{today.AddDays(29):O}";
        var form = ImportForm.Of(_ => null) with { IsDryRun = false, ProjectKey = Office.Project, On = today };
        await Office.ImportLoansAsync(list, form);
    }
}
