using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Host.Demo;
using Growr.Host.Node;

namespace Growr.Benchmarks.Workloads.Sizes;

/// <summary>An organization with as many running loans as asked for, each with six cash repayments, made through the gateways of its node.</summary>
internal sealed class Cooperative(GrowrNode node, TenantId tenant)
{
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

    /// <summary>Opens one funded project, without loans.</summary>
    public Task OpenAsync() =>
        OpenProjectAsync(new Stage(node, new DemoClock(TimeProvider.System.GetUtcNow()), tenant), "First project");

    public async Task LendAsync(int loans)
    {
        var clock = new DemoClock(TimeProvider.System.GetUtcNow());
        using var cast = new Cast(node.Verifiers.SignerOf(tenant), clock.GetUtcNow());
        Trust(cast, clock.GetUtcNow());
        for (var made = 0; made < loans; made += LoansOfProject)
        {
            var project = await OpenProjectAsync(
                new Stage(node, clock, tenant),
                $"Project {(made / LoansOfProject) + 1}"
            );
            await Parallel.ForAsync(
                0,
                Math.Min(LoansOfProject, loans - made),
                new ParallelOptions { MaxDegreeOfParallelism = AtATime },
                async (i, _) =>
                {
                    using var person = cast.Member($"Member {i}", clock.GetUtcNow());
                    await LendAsync(new LoanDesk(new Stage(node, clock, tenant), project), person);
                }
            );
            await Console.Error.WriteLineAsync($"{Math.Min(loans, made + LoansOfProject)} loans");
        }
    }

    private static async Task LendAsync(LoanDesk desk, Person person)
    {
        var (loan, declined) = await desk.ApplyAsync(person, Money.Parse("20000", Kes), duration: 12);
        if (declined is not null)
            throw new InvalidOperationException(
                $"An application was declined: {declined.Message} {string.Join("; ", declined.Reasons)}"
            );
        await desk.PayOutAsync(loan);
        for (var i = 0; i < Repayments; i++)
            await desk.RepayAsync(loan, Money.Parse("1500", Kes));
    }

    private void Trust(Cast cast, DateTimeOffset now)
    {
        node.Verifiers.Trust(
            tenant,
            [
                .. new[]
                {
                    (cast.Cooperative, "community-membership"),
                    (cast.Registry, "kyc"),
                    (cast.MobileMoney, "financial-data"),
                }.Select(one => new TrustedIssuer(
                    one.Item1.Did,
                    [one.Item2],
                    IssuerLevel.Local,
                    now.AddYears(-5),
                    ValidUntil: null,
                    Projects: []
                )),
            ]
        );
        foreach (var issuer in (Issuer[])[cast.Cooperative, cast.Registry, cast.MobileMoney])
            node.Verifiers.KeepStatusList(issuer.StatusUri, issuer.StatusToken(now.AddYears(-1)));
    }

    private static async Task<ProjectKey> OpenProjectAsync(Stage stage, string name)
    {
        var (project, amount) = (new ProjectKey(Ids.NewRandom()), Money.Parse("50000000", Kes));
        var id = ProjectGateway.IdOf(stage.Tenant, project);
        await stage.DoAsync(
            new BusinessDayCommands.OpenDays(
                BusinessDay.IdOf(stage.Tenant),
                new CommandId("first-day"),
                ActorId.System,
                stage.Today
            )
        );
        await stage.DoAsync(
            new ProjectCommands.CreateProject(
                id,
                Stage.NewCommand(),
                Stage.Admin,
                new ProjectOffer
                {
                    Name = name,
                    IsPublic = true,
                    StartDate = stage.Today,
                    EndDate = stage.Today.AddYears(60),
                    Amount = amount,
                    EligibilityCriteria = Cast.Criteria,
                    LoanMinDuration = 3,
                    LoanMaxDuration = 12,
                    LoanMinAmount = Money.Parse("5000", Kes),
                    LoanMaxAmount = Money.Parse("50000", Kes),
                    LoanTerms = new LoanTerms { Type = LoanType.Declining, InterestRate = RateE4.FromPercent(18) },
                }
            )
        );
        await stage.DoAsync(
            new ProjectCommands.AddProjectFunding(
                id,
                Stage.NewCommand(),
                Stage.Admin,
                new FundingSource
                {
                    Id = "own",
                    Type = FundingType.Bank,
                    NetworkName = FundingNetwork.Bank,
                    TokenName = Kes.Code,
                    Tranche = Tranche.Junior,
                    FundingMinAmount = Money.Parse("100", Kes),
                    FundingMaxAmount = amount,
                }
            )
        );
        await stage.DoAsync(new ProjectCommands.ActivateProject(id, Stage.NewCommand(), Stage.Admin, stage.Today));
        Stage.Granted(
            (
                await stage.Node.Funding.Fund(
                    new FundingCommands.Fund(
                        FundingGateway.IdOf(stage.Tenant, project),
                        Stage.NewCommand(),
                        Stage.Admin,
                        new FundingKey(Ids.NewRandom()),
                        "own",
                        amount,
                        FundingKind.Principal,
                        InvestorRef: null,
                        IntentId: null,
                        $"{name} {project}",
                        stage.Today
                    )
                )
            ).Reply
        );
        return project;
    }
}
