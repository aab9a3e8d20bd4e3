using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Features.Funding;
using Growr.Features.Projects;
using Growr.Host.Cli;
using Growr.Node.Running;

namespace Growr.Host.Demo;

/// <summary>
/// The lending story: a project with funds, eight applications of which one is declined, seven loans paid out and
/// repaid over seven months, one of them late and one not to the end.
/// </summary>
internal sealed class Story(Stage stage, Cast cast, Output print)
{
    private const int Duration = 6;

    private static readonly int[] Amounts = [20_000, 15_000, 30_000, 24_000, 18_000, 27_000, 21_000];

    private readonly List<Borrowed> _loans = [];
    private Visits _visits = null!;

    public ProjectKey Project { get; private set; }

    public IEnumerable<LoanKey> Loans => _loans.Select(loan => loan.Key);

    /// <summary>As the one applicant who was declined has read them.</summary>
    public IReadOnlyList<string> DeclineReasons { get; private set; } = [];

    public async Task TellAsync()
    {
        print.Progress($"{stage.Today:yyyy-MM-dd}  The cooperative opens a project and activates it.");
        await cast.BeTrustedAsync(stage);
        Project = await OpenProjectAsync(stage, Offer(stage.Today));
        print.Progress($"{stage.Today:yyyy-MM-dd}  Money arrives by bank: the cooperative's own, and an investor's.");
        await FundAsync("own", 560_000, "RF18 AHERO 1");
        await FundAsync(Investment.Source, 40_000, "RF18 INVEST 7");
        _visits = new Visits(stage, Project);
        await ApplyAllAsync();
        foreach (var loan in _loans) await _visits.PayOutAsync(loan);
        await _visits.DrawCashAsync();
        print.Progress($"{stage.Today:yyyy-MM-dd}  {_loans.Count} loans are signed and paid out in cash. Each borrower "
            + "confirms the money with a code.");
        foreach (var loan in _loans) await _visits.DeliverAsync(loan, "Dairy goat", 2);
        print.Progress($"{stage.Today:yyyy-MM-dd}  The supplier brings the goats. Each borrower confirms them with a "
            + "code.");
        await RepayAllAsync();
        await stage.Books.CaughtUpAsync();
    }

    /// <summary>The borrower who was behind at the end of the story pays all arrears.</summary>
    public Task CatchUpAsync() => _visits.RepayAsync(_loans[StoppingBorrower]);

    /// <summary>Opens a project that takes the cooperative's own capital, and that of investors.</summary>
    public static async Task<ProjectKey> OpenProjectAsync(Stage stage, ProjectOffer offer, int yieldPercent = 9)
    {
        var key = (await stage.DoAsync(stage.Admin, new CreateProject(offer))).Key;
        await stage.DoAsync(stage.Admin, new AddProjectFunding(key, OwnSource.For(offer)));
        await stage.DoAsync(stage.Admin, new AddProjectFunding(key, ForInvestors(stage, yieldPercent)));
        await stage.DoAsync(stage.Admin, new ActivateProject(key));
        return key;
    }

    private async Task FundAsync(string source, int amount, string proof) =>
        await stage.DoAsync(stage.Admin, new Fund(Project, new IncomingFunding
        {
            SourceId = source, Amount = Shillings.Of(amount), Proof = proof, ValueDate = stage.Today,
        }));

    private async Task ApplyAllAsync()
    {
        foreach (var (person, amount) in cast.Members.Zip(Amounts))
            _loans.Add(await _visits.ApplyAsync(person, Shillings.Of(amount), Duration));
        print.Progress($"{stage.Today:yyyy-MM-dd}  {_loans.Count} members register, apply with their credentials and "
            + "are approved.");
        try
        {
            await _visits.ApplyAsync(cast.Refused, Shillings.Of(60_000), Duration);
        }
        catch (RefusedError declined) when (declined.Checks.Count > 0)
        {
            DeclineReasons = [.. declined.Checks.Select(check => check.Words.TrimEnd('.'))];
            print.Progress(
                $"{stage.Today:yyyy-MM-dd}  One application is declined: {string.Join("; ", DeclineReasons)}.");
        }
    }

    private async Task RepayAllAsync()
    {
        var start = stage.Today;
        for (var month = 1; month <= Duration; month++)
        {
            var due = start.AddMonths(month);
            await stage.TurnToAsync(due);
            foreach (var loan in _loans.Where((_, borrower) => Pays(borrower, month))) await _visits.RepayAsync(loan);
            print.Progress($"{stage.Today:yyyy-MM-dd}  Instalment {month} is collected.");
            if (month != LateMonth) continue;
            await stage.TurnToAsync(due.AddDays(20));
            await _visits.RepayAsync(_loans[LateBorrower]);
            print.Progress($"{stage.Today:yyyy-MM-dd}  A late instalment is paid, with its penalty.");
        }
        var thanked = 0;
        foreach (var loan in _loans) thanked += await _visits.GiveCashBackAsync(loan) ? 1 : 0;
        print.Progress($"{stage.Today:yyyy-MM-dd}  {thanked} borrowers paid everything on time and get their "
            + "cash-back.");
        await stage.TurnToAsync(start.AddMonths(Duration).AddDays(40));
        print.Progress($"{stage.Today:yyyy-MM-dd}  All instalments are due; one borrower is behind.");
    }

    /// <summary>One borrower pays the second instalment late, another stops after the third.</summary>
    private static bool Pays(int borrower, int month) =>
        !(borrower == LateBorrower && month == LateMonth) && !(borrower == StoppingBorrower && month > 3);

    public static ProjectOffer Offer(DateOnly today) => new()
    {
        Name = "Dairy goats in Nyando",
        Description = "Goats, feed and vaccines for members who sell milk to the cooperative.",
        IsPublic = true,
        IsOpenToNewcomers = true,
        StartDate = today,
        EndDate = today.AddYears(5),
        Amount = Shillings.Of(9_000_000),
        EligibilityCriteria = Cast.Criteria,
        LoanMinDuration = 3,
        LoanMaxDuration = 12,
        LoanMinAmount = Shillings.Of(5_000),
        LoanMaxAmount = Shillings.Of(50_000),
        LoanTerms = Shillings.Terms(LoanType.Declining, 18) with
        {
            CashBackRate = RateE4.FromPercent(1),
            Penalty = new PenaltyTerms { LateFee = Shillings.Of(100), AfterDays = 7 },
        },
        Impact = new ProjectImpact { Sdg = [1, 2], Sector = "Dairy", Region = "Kisumu" },
    };

    private static FundingSource ForInvestors(Stage stage, int yieldPercent) => new()
    {
        Id = Investment.Source,
        Type = FundingType.Bank,
        NetworkName = FundingNetwork.Bank,
        TokenName = "KES",
        Bank = new(stage.Node.FindOrganization(stage.Tenant)!.LegalName, "0000 1122 3344"),
        Tranche = Tranche.Senior,
        InterestRate = RateE4.FromPercent(yieldPercent),
        LeverageFactor = FactorE4.Parse("3"),
        FundingMinAmount = Shillings.Of(10_000),
        FundingMaxAmount = Shillings.Of(2_000_000),
    };

    private const int LateBorrower = 4;
    private const int LateMonth = 2;
    private const int StoppingBorrower = 6;
}
