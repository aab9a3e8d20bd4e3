using Growr.Actors.Common;
using Growr.Actors.Marketplace;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Funding;
using Growr.Features.Network;
using Growr.Features.Network.Partners;
using Growr.Features.Newcomers;

namespace Growr.Host.Demo.Network;

/// <summary>A member repays a loan, finds a cheaper lender, and borrows there on the strength of her record.</summary>
internal sealed class BorrowerStory(DemoLender keeper, DemoLender cheaper, Action<string> say)
{
    // The number is one of those that are kept for fiction.
    private const string Name = "Halima", Phone = "+12125550142", Income = "financial-data";

    private Visits _atKeeper = null!;
    private Borrowed _first = null!;

    /// <summary>Her account at the cheaper lender, once she has joined it.</summary>
    public Caller Member { get; private set; } = null!;

    /// <summary>What she looks for.</summary>
    public static ListLoanOffers Search { get; } = new(Shillings.Of(20_000), 12);

    /// <summary>Her lender has seen a net income of 10,000, half of which may go to loans.</summary>
    public async Task BeginAsync()
    {
        var (stage, project) = (keeper.Stage, await OpenAsync(keeper.Stage, LoanType.Flat, 18, wantsHistory: false));
        var member = await JoinAsync(stage, project);
        await stage.DoAsync(stage.Admin, new IssueVC(new()
        {
            Category = Income,
            BorrowerId = member.User,
            Claims = Cast.CashFlow(inflow: "18000.00"),
        }));
        _atKeeper = new(stage, project);
        _first = await _atKeeper.ApplyAsync(member, Shillings.Of(8_000), DemoLender.Months);
        await _atKeeper.PayOutAsync(_first);
        await _atKeeper.DrawCashAsync();
        await OpenAsync(cheaper.Stage, LoanType.Declining, 24, wantsHistory: true);
    }

    public async Task RepayAsync()
    {
        await _atKeeper.RepayAsync(_first);
        await keeper.Stage.Books.CaughtUpAsync();
    }

    /// <param name="offers">What another node answers to <see cref="Search"/>.</param>
    public async Task MoveAsync(IReadOnlyList<LoanOffer> offers)
    {
        var (home, there, best) = (keeper.Node.Name, cheaper.Node.Name, offers[0]);
        await _atKeeper.PayOutAsync(await _atKeeper.ApplyAsync(_first.Borrower, Shillings.Of(10_000), 4));
        say($"{Name} has repaid one loan at {home}, has a second, and compares offers for a third.");
        say($"{Search.Amount} for a year cost {offers[1].TotalCost} there, and {best.TotalCost} at {there}.");

        await TrustAsync(keeper, cheaper);
        await TrustAsync(cheaper, keeper);
        Member = await JoinAsync(cheaper.Stage, best.ProjectKey);
        var shared = await keeper.Stage.DoAsync(
            _first.Borrower, new ShareRecord(cheaper.Did, [CreditHistories.Category, Income], keeper.Stage.Pin));
        await cheaper.Stage.DoAsync(Member, new LinkRecord(keeper.Did, shared.Code));
        say($"{Name} joins {there}, and with a PIN lets {home} show it the credit record.");

        var office = new Visits(cheaper.Stage, best.ProjectKey);
        await office.PayOutAsync(await office.ApplyAsync(Member, Search.Amount, Search.Months));
        await office.DrawCashAsync();
        var debt = (await cheaper.Stage.AskAsync(Member, new ListDebtAnswers())).Single();
        say($"{there} counts the {debt.Monthly[0]} a month that {Name} already pays, and lends {Search.Amount}.");
    }

    private static async Task TrustAsync(DemoLender lender, DemoLender partner)
    {
        var node = lender.Node;
        await node.DoAsync(await node.OperatorAsync(), new SetNodeTrust(partner.Node.Did, NodeTrust.Trusted));
        await node.VisitAsync(partner.Node);
        await node.DoAsync(lender.Stage.Admin, new SetPartner(partner.Did, [CreditHistories.Category, Income]));
    }

    private static async Task<Caller> JoinAsync(Stage stage, ProjectKey project)
    {
        await stage.DoAsync(Caller.Public, new AskToJoin(project, Name, Phone));
        var request = (await stage.AskAsync(stage.Admin, new ListJoinRequests())).Edges.Single().Node;
        var invited = await stage.DoAsync(stage.Admin, new AdmitApplicant(request.Id));
        return await stage.RegisterAsync(Phone, invited.Otp!);
    }

    private static async Task<ProjectKey> OpenAsync(Stage stage, LoanType type, int percent, bool wantsHistory)
    {
        var project = await Story.OpenProjectAsync(stage, Story.Offer(stage.Today) with
        {
            Name = wantsHistory ? "Loans for proven borrowers" : "Small business loans",
            Description = "Working capital for a shop or a workshop.",
            Impact = new() { Sdg = [1, 8], Sector = "Trade", Region = "Kisumu" },
            LoanTerms = Shillings.Terms(type, percent),
            EligibilityCriteria = wantsHistory ? WithHistory : WithIncome,
        });
        await stage.DoAsync(stage.Admin, new Fund(project,
            new() { SourceId = "own", Amount = Shillings.Of(60_000), Proof = "RF18 shops", ValueDate = stage.Today }));
        return project;
    }

    private const string WithIncome = """
        { "version": 1, "credentials": [{"id": "fin", "categories": ["financial-data"]}], "rule": {"==": [1, 1]},
          "affordability": {"credential": "fin", "maxShare": "0.5"} }
        """;

    private const string WithHistory = """
        { "version": 1, "debtsElsewhere": true, "affordability": {"credential": "fin", "maxShare": "0.5"},
          "credentials": [
            {"id": "fin", "categories": ["financial-data"]}, {"id": "past", "categories": ["credit-history"]}],
          "rule": {">=": [{"var": "past.loans_repaid_on_time"}, 1]} }
        """;
}
