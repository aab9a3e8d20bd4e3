using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Node.Running;

namespace Growr.Host.Demo;

/// <summary>A small lender that shares the node of a served demo. It does all its business once a month.</summary>
internal sealed class Neighbour(NeighbourPlan plan, Stage stage, ProjectKey project, List<Caller> members)
{
    public const int LoanMonths = 12;

    // A project's figures are published only with five borrowers behind them.
    private static readonly int[] Amounts = [18_000, 24_000, 30_000, 21_000, 27_000];

    private readonly Visits _visits = new(stage, project);
    private readonly List<Borrowed> _loans = [];
    private Investment _investment = null!;
    private DateOnly _capitalDueOn;

    public NeighbourPlan Plan => plan;

    public Stage Stage => stage;

    /// <summary>Founds it, with capital of its own and its members.</summary>
    public static async Task<Neighbour> OpenAsync(NeighbourPlan plan, GrowrNode node, DemoClock clock)
    {
        var namesakes = node.Organizations.Count(other => other.LegalName == plan.LegalName);
        var organization = DemoCommand.Cooperative(new(Ids.NewOrdered()), 0) with
        {
            Name = namesakes == 0 ? plan.Name : $"{plan.Name} {namesakes + 1}",
            LegalName = plan.LegalName,
            ApprovalPolicy = plan == NeighbourPlan.Tailors ? ApprovalPolicy.Sole : ApprovalPolicy.Strict,
        };
        await node.AddOrganizationAsync(organization);
        var stage = await Stage.OpenAsync(node, clock, organization.Id, Names.Of(plan.NamesFrom));
        await stage.ChangeAsync(new() { PublicProfile = plan.Profile });
        await DemoProfiles.PublishLogoAsync(stage);
        var members = new List<Caller>();
        while (members.Count < Amounts.Length)
            members.Add(await stage.RegisterAsync(Names.Of(plan.NamesFrom + 1 + members.Count)));
        return new Neighbour(plan, stage, await OpenProjectAsync(plan, stage), members);
    }

    /// <summary>Collects today's instalments.</summary>
    public async Task CollectAsync()
    {
        foreach (var loan in _loans) await _visits.RepayAsync(loan);
        await _visits.BankCashAsync();
    }

    /// <summary>Pays what is due today. Capital that has come back is invested again.</summary>
    public async Task PayInvestorAsync(IDemoInvestor investor)
    {
        await _investment.PayAsync(FundingKind.Yield);
        if (stage.Today < _capitalDueOn) return;
        await _investment.PayAsync(FundingKind.Principal);
        await TakeCapitalAsync(investor);
    }

    private static async Task<ProjectKey> OpenProjectAsync(NeighbourPlan plan, Stage stage)
    {
        var offer = SeedProject.ForMembers(Story.Offer(stage.Today)) with
        {
            Name = plan.Project,
            Description = plan.Description,
            Amount = Shillings.Of(2_000_000),
            LoanTerms = plan.Terms,
            Impact = new() { Sdg = [1, 8], Sector = plan.Sector, Region = plan.Profile.Town },
        };
        var project = await Story.OpenProjectAsync(stage, offer, plan.YieldPercent);
        await stage.DoAsync(stage.Admin, new Fund(project,
            new() { SourceId = "own", Amount = Shillings.Of(180_000), Proof = "SHARES 1", ValueDate = stage.Today }));
        return project;
    }

    public async Task TakeCapitalAsync(IDemoInvestor investor)
    {
        _capitalDueOn = stage.Today.AddMonths(plan.TermMonths);
        var days = Enumerable.Range(1, plan.TermMonths).Select(stage.Today.AddMonths)
            .Select(day => new SeniorDay(day, day == _capitalDueOn ? RateE4.OneHundredPercent : RateE4.Zero));
        await stage.DoAsync(stage.Admin, new SetSeniorTerms(project, new([.. days], CureDays: 30)));
        _investment = await Investment.MakeAsync(stage, project, investor, plan.Capital);
    }

    /// <summary>Lends to all members, unless their loans are still running.</summary>
    public async Task LendAsync()
    {
        if (_loans is [var first, ..] && !await _visits.IsRepaidAsync(first)) return;
        var office = new SeedProject(stage, _visits);
        _loans.Clear();
        foreach (var (member, amount) in members.Zip(Amounts))
        {
            _loans.Add(await office.LendAsync(member, Shillings.Of(amount), LoanMonths));
            await _visits.PayOutAsync(_loans[^1]);
        }
        await _visits.DrawCashAsync();
    }
}
