using System.Globalization;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Floors;
using Growr.Benchmarks.Workloads.Clustering;

namespace Growr.Benchmarks.Everything;

/// <summary>A filled lender on its node, the people who are signed in there, and the values that they know.</summary>
internal sealed class TimedLender(Bench bench, NodeProcess node, Office office, int seed)
{
    private static readonly HttpClient Http =
        new(new SocketsHttpHandler { UseCookies = false, AllowAutoRedirect = false })
        {
            Timeout = TimeSpan.FromMinutes(30),
        };

    private static readonly SemaphoreSlim Turn = new(1);

    private readonly Dictionary<string, Client> _people = new() { ["admin"] = office.Admin };
    private int _newcomers;

    public Bench Bench => bench;

    public NodeProcess Node => node;

    public Office Office => office;

    public FilledLender Lender => office.Lender;

    public Timings Timings { get; } = new(new(bench.Rows ?? ""), Turn);

    /// <summary>By the names of the arguments that take them, as far as that is possible.</summary>
    public Dictionary<string, JsonNode> Values { get; } = [];

    public int Round { get; private set; }

    /// <summary>Those who read, one of each role.</summary>
    public static string[] Readers { get; } = ["admin", "agent", "borrower", "investor", "operator", "guest"];

    public static DateOnly Today =>
        DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().ToOffset(Fill.ZoneOffset).Date);

    public static DateOnly LastMonth => Today.AddDays(1 - Today.Day).AddMonths(-1);

    public static async Task<TimedLender> StartAsync(Bench bench, string folder, int seed)
    {
        var lender = await bench.StartLenderAsync(folder, ["--ask-loopback", .. Costs.NoPatrol]);
        lender.Office.Admin.Patience = TimeSpan.FromMinutes(30);
        return new(bench, lender.Node, lender.Office, seed);
    }

    public async Task BeginRoundAsync(int round)
    {
        Round = round;
        await RenewAsync();
        var member = MemberWith(one => one % 3 == 0 && one % 19 != 1);
        Know(new
        {
            setupCode = round == 0 ? node.SetupCode : "",
            organizationId = Lender.Tenant.Value,
            projectKey = Lender.Project(0).Value,
            borrowerId = Lender.UserOf(member).Value,
            userId = Lender.UserOf(member).Value,
            loanKey = Lender.LoanOf(member).Value,
            key = Lender.LoanOf(member).Value,
            lateLoan = Lender.LoanOf(MemberWith(one => one % 19 == 1 && one % 3 == 0)).Value,
            book = node.KeyOf("loans", organization: "Lender"),
            receiver = new Uri(node.Endpoint, "/health/live"),
            agentId = Lender.UserOf(Lender.Members).Value,
            agentPhone = Lender.PhoneOf(Lender.Members),
            otherAgent = Lender.UserOf(Lender.Members + 1).Value,
            contact = Lender.PhoneOf(member),
            search = FilledLender.FamilyOf(member),
            borrowerName = FilledLender.FamilyOf(member),
        });
        Know(new { today = Today, on = Today, dueBy = Today, dueOn = Today, collectedOn = Today, Today.Year });
        Know(new { from = LastMonth, fromOn = LastMonth, month = LastMonth, until = Today, untilOn = Today });
        Know(new { tomorrow = Today.AddDays(1), dueUntil = Today.AddDays(7), nextYear = Today.AddMonths(11) });
        Know(new { later = TimeProvider.System.GetUtcNow().AddDays(3), password = AdminWork.Password });
        Know(new { branch = 1, months = 6, duration = 6, lateByMoreThan = 7, country = "KE", language = "en" });
        Know(new { amount = new { amount = "6000", currency = "KES" }, seed = "sample", size = 20 });
        Know(new { approval = new { password = AdminWork.Password, reason = "Checked" } });
        Know(new { criteria = Host.Tests.Support.Lender.Criteria });
    }

    /// <summary>Keeps the readers signed in.</summary>
    public async Task RenewAsync()
    {
        foreach (var reader in Readers.Where(_people.ContainsKey)) await _people[reader].RenewAsync();
    }

    public void Know(object values)
    {
        foreach (var (name, value) in JsonSerializer.SerializeToNode(values, JsonSerializerOptions.Web)!.AsObject())
            Values[name] = value!;
    }

    /// <summary>A member of the large project, another one in each round as far as there are enough.</summary>
    public int MemberWith(Func<int, bool> condition)
    {
        var members = Enumerable.Range(0, Lender.Loans).Where(one => one % 50 != 49).Where(condition).ToList();
        return members[(int)((seed + Round * 7_919L) % members.Count)];
    }

    public string NewPhone() => string.Create(CultureInfo.InvariantCulture, $"+25473{++_newcomers:D7}");

    public void SignIn(string person, JsonNode signedIn) =>
        (_people[person] = new([node], bench.Stop)).Use(signedIn.Deserialize<JsonElement>());

    public Task QuietAsync() => Costs.QuietAsync(() => node.Processor, bench.Stop, secondsMax: 600);

    /// <summary>Asks again while a long count goes on, as people are told to.</summary>
    /// <returns>The value of the document's only field.</returns>
    public async Task<Outcome> AskAsync(string person, string query, object? variables = null)
    {
        var outcome = await AskOnceAsync(person, query, variables);
        for (var tries = 1; outcome.Refusal == Codes.Timeout && tries < 20; tries++)
            outcome = await AskOnceAsync(person, query, variables);
        return outcome;
    }

    private async Task<Outcome> AskOnceAsync(string person, string query, object? variables)
    {
        var outcome = await SendAsync(person, "/graphql", JsonContent.Create(new { query, variables }));
        if (outcome.Refusal is not null) return outcome;
        var answer = JsonNode.Parse(outcome.Text)!;
        // A part of the answer may be for other people only.
        return (answer["data"]?[0], answer["errors"]?[0]) is (null, { } error)
            ? new($"{error["message"]}", $"{error["extensions"]?["code"]}")
            : new(answer["data"]![0]?.ToJsonString() ?? "null");
    }

    /// <summary>Reads the whole answer, and keeps it unless it is a download. A redirection gives its target.</summary>
    public async Task<Outcome> SendAsync(string person, string place, HttpContent? content = null)
    {
        using var request = new HttpRequestMessage(
            content is null ? HttpMethod.Get : HttpMethod.Post, new Uri(node.Endpoint, place));
        request.Content = content;
        if (_people.GetValueOrDefault(person)?.AccessToken is { } token)
            if (Pages.TemplateOf(place) is null) request.Headers.Authorization = new("Bearer", token);
            else request.Headers.Add("Cookie", $"__Host-growr={token}");
        using var answer = await Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, bench.Stop);
        if (answer.Content.Headers.ContentDisposition is not null)
        {
            await answer.Content.CopyToAsync(Stream.Null, bench.Stop);
            return new("");
        }
        var text = await answer.Content.ReadAsStringAsync(bench.Stop);
        return answer.IsSuccessStatusCode ? new(text) : new($"{answer.Headers.Location}{text}", $"{answer.StatusCode}");
    }
}
