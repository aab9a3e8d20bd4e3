using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Manual;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Demo;

/// <summary>The examples and the API guide. They get a demo of their own, because they stop its calendar.</summary>
[Slow, Requires(Need.Node, Need.Tools)]
public sealed class ExampleTests(LendingHouse house) : IDisposable
{
    private readonly TestFolder _folder = new();
    private JsonElement _api;

    [Fact]
    public async Task The_guide_and_every_example_run_against_the_served_demo()
    {
        Directory.CreateSymbolicLink(Path.Combine(_folder.Path, "examples"), Path.Combine(Sources.Root, "examples"));
        await using var demo = GrowrProcess.StartIn(_folder.Path, "demo", "--serve", "--json");
        _api = (await demo.JsonAsync()).GetProperty("api");
        await FollowGuideAsync();
        await RetryAsync();
        await ReadJournalAsync();
        var receiver = await RunAsync("touch heard; node examples/webhook.mjs $PORT $SECRET >heard 2>&1 & echo $!");
        try
        {
            await HearsAsync("Listening");
            var loan = Regex.Match(await RunAsync("node examples/loan.mjs $URL $KEY"), @"Loan (\S+) is REPAID");
            Assert.True(loan.Success);
            await HearsAsync($"loan.repaid {loan.Groups[1]}");
            await ForgeMessagesAsync();
        }
        finally
        {
            await RunAsync($"cat heard; kill {receiver}");
        }
    }

    [Fact]
    public async Task The_loan_runs_in_a_sandbox_with_the_rights_that_it_names()
    {
        var (_, admin) = await house.OrganizationAsync("Examples", isSandbox: true);
        await house.ProjectAsync("Phones", criteria: Lender.Criteria, by: admin);
        var example = Path.Combine(Sources.Root, "examples/loan.mjs");
        var rights = File.ReadLines(example).ElementAt(2)["// Rights: ".Length..].Split(", ");
        var (_, key) = await house.KeyAsync(admin, TimeSpan.FromDays(1), rights);
        Assert.Contains("is REPAID", await Bash.RunAsync($"node '{example}' {key.Endpoint} {key.Token}", _folder.Path));
    }

    [Theory]
    [InlineData("loan.mjs $URL $KEY", "This API key lacks the right MANAGE_MEMBERS.")]
    [InlineData("journal.mjs $URL $KEY", "This API key lacks the right READ_ACCOUNTS.")]
    [InlineData("loan.mjs $URL $KEY 0712345678", "Write the phone number with +")]
    public async Task An_example_that_is_refused_fails_with_one_line(string command, string message)
    {
        var (_, key) = await house.KeyAsync("READ_LOANS");
        var printed = await Bash.RunAsync($"! node '{Sources.Root}'/examples/{command} 2>&1 >/dev/null", _folder.Path,
            ("URL", $"{key.Endpoint}"), ("KEY", $"{key.Token}"));
        Assert.StartsWith(message, Assert.Single(printed.Trim().Split('\n')));
    }

    public void Dispose() => _folder.Dispose();

    private async Task FollowGuideAsync()
    {
        var guide = new ManualPage("docs/api-guide.md").Text;
        var answers = (await RunAsync(Blocks("sh demo"))).Trim().Split('\n');
        var shown = Blocks("json").Trim().Split('\n');
        Assert.Equal(shown.Length, answers.Length);
        foreach (var (expected, answer) in shown.Zip(answers))
            Assert.Matches($"^{Regex.Escape(expected).Replace("…", ".*")}$", answer);

        string Blocks(string fence) =>
            string.Concat(guide.Split($"```{fence}\n").Skip(1).Select(rest => rest.Split("```")[0]));
    }

    private async Task RetryAsync()
    {
        var printed = await RunAsync("node examples/retry.mjs $URL $KEY");
        Assert.Contains("after 2 requests", printed);
        var repaid = NumbersIn(printed);
        Assert.Equal(100, repaid[1] - repaid[0]);
    }

    private async Task ReadJournalAsync()
    {
        var counted = NumbersIn(await RunAsync("node examples/journal.mjs $URL $KEY")).Sum();
        var all = await new ApiClient(new(Printed("url")), Printed("key")).DataAsync("{ loans { totalCount } }");
        Assert.Equal(all.GetProperty("loans").GetProperty("totalCount").GetInt32(), counted);
        Assert.Contains("QK12ABC3DE", Read("journal.csv"));
    }

    private async Task ForgeMessagesAsync()
    {
        var secret = Convert.FromBase64String(Printed("webhookSecret")["whsec_".Length..]);
        Assert.Equal(HttpStatusCode.Unauthorized, await PostAsync("forged", [1, 2, 3]));
        Assert.Equal(HttpStatusCode.Unauthorized, await PostAsync("old", secret, ageSeconds: 600));
        foreach (var type in (string[])["twice", "twice", "last"])
            Assert.Equal(HttpStatusCode.NoContent, await PostAsync(type, secret));
        await HearsAsync("last");
        Assert.Single(Regex.Matches(Read("heard"), "twice|forged|old"));
    }

    private async Task<HttpStatusCode> PostAsync(string type, byte[] secret, int ageSeconds = 0)
    {
        var time = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds() - ageSeconds;
        var body = JsonSerializer.Serialize(new { type, data = new { } });
        var signature = HMACSHA256.HashData(secret, Encoding.UTF8.GetBytes($"{type}.{time}.{body}"));
        using var message = new StringContent(body);
        message.Headers.Add("webhook-id", type);
        message.Headers.Add("webhook-timestamp", $"{time}");
        message.Headers.Add("webhook-signature", $"v1,former v1,{Convert.ToBase64String(signature)}");
        using var answer = await new ApiClient(new($"http://127.0.0.1:{Printed("webhookPort")}")).SendAsync(message);
        return answer.StatusCode;
    }

    private Task HearsAsync(string text) => Wait.UntilAsync(() => Read("heard").Contains(text), () => Read("heard"));

    private string Read(string name) => File.ReadAllText(Path.Combine(_folder.Path, name));

    private string Printed(string name) => $"{_api.GetProperty(name)}";

    private static List<decimal> NumbersIn(string printed) =>
    [
        .. Regex.Matches(printed, @"(?<=: )[\d.]+")
            .Select(number => decimal.Parse(number.Value, CultureInfo.InvariantCulture)),
    ];

    private async Task<string> RunAsync(string script)
    {
        var printed = await Bash.RunAsync(script, _folder.Path, ("URL", Printed("url")), ("KEY", Printed("key")),
            ("PORT", Printed("webhookPort")), ("SECRET", Printed("webhookSecret")));
        TestContext.Current.TestOutputHelper!.WriteLine(printed);
        return printed;
    }
}
