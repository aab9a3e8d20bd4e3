using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Host.Demo;
using Growr.Node.Running;

namespace Growr.Benchmarks.Workloads.Sizes;

/// <summary>
/// An organization with as many running loans as asked for, each with six cash repayments. One agent visits all
/// borrowers.
/// </summary>
internal sealed class Cooperative(GrowrNode node, TenantId tenant)
{
    public const string AdminsAddress = "admin@cooperative.example";

    private const int LoansOfProject = 500;
    private const int Repayments = 6;
    private const int AtATime = 16;

    private static readonly Currency Kes = Currency.Parse("KES");

    // The business date is that of UTC, whatever the hour.
    public static Organization Named(string name) =>
        new()
        {
            Id = new TenantId(Ids.NewOrdered()),
            Name = name,
            LegalName = $"{name} Cooperative",
            Kind = OrganizationKind.Cooperative,
            Country = "KE",
            Locale = "en",
            TimeZone = "Etc/UTC",
            Currency = Kes,
        };

    /// <summary>Known after <see cref="LendAsync(int)"/>.</summary>
    public string AdminsCode { get; private set; } = "";

    /// <returns>The agent.</returns>
    public async Task<ActorId> LendAsync(int loans)
    {
        var clock = new DemoClock(TimeProvider.System.GetUtcNow());
        var stage = await Stage.OpenAsync(node, clock, tenant);
        using var cast = new Cast(node.Verifiers.SignerOf(tenant), clock.GetUtcNow());
        await cast.BeTrustedAsync(stage);
        for (var made = 0; made < loans; made += LoansOfProject)
        {
            var visits = new Visits(stage, await OpenProjectAsync($"Project {(made / LoansOfProject) + 1}"));
            var until = Math.Min(loans, made + LoansOfProject);
            await Parallel.ForAsync(made, until, new ParallelOptions { MaxDegreeOfParallelism = AtATime }, async (i, _) =>
            {
                Person person;
                lock (cast)
                {
                    // Wallets sign with it, and the node takes nothing old.
                    clock.Advance(TimeProvider.System.GetUtcNow() - clock.GetUtcNow());
                    // People with one birth date who share two parts of a name would apply one at a time.
                    person = cast.Member($"Member{i}", clock.GetUtcNow());
                }
                using (person)
                    await LendAsync(visits, person);
            });
            await Console.Error.WriteLineAsync($"{until} loans");
        }
        var admin = new NewMember { Type = UserType.OriginatorAdmin, Name = "Admin", Email = AdminsAddress };
        AdminsCode = (await stage.DoAsync(stage.Admin, new AddMember(admin))).Otp!;
        return stage.Agent.User;
    }

    private static async Task LendAsync(Visits visits, Person person)
    {
        var loan = await visits.ApplyAsync(person, Money.Parse("20000", Kes), duration: 12);
        await visits.PayOutAsync(loan);
        for (var i = 0; i < Repayments; i++)
            await visits.RepayAsync(loan, Money.Parse("1500", Kes));
    }

    private async Task<ProjectKey> OpenProjectAsync(string name)
    {
        var (project, amount) = (new ProjectKey(Ids.NewRandom()), Money.Parse("50000000", Kes));
        var (id, admin) = (ProjectGateway.IdOf(tenant, project), new ActorId("admin"));
        if (await node.Dates.OfAsync(tenant) is null)
            (await node.Dates.OpenAsync(node.FindOrganization(tenant)!, Next(), ActorId.System)).OrThrow();
        var today = (await node.Dates.OfAsync(tenant))!.Value;
        (await node.Entities.Send(new ProjectCommands.CreateProject(id, Next(), admin, new ProjectOffer
        {
            Name = name,
            IsPublic = true,
            StartDate = today,
            EndDate = today.AddYears(60),
            Amount = amount,
            EligibilityCriteria = Cast.Criteria,
            LoanMinDuration = 3,
            LoanMaxDuration = 12,
            LoanMinAmount = Money.Parse("5000", Kes),
            LoanMaxAmount = Money.Parse("50000", Kes),
            LoanTerms = new LoanTerms { Type = LoanType.Declining, InterestRate = RateE4.FromPercent(18) },
        }))).OrThrow();
        (await node.Entities.Send(new ProjectCommands.AddProjectFunding(id, Next(), admin, new FundingSource
        {
            Id = "own",
            Type = FundingType.Bank,
            NetworkName = FundingNetwork.Bank,
            TokenName = Kes.Code,
            Tranche = Tranche.Junior,
            FundingMinAmount = Money.Parse("100", Kes),
            FundingMaxAmount = amount,
        }))).OrThrow();
        (await node.Entities.Send(new ProjectCommands.ActivateProject(id, Next(), admin, today))).OrThrow();
        (await node.Funding.Fund(new FundingCommands.Fund(
            FundingGateway.IdOf(tenant, project), Next(), admin, new FundingKey(Ids.NewRandom()), "own", amount,
            FundingKind.Principal, InvestorRef: null, IntentId: null, $"{name} {project}", today))).Reply.OrThrow();
        return project;
    }

    private static CommandId Next() => new(Ids.NewOrdered());
}
