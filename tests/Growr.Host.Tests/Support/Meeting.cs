using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Sheets;
using Growr.Features.Tenancy;
using Growr.Node.Jobs;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Support;

/// <summary>
/// A group whose members each borrowed 10,000 today, at 26 % flat for 20 weeks. Each owes 550 a week, the late fee is
/// 50, and the agent's cash is limited to 5,000.
/// </summary>
internal sealed class Meeting(Lender lender)
{
    public Lender Lender => lender;
    public Caller Agent => lender.Agent.Caller;
    public List<Member> Members { get; } = [];
    public List<LoanKey> Loans { get; } = [];
    public GroupView Group { get; private set; } = null!;

    public static async Task<Meeting> GatherAsync(
        Lender lender, int members = 3, string? sharedName = null, int depositPercent = 0)
    {
        var (meeting, project) = (new Meeting(lender), await ProjectAsync(lender, depositPercent));
        for (var number = 0; number < members; number++)
        {
            var member = await lender.BorrowerAsync(
                sharedName ?? $"Halima Njeri {(char)('A' + number % 26)}{number / 26}");
            var key = (await lender.ApplyAsync(member, project, "10000", 20)).Key;
            var agreement = await lender.AskAsync(new GetLoanAgreement(key), member.Caller);
            await lender.DoAsync(new SignLoan(key, agreement!.Hash, Pin), member.Caller);
            var payout = await lender.DoAsync(new AddDisbursement(key));
            await lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: Ids.NewRandom()), lender.SecondAdmin);
            meeting.Members.Add(member);
            meeting.Loans.Add(key);
        }
        await LimitAsync(lender, Kes("5000"));
        meeting.Group = await meeting.GroupAsync("Tuesday", meeting.Members);
        return meeting;
    }

    public static Task LimitAsync(Lender lender, Money max) => lender.DoAsync(new UpdateOrganization(
        new() { AgentCashMax = max, HelpContact = "Call 0711 000 002 or come to the office" },
        (int)lender.Gate.Node.FindOrganization(lender.Tenant)!.Version));

    public Task<GroupView> GroupAsync(string name, params IEnumerable<Member> members) =>
        lender.DoAsync(new SaveGroup(new(name, Agent.User, [.. members.Select(one => one.Id)])));

    public Task<DateOnly> TodayAsync() => lender.Gate.Node.TodayAsync(lender.Tenant);

    public async Task<ShownSheet> OpenAsync(int inDays = 0, Caller? by = null, GroupView? group = null) =>
        await lender.DoAsync(new OpenSheet((group ?? Group).Id, (await TodayAsync()).AddDays(inDays)), by ?? Agent);

    /// <summary>The amounts are in the order of <see cref="Loans"/>.</summary>
    public SubmitSheet Filled(ShownSheet sheet, params int[] paid) => new(
        sheet.Id, [.. Loans.Zip(paid, (loan, one) => new SheetAmount(loan, Kes($"{one}")))], Kes($"{paid.Sum()}"));

    public Task<ShownSheet> SendAsync(ShownSheet sheet, params int[] paid) => DoAsync(Filled(sheet, paid), Agent);

    /// <summary>Answers with the sheet as it is once the node has nothing more to do.</summary>
    public async Task<ShownSheet> DoAsync(Command<ShownSheet> command, Caller? by = null)
    {
        var id = (await lender.DoAsync(command, by)).Id;
        await lender.Gate.Node.IdleAsync();
        return (await lender.AskAsync(new GetSheet(id)))!;
    }

    public async Task<ShownSheet> CorrectAsync(ShownSheet sheet, int member, int paid)
    {
        await DoAsync(new CorrectSheet(sheet.Id, Loans[member], Kes($"{paid}"), "Her schedule is signed."));
        return await DoAsync(await lender.ApprovalAsync(sheet.Id), lender.SecondAdmin);
    }

    public async Task<AgentCash> CashAsync() => (await lender.AskAsync(new ListAgentCash(), Agent)).Edges[0].Node;

    private static async Task<ProjectKey> ProjectAsync(Lender lender, int depositPercent)
    {
        var like = (await lender.AskAsync(new GetProject(lender.Project)))!.Offer;
        var key = (await lender.DoAsync(new CreateProject(like with
        {
            Name = "Market women",
            LoanMaxDuration = 20,
            DebtSharing = depositPercent > 0 ? DebtSharing.Community : like.DebtSharing,
            LoanTerms = new()
            {
                Type = LoanType.Flat,
                InterestRate = RateE4.FromPercent(26),
                PeriodUnit = PeriodUnit.Week,
                DayCount = DayCount.Actual364,
                RiskDepositRate = RateE4.FromPercent(depositPercent),
                Penalty = new() { LateFee = Kes("50") },
            },
        }))).Key;
        var own = OwnSource.For(like);
        await lender.DoAsync(new AddProjectFunding(key, own));
        await lender.DoAsync(new ActivateProject(key));
        await lender.DoAsync(new Fund(
            key, new() { SourceId = own.Id, Amount = Kes("900000"), Proof = "MARKET", ValueDate = like.StartDate }));
        return key;
    }
}
