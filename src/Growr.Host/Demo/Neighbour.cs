using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Investing;

namespace Growr.Host.Demo;

/// <summary>A small lender that shares the node of a served demo. It does all its business once a month.</summary>
internal sealed class Neighbour(NeighbourPlan plan, Stage stage, ProjectKey project, IDemoInvestor investor)
{
    // A project's figures are published only with five borrowers behind them.
    private static readonly int[] Amounts = [18_000, 24_000, 30_000, 21_000, 27_000];

    private readonly Visits _visits = new(stage, project);
    private readonly List<Borrowed> _loans = [];
    private Investment _investment = null!;
    private DateOnly _capitalDueOn;

    public NeighbourPlan Plan => plan;

    public Stage Stage => stage;

    /// <summary>Founds it, takes the investor's capital, and pays out its first loans.</summary>
    public static async Task<Neighbour> OpenAsync(NeighbourPlan plan, Stage host, IDemoInvestor investor)
    {
        var namesakes = host.Node.Organizations.Count(other => other.LegalName == plan.LegalName);
        var organization = DemoCommand.Cooperative(new(Ids.NewOrdered()), 0) with
        {
            Name = namesakes == 0 ? plan.Name : $"{plan.Name} {namesakes + 1}",
            LegalName = plan.LegalName,
        };
        var stage = await host.OpenBesideAsync(organization, Names.Of(plan.NamesFrom));
        await stage.ChangeAsync(new() { PublicProfile = plan.Profile });
        await DemoProfiles.PublishLogoAsync(stage);
        var neighbour = new Neighbour(plan, stage, await OpenProjectAsync(plan, stage), investor);
        await neighbour.TakeCapitalAsync();
        var members = new List<Caller>();
        while (members.Count < Amounts.Length)
            members.Add(await stage.RegisterAsync(Names.Of(plan.NamesFrom + 1 + members.Count)));
        await neighbour.LendAsync(members);
        return neighbour;
    }

    /// <summary>Collects today's instalments. Members who have repaid borrow again.</summary>
    public async Task CollectAsync()
    {
        foreach (var loan in _loans) await _visits.RepayAsync(loan);
        await _visits.BankCashAsync();
        if (await _visits.IsRepaidAsync(_loans[0]))
            await LendAsync(_loans.ConvertAll(loan => loan.Borrower));
    }

    /// <summary>Pays what is due today. Capital that has come back is invested again.</summary>
    public async Task PayInvestorAsync()
    {
        await _investment.PayAsync(FundingKind.Yield);
        if (stage.Today < _capitalDueOn) return;
        await _investment.PayAsync(FundingKind.Principal);
        await TakeCapitalAsync();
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

    private async Task TakeCapitalAsync()
    {
        _capitalDueOn = stage.Today.AddMonths(plan.TermMonths);
        var days = Enumerable.Range(1, plan.TermMonths).Select(stage.Today.AddMonths)
            .Select(day => new SeniorDay(day, day == _capitalDueOn ? RateE4.OneHundredPercent : RateE4.Zero));
        await stage.DoAsync(stage.Admin, new SetSeniorTerms(project, new([.. days], CureDays: 30)));
        _investment = await Investment.MakeAsync(stage, project, investor, plan.Capital);
    }

    private async Task LendAsync(List<Caller> members)
    {
        var office = new SeedProject(stage, _visits);
        _loans.Clear();
        foreach (var (member, amount) in members.Zip(Amounts))
        {
            _loans.Add(await office.LendAsync(member, Shillings.Of(amount), duration: 12));
            await _visits.PayOutAsync(_loans[^1]);
        }
        await _visits.DrawCashAsync();
    }
}
