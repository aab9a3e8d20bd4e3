using System.Diagnostics;
using System.Text.RegularExpressions;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Web.Portals;

namespace Growr.Host.Tests.Simulation;

// LIMIT: the offices are STRICT and have no provider or wallet, and the investment from another node is only seen
// when it is funded.
/// <summary>
/// After a story, the staff use the pages of the careful office, and members and investors those of the careless one.
/// So each side finds every state untouched.
/// </summary>
public sealed class PageStoryTests(ITestOutputHelper output) : IAsyncDisposable
{
    private readonly SimulatedNode _node = new() { HasPages = true };
    private readonly Dictionary<Office, LooseEnds> _ends = [];
    private readonly Dictionary<Office, Caller> _admins = [];
    private readonly ReasonCheck _reasons = new();
    private readonly List<string> _faults = [];
    private readonly Stopwatch _watch = Stopwatch.StartNew();

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact, Slow]
    public async Task Pages_offer_only_what_can_be_done_and_no_task_or_text_outlives_its_reason()
    {
        var play = (await _node.PlayAsync(StoryOf(Depth.Pick(1, 1, Depth.Seed))))[0];
        Assert.True(play.Failure is null, $"{play}");
        Say("the story is over");
        await play.BothAsync(office => _ends[office].NeglectAsync());
        await GoToAsync(play, play.Today.AddDays(45));
        await play.BothAsync(office => _ends[office].WarnGuarantorsAsync());
        var today = play.Today.AddDays(65);
        await GoToAsync(play, today);
        await play.BothAsync(office => _ends[office].LeaveAsync());
        await _node.IdleAsync();
        await play.BothAsync(RequireEachStateAsync);
        await CheckReasonsAsync(play);

        var walk = new OfferWalk(_node.StepsDoneAsync) { Today = today };
        await UseAsync(walk, play.Careless, await OutsidersAsync(play, play.Careless));
        await _node.CloseFundsPagesAsync();
        await UseAsync(walk, play.Careful, await StaffAsync(play.Careful));
        await _node.IdleAsync();
        await CheckReasonsAsync(play);

        Say($"{walk.Pages} pages opened, {walk.Links} links, {walk.Sent.Values.Sum()} forms of {walk.Sent.Count} kinds "
            + $"sent, {walk.Refusals.Count} refused");
        Say($"{_reasons.Tasks.Values.Sum()} tasks of {_reasons.Tasks.Count} kinds and {_reasons.Texts.Values.Sum()} "
            + $"texts of {_reasons.Texts.Count} kinds checked");
        _faults.AddRange(walk.Unsent.Select(kind => $"{kind} was never sent: leave its state once more in LooseEnds"));
        _faults.AddRange([.. walk.Faults, .. Unexcused(walk), .. _reasons.Faults]);
        Assert.True(_faults is [] && _node.Log.Errors is "", string.Join('\n', [.. _faults, _node.Log.Errors]));
    }

    private Story StoryOf(int seed)
    {
        (int Month, int Day, Func<Play, Task> Move)[] moves =
        [
            (1, 2, OpenAsync), (1, 2, GuaranteeMoves.LendAsync), (1, 2, LendingMoves.LendAsync),
            (1, 2, ChangeMoves.WriteOffAsync), (1, 2, LendingMoves.LendAsync), (1, 2, RepaymentMoves.PayOffAsync),
            (1, 15, TermsMoves.PromiseAsync), (1, 15, CapitalMoves.InvestAsync), (1, 15, FundMoves.InvestAsync),
            (1, 15, LendingMoves.LendAsync), (2, 15, OfficeMoves.CloseMonthAsync),
            (2, 15, FundMoves.RepayAsync), (2, 15, CapitalMoves.RepayAsync),
        ];
        var dice = new Random(seed);
        var steps = moves.Select(step => new Step(new(2027, step.Month, step.Day), new(step.Move, 1), dice.Next()));
        var looks = new List<Step>();
        for (var day = Story.OfficeDayAfter(Story.Start); day <= LastDay; day = Story.OfficeDayAfter(day))
            looks.Add(new(day, new(CheckReasonsAsync, 1), seed));
        return new(seed, [.. steps.Concat(looks).OrderBy(step => step.On)]);
    }

    private Task OpenAsync(Play play) => play.BothAsync(async office =>
    {
        var lender = new Lender(_node.Gate, office.Tenant);
        _admins[office] = await lender.AdminAsync(lender.Operator);
        _ends[office] = new(office);
        // Other stories check the laws of conditions and refusals, which are dear.
        office.BeforeSending = _ => Task.CompletedTask;
        office.AfterRefusal = (_, _, _) => Task.CompletedTask;
    });

    private async Task GoToAsync(Play play, DateOnly day)
    {
        await _node.GoToAsync(day);
        await play.BothAsync(office => _node.EndDayAsync(office.Tenant, day.AddDays(-1)));
        await CheckReasonsAsync(play);
    }

    private Task CheckReasonsAsync(Play play) => play.BothAsync(CheckReasonsAsync);

    private async Task CheckReasonsAsync(Office office)
    {
        await _reasons.InboxAsync(office, await BrowserAsync(_admins[office]));
        await _reasons.TextsAsync(office);
    }

    private async Task RequireEachStateAsync(Office office)
    {
        var loans = await ReasonCheck.LoansAsync(office);
        var guarantees = new List<GuaranteeShown>();
        foreach (var loan in loans.Where(loan => loan.Security is not null))
            guarantees.AddRange((await office.AskAsync(new GetLoanSecurity(loan.Key)))!.Guarantees);
        Require(loans.Select(loan => loan.Status));
        Require(guarantees.Select(guarantee => guarantee.Status));
        Require((await ReasonCheck.IntentsAsync(office)).Select(intent => intent.Status));
        Say($"guarantors: {guarantees.Count(one => one.Figures.Due.IsPositive)} must pay, "
            + $"{guarantees.Count(one => one.Figures.Claim.IsPositive)} have a claim, "
            + $"{guarantees.Count(one => one.Figures.Refund.IsPositive)} wait for a refund");

        void Require<T>(IEnumerable<T> met) where T : struct, Enum
        {
            var counts = met.CountBy(state => state).ToDictionary();
            Say($"{typeof(T).Name}: {string.Join(", ", counts.Select(one => $"{one.Value} {one.Key}"))}");
            foreach (var state in Enum.GetValues<T>().Except(counts.Keys))
                _faults.Add($"no {typeof(T).Name} is {state}");
        }
    }

    private async Task<List<Reader>> StaffAsync(Office office)
    {
        var invited = await office.DoAsync(
            new AddMember(new() { Type = UserType.Auditor, Name = "Wanja", Email = "wanja@ahero.example" }));
        await office.DoAsync(new RegisterInvited("wanja@ahero.example", invited.Otp!, Office.Password), Caller.Public);
        var auditor = new Caller(Role.Auditor, invited.User.Id, office.Tenant, "test");
        var projects = (await ReasonCheck.IntentsAsync(office))
            .Select(intent => $"office/projects/{intent.ProjectKey}/investors").ToArray();
        return
        [
            await ReaderAsync("auditor", auditor, projects),
            await ReaderAsync("agent", await office.AgentAsync(), []),
            await ReaderAsync("admin", _admins[office], projects),
        ];

        async Task<Reader> ReaderAsync(string role, Caller person, string[] more) => new(role,
            await BrowserAsync(person), [.. await LoanPagesAsync(office, person, "office"), .. more, "office"]);
    }

    private async Task<List<Reader>> OutsidersAsync(Play play, Office office)
    {
        var readers = new List<Reader>();
        var members = play.Borrowers.Select(one => one.Person[office])
            .Concat(play.Guarantors.Select(one => one.Person[office])).Concat(_ends[office].Members);
        foreach (var member in members.Select(member => member.Caller).Distinct())
        {
            var loans = await LoanPagesAsync(office, member, "my");
            readers.Add(new(loans is [] ? "guarantor" : "borrower", await BrowserAsync(member),
                ["my/guarantees", .. loans, "my"]));
        }
        var investors = play.Investors.Select(one => (Person: one.Contract[office].Caller, office.Project))
            .Where(one => !one.Person.IsGuest).Concat(_ends[office].Investors);
        foreach (var (number, (investor, project)) in investors.Index())
        {
            var code = number % 2 == 0 ? await _node.Gate.SecondFactorAsync(investor) : null;
            var browser = await BrowserAsync(investor);
            await _reasons.InvestorAsync(office, investor.User, browser);
            readers.Add(new("investor", browser, [$"invest/projects/{project}/intent", "invest", "invest/portfolio"])
            {
                RecoveryCode = code,
            });
        }
        foreach (var person in play.Fund!.Staff)
            readers.Add(new("fund", await PageClient.OfAsync(_node.Funds.Api!, person.User), ["invest/remote"]));
        return readers;
    }

    // Everybody looks before anybody changes something.
    private async Task UseAsync(OfferWalk walk, Office office, List<Reader> readers)
    {
        var named = 0;
        walk.NewPhoneAsync = async () => (await office.RegisterAsync($"Neighbour {++named}")).Phone;
        var places = new List<(Reader Reader, string Place)>();
        foreach (var reader in readers)
            places.AddRange((await walk.LookAsync(reader)).Select(place => (reader, place)));
        var roles = readers.CountBy(reader => reader.Role).Select(role => $"{role.Key} ({role.Value})");
        Say($"looked as {string.Join(", ", roles)}");
        await walk.SendEachKindAsync();
        await CheckReasonsAsync(office);
        foreach (var some in places.Chunk(PagesPerCheck))
        {
            foreach (var (reader, place) in some)
                await walk.ActAsync(reader, place);
            await CheckReasonsAsync(office);
        }
        Say("they have sent their forms");
    }

    private IEnumerable<string> Unexcused(OfferWalk walk)
    {
        var file = Path.Combine(Sources.Root, "tests/Growr.Host.Tests/Simulation/Pages/excused-refusals.txt");
        var excuses = File.ReadAllLines(file).Where(line => line is [not '#', ..]).ToList();
        foreach (var excuse in excuses)
            Say($"{walk.Refusals.Count(one => Regex.IsMatch(one.Said, excuse))} excused by {excuse}");
        return walk.Refusals.Where(one => !excuses.Exists(excuse => Regex.IsMatch(one.Said, excuse)))
            .Select(one => $"{one.Said} ({one.Details})").Order();
    }

    private static async Task<List<string>> LoanPagesAsync(Office office, Caller person, string portal) =>
        (await office.AskAsync(new ListLoans { First = 100 }, person)).Items()
        .ConvertAll(loan => $"{portal}/loans/{loan.Key}");

    private Task<PageClient> BrowserAsync(Caller person) => PageClient.OfAsync(_node.Api!, person.User);

    private void Say(string line) => output.WriteLine($"pages of a story, {_watch.Elapsed.TotalSeconds:F0} s: {line}");

    private static readonly DateOnly LastDay = new(2027, 2, 15);

    private const int PagesPerCheck = 10;
}
