using Growr.Host.Tests.Deploy;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Node.Telemetry;

/// <summary>What two members show of a loan from the first sign-in to the last repayment.</summary>
[Requires(Need.PostgreSql, Need.Tools)]
public sealed class TracedClusterTests(TracedClusterTests.Cluster cluster, ITestOutputHelper output)
    : IClassFixture<TracedClusterTests.Cluster>
{
    private Collector Seen => cluster.Collector;

    [Fact]
    public Task A_change_is_followed_from_http_through_entity_and_journal_to_the_books() =>
        HasPathAsync("POST /graphql > createProject > projects CreateProject > journal append > books append$");

    [Fact]
    public Task The_steps_of_a_process_belong_to_the_request_that_began_it() =>
        HasPathAsync(@"confirmRepayment > payments \w+ > loans RegisterRepayment > journal append > books append$");

    [Fact]
    public async Task A_request_that_is_passed_on_is_one_trace_with_the_id_that_the_client_got()
    {
        var path = $"/status-lists/{cluster.Organization}/1";
        var traces = await Task.WhenAll(cluster.Members.Select(member => TraceOfAsync(new Uri(member.Api, path))));
        await Wait.UntilPassesAsync(() =>
        {
            var requests = Seen.Spans.Where(span => traces.Contains(span.Trace) && span.Name == "GET /status-lists");
            var way = Seen.PathTo(Assert.Single(requests, span => span.Parent != ""));
            Assert.Equal(["GET /status-lists", "forward", "GET /status-lists"], way.Select(span => span.Name));
            Assert.Equal(["node-0", "node-1"], way.Select(span => span.Member).Distinct().Order());
            return Task.CompletedTask;
        });
        Assert.DoesNotContain(ClientsTrace, traces);
    }

    [Fact]
    public async Task Nothing_that_people_have_written_is_in_a_span()
    {
        var api = cluster.Members[0].Api;
        await new ApiClient(api).AskAsync("query Chebet { Chebet: me { id } }");
        var last = await TraceOfAsync(new Uri(api, "/export/Chebet?phone=254711000002"), new HttpMethod("Chebet"));
        await Wait.UntilPassesAsync(() => Task.FromResult(Assert.Single(Seen.Spans, span => span.Trace == last)));
        Assert.All(Seen.Bodies, body => Assert.DoesNotMatch("(?i)Chebet|Amina|Ahero|254711000|goats|pay-out", body));
        string[] harmless =
        [
            "http.request.method", "http.route", "http.response.status_code", "server.address", "error.type",
            "growr.organization", "growr.refusal", "growr.events",
        ];
        Assert.Empty(Seen.Spans.SelectMany(span => span.Tags.Keys).Except(harmless));
        Assert.All(Seen.Spans, span => Assert.Matches("^[A-Za-z /-]+$", span.Name));
    }

    [Fact]
    public async Task Alarms_and_their_pages_name_only_metrics_that_members_export()
    {
        var scrapes = await Task.WhenAll(cluster.Members.Select(member => Scrape.OfAsync(member.Metrics)));
        Assert.NotEmpty(AlarmTests.Metrics);
        Assert.Empty(AlarmTests.Metrics.Except(AlarmTests.OfNetwork).Except(scrapes.SelectMany(seen => seen.Names)));
    }

    private Task HasPathAsync(string pattern) =>
        Wait.UntilPassesAsync(() =>
        {
            var paths = Seen.Spans.Select(span => string.Join(" > ", Seen.PathTo(span).Select(one => one.Name)));
            var found = paths.FirstOrDefault(path => System.Text.RegularExpressions.Regex.IsMatch(path, pattern));
            Assert.True(found is not null, $"None of {Seen.Spans.Count} spans is at {pattern}");
            output.WriteLine(found);
            return Task.CompletedTask;
        });

    /// <summary>Asks as a client that has a trace of its own, and does not want it kept.</summary>
    private static async Task<string> TraceOfAsync(Uri place, HttpMethod? method = null)
    {
        using var http = new HttpClient();
        using var request = new HttpRequestMessage(method ?? HttpMethod.Get, place);
        request.Headers.Add("traceparent", $"00-{ClientsTrace}-1111111111111111-00");
        request.Headers.Add("tracestate", "who=Chebet");
        using var answer = await http.SendAsync(request);
        return Guid.ParseExact(answer.Headers.GetValues("X-Request-Id").Single(), "D").ToString("N");
    }

    private const string ClientsTrace = "22222222222222222222222222222222";

    public sealed class Cluster(PostgresServer server) : IAsyncLifetime
    {
        internal Collector Collector { get; } = new();

        internal DeployedMachine[] Members { get; } = [new(), new()];

        internal string Organization { get; private set; } = "";

        public async ValueTask InitializeAsync()
        {
            await Members[0].RunAsync(
                "growr cluster certificates member --out /keys; umask 077; head -c 32 /dev/urandom >/keys/shared.key"
            );
            var settings = new Dictionary<string, string>(await Collector.StartAsync())
            {
                ["GROWR_DATA"] = "/data",
                ["GROWR_DATABASE"] = await server.NewDatabaseAsync(),
                ["GROWR_KEY_FILE"] = Members[0].Here("/keys/shared.key"),
                ["GROWR_CLUSTER_CERTIFICATE"] = Members[0].Here("/keys/member.pem"),
                ["GROWR_CLUSTER_KEY"] = Members[0].Here("/keys/member.key"),
                ["GROWR_CLUSTER_AUTHORITY"] = Members[0].Here("/keys/members-ca.pem"),
            };
            foreach (var place in (string[])["LISTEN", "HTTP", "METRICS", "CLUSTER"])
                settings[$"GROWR_{place}"] = "127.0.0.1:0";
            await Task.WhenAll(Members.Select((one, n) => one.StartAsync(settings, "run", "--member", $"node-{n}")));
            await Task.WhenAll(Members.Select(member => member.AnswersAsync("/health/ready")));
            Organization = await LoanStory.TellAsync(Members[0].Api, Members[0].SetupCode);
        }

        public async ValueTask DisposeAsync()
        {
            foreach (var member in Members)
                await member.DisposeAsync();
            await Collector.DisposeAsync();
        }
    }
}
