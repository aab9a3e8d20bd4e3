using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>
/// A project that would approve by itself, with 14 days to decide. Three elected auditors vote: two from 50,000, and
/// all from 200,000.
/// </summary>
internal sealed record CommitteeDesk(Lender Lender, ProjectKey Project, Caller Amina, Caller Beth, Caller Chege)
{
    public CreditCommittee Committee => new(
        [new(Kes("50000"), 2), new(Kes("200000"), 3)], [SeatOf(Amina), SeatOf(Beth), SeatOf(Chege)]);

    public static Voter SeatOf(Caller voter) => new(voter.User, IsNoBorrower: true);

    /// <summary>With 20 % tax on the fee, and a premium of 1 %.</summary>
    public static LoanTerms Charged(LoanTerms terms) => terms with
    {
        Charges =
        [
            new() { Kind = ChargeKind.Tax, Rate = RateE4.FromPercent(20), Base = ChargeBase.Fee },
            new() { Kind = ChargeKind.Insurance, Rate = RateE4.FromPercent(1) },
        ],
    };

    public static async Task<CommitteeDesk> OpenAsync(Lender lender, Func<LoanTerms, LoanTerms>? terms = null)
    {
        var desk = new CommitteeDesk(lender, await ProjectAsync(lender, terms), await VoterAsync(lender, "Amina Said"),
            await VoterAsync(lender, "Beth Wairimu"), await VoterAsync(lender, "Chege Kamau"));
        Assert.True(await lender.DoAsync(new SetCreditCommittee(desk.Committee)));
        return desk;
    }

    /// <summary>Pays out a lower offer of one voter, in the lender's own project.</summary>
    public static async Task LendLessAsync(Lender lender, string asked, string offered)
    {
        var voter = await VoterAsync(lender, "Amina Said");
        var desk = new CommitteeDesk(lender, lender.Project, voter, voter, voter);
        await lender.DoAsync(new SetCreditCommittee(new([new(Kes(asked), 1)], [SeatOf(voter)])));
        await lender.DoAsync(new ModifyProjectParams(lender.Project, new() { DecisionDays = 14 }));
        var member = await lender.BorrowerAsync();
        var key = (await lender.ApplyAsync(member, lender.Project, asked)).Key;
        await desk.VoteAsync(key, voter, offered);
        await desk.SignAsync(key, member);
        await desk.PayOutAsync(key);
    }

    /// <summary>An auditor whom the first admin has invited.</summary>
    public static async Task<Caller> VoterAsync(Lender lender, string name, bool isConfirmed = true)
    {
        var email = $"{Ids.NewRandom()}@ahero.example";
        var invited =
            await lender.DoAsync(new AddMember(new() { Type = UserType.Auditor, Name = name, Email = email }));
        await lender.DoAsync(new RegisterInvited(email, invited.Otp!, ApiClient.Password), Caller.Public);
        if (isConfirmed)
            await lender.DoAsync(new ConfirmAdmin(invited.User.Id), lender.SecondAdmin);
        return new(Role.Auditor, invited.User.Id, lender.Tenant, "test");
    }

    public async Task PassAsync(int days)
    {
        var node = Lender.Gate.Node;
        var today = await node.Dates.OfAsync(Lender.Tenant);
        await node.AdvanceAsync(TimeSpan.FromDays(days));
        await new EndOfDay(node, Lender.Tenant).CloseAsync(today!.Value.AddDays(days - 1));
    }

    public async Task<LoanKey> ApplyAsync(Member? member = null, string amount = "80000") =>
        (await Lender.ApplyAsync(member ?? await Lender.BorrowerAsync(), Project, amount, 12)).Key;

    /// <summary>Pays out a loan that is too small for votes.</summary>
    public async Task LendAsync(string amount)
    {
        var member = await Lender.BorrowerAsync();
        var key = await ApplyAsync(member, amount);
        await SignAsync(key, member);
        await PayOutAsync(key);
    }

    public async Task<LoanStatus> VoteAsync(LoanKey key, Caller voter, string? amount = null) =>
        (await Lender.DoAsync(new ApproveLoan(key, amount is null ? null : Kes(amount)), voter)).Status;

    public async Task<ApplicationReview> ReviewAsync(LoanKey key) =>
        (await Lender.AskAsync(new GetApplicationReview(key)))!;

    public async Task SignAsync(LoanKey key, Member member) => await Lender.DoAsync(
        new SignLoan(key, (await Lender.AskAsync(new GetLoanAgreement(key)))!.Hash, Pin), member.Caller);

    public async Task<Money> PayOutAsync(LoanKey key)
    {
        var payout = await Lender.DoAsync(new AddDisbursement(key));
        await Lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: Ids.NewRandom()[..9]), Lender.SecondAdmin);
        return payout.Facts.Amount;
    }

    private static async Task<ProjectKey> ProjectAsync(Lender lender, Func<LoanTerms, LoanTerms>? terms)
    {
        var usual = (await lender.AskAsync(new GetProject(lender.Project)))!;
        var plain = new LoanTerms
        {
            Type = LoanType.Declining,
            InterestRate = RateE4.FromPercent(18),
            DisbursementFeeRate = RateE4.FromPercent(2),
            CurrencyMultiple = 100,
        };
        var key = (await lender.DoAsync(new CreateProject(usual.Offer with
        {
            Name = "Business loan",
            IsPublic = true,
            LoanMinAmount = Kes("5000"),
            LoanMaxAmount = Kes("300000"),
            DecisionDays = 14,
            LoanTerms = terms?.Invoke(plain) ?? plain,
        }))).Key;
        await lender.DoAsync(new AddProjectFunding(key, usual.Funding[0].Source));
        await lender.DoAsync(new ActivateProject(key));
        var today = await lender.Gate.Node.Dates.OfAsync(lender.Tenant);
        await lender.DoAsync(new Fund(
            key, new() { SourceId = "own", Amount = Kes("1000000"), Proof = "CAPITAL2", ValueDate = today!.Value }));
        return key;
    }
}
