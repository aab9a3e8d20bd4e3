using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Funding;
using Growr.Features.Loans;

namespace Growr.Host.Demo.Network;

/// <summary>A cooperative with one project, on a node of its own.</summary>
internal sealed class DemoLender(DemoNode node, Stage stage, ProjectKey project)
{
    public const string SeniorSource = Investment.Source;
    public const int Months = 4;

    private readonly Visits _visits = new(stage, project);
    private readonly List<Borrowed> _loans = [];

    public DemoNode Node => node;

    public Stage Stage => stage;

    public ProjectKey Project => project;

    public string Did { get; } = stage.Node.Identities.KeyOf(stage.Tenant).Did();

    public int Loans => _loans.Count;

    public Money Collected { get; private set; } = Shillings.Of(0);

    /// <summary>Founds the cooperative on a running node, and opens its project with capital of its own.</summary>
    public static async Task<DemoLender> OpenAsync(
        DemoNode node, DemoClock clock, PublicProfile profile, ProjectOffer offer, int capital)
    {
        var tenant = new TenantId(Ids.NewOrdered());
        await node.Gate.Node.AddOrganizationAsync(
            DemoCommand.Cooperative(tenant, 0) with { Name = node.Name, LegalName = $"{node.Name} Cooperative Ltd" });
        var stage = await Stage.OpenAsync(node.Gate.Node, clock, tenant);
        await stage.ChangeAsync(new() { PublicProfile = profile });
        var lender = new DemoLender(node, stage, await Story.OpenProjectAsync(stage, offer));
        await lender.BookAsync("own", Shillings.Of(capital), intent: null);
        return lender;
    }

    public async Task StartAgainAsync(DemoClock clock, NetworkSettings? network)
    {
        await node.StartAsync(clock, network);
        stage.MoveTo(node.Gate, clock);
    }

    public Task BookAsync(string source, Money amount, IntentId? intent) =>
        stage.DoAsync(stage.Admin, new Fund(project, new IncomingFunding
        {
            SourceId = source,
            IntentId = intent?.Value,
            Amount = amount,
            Proof = $"RF18 {source}",
            ValueDate = stage.Today,
        }));

    public async Task LendAsync()
    {
        using var cast = new Cast(stage.Node.Verifiers.SignerOf(stage.Tenant), stage.Now);
        await cast.BeTrustedAsync(stage);
        foreach (var (at, person) in cast.Members.Index())
        {
            _loans.Add(await _visits.ApplyAsync(person, Shillings.Of(14_000 + (2_000 * at)), Months));
            await _visits.PayOutAsync(_loans[^1]);
        }
        await _visits.DrawCashAsync();
    }

    /// <summary>Goes to a day, on which so many borrowers pay what is due.</summary>
    public async Task CollectAsync(DateOnly day, int borrowers)
    {
        await stage.TurnToAsync(day);
        foreach (var loan in _loans.Take(borrowers))
        {
            Collected += (await stage.AskAsync(stage.Admin, new GetLoan(loan.Key)))!.AmountDue!.Value;
            await _visits.RepayAsync(loan);
        }
        await _visits.BankCashAsync();
        await stage.Books.CaughtUpAsync();
    }

    /// <summary>Pays an investor what the contract gives of these kinds.</summary>
    public async Task PayBackAsync(IntentId intent, params FundingKind[] kinds)
    {
        var plan = await stage.AskAsync(stage.Admin, new PlanRepayment(project));
        var owed = plan!.Lines.Single(line => line.IntentId == intent.Value);
        foreach (var kind in kinds)
            await stage.DoAsync(stage.Admin, new Refund(project, new OutgoingFunding
            {
                SourceId = SeniorSource,
                IntentId = intent.Value,
                Kind = kind,
                Amount = kind == FundingKind.Yield ? owed.Yield : owed.Principal,
                Proof = $"RF19 {kind} {stage.Today:MMdd}",
                ValueDate = stage.Today,
            }));
    }
}
