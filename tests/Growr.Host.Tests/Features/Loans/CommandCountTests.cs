using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Npgsql;
using static Growr.Host.Tests.Features.Loans.LendingHouse;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>
/// What the requests of an application and of a repayment ask of the database and of entities. PostgreSQL does the
/// counting. Books and checkpoints are left out: they are written later, for many commands at once.
/// </summary>
public sealed class CommandCountTests
{
    private static readonly Dictionary<string, Counts> Expected = new()
    {
        ["createPresentationRequest"] = new(Commits: 2, Statements: 3, Messages: 2),
        ["applyForLoan"] = new(Commits: 8, Statements: 18, Messages: 7),
        ["requestPaymentCode"] = new(Commits: 4, Statements: 7, Messages: 3),
        ["confirmRepayment"] = new(Commits: 5, Statements: 8, Messages: 5),
    };

    private int _borrowers;

    [Fact, Slow, Requires(Need.PostgreSql)]
    public async Task An_application_and_a_repayment_cost_the_same_in_a_small_and_a_large_project()
    {
        // A server counts 5,000 kinds of statements. Those of other tests would push ours out.
        await using var server = new PostgresServer();
        await using var house = new LendingHouse { Database = await server.NewDatabaseAsync() };
        await using var database = new NpgsqlConnection($"{house.Database};Pooling=false");
        await database.OpenAsync();
        database.Run("CREATE EXTENSION pg_stat_statements");
        var first = await LendAsync(house, new Meter(house, database));
        await AssertCountsAsync(house, database);
        await GrowAsync(house, new LoanKey(first));
        await AssertCountsAsync(house, database);
    }

    // Workers in the background can only add to a count, so the least of a few tries is the request's own.
    private async Task AssertCountsAsync(LendingHouse house, NpgsqlConnection database)
    {
        var meter = new Meter(house, database);
        for (var tries = 0; tries < 4 && !Expected.SequenceEqual(meter.Least); tries++) await LendAsync(house, meter);
        Assert.True(Expected.SequenceEqual(meter.Least), $"{meter}");
    }

    private async Task<string> LendAsync(LendingHouse house, Meter meter)
    {
        var (borrower, person) = await house.BorrowerAsync($"+2547392600{++_borrowers:00}");
        var application = await meter.CountAsync(
            "createPresentationRequest", () => house.ApplicationAsync(borrower, person, house.Project));
        var loan = await SendAsync(borrower, "applyForLoan", Apply, new { id = house.NewCommand(), application });
        await house.PaidOutAsync(borrower, loan);
        var key = await SendAsync(house.Agent, "requestPaymentCode", Request, new { id = house.NewCommand(), loan });
        var code = await CodeAsync(borrower, key);
        await SendAsync(house.Agent, "confirmRepayment", Confirm, new { id = house.NewCommand(), key, code });
        return loan;

        async Task<string> SendAsync(ApiClient client, string name, string document, object variables) =>
            TextOf(await meter.CountAsync(name, () => client.DataAsync(document, variables)), name, "key");
    }

    /// <summary>Adds enough loans for the project to have a checkpoint.</summary>
    private static async Task GrowAsync(LendingHouse house, LoanKey like)
    {
        var (tenant, lending) = (new TenantId(house.Organization), house.Node.Lending);
        var form = (await lending.FindApplication(LendingGateway.IdOf(tenant, like)))!.Application;
        var amount = Money.Parse("5000", form.Amount.Currency);
        await Parallel.ForAsync(0, 600, new ParallelOptions { MaxDegreeOfParallelism = 16 }, async (number, _) =>
            Assert.IsType<Replies.Done>(await lending.Send(new LoanCommands.Apply(
                LendingGateway.IdOf(tenant, new($"more-{number}")), new("apply"), ActorId.System,
                form with { LoanRef = $"more-{number}", SubjectDid = $"did:key:z{number}", Amount = amount }))));
    }

    private const string Request = """
        mutation($id: ID!, $loan: ID!) {
          requestPaymentCode(commandId: $id, loanKey: $loan, amount: { amount: "100", currency: "KES" }) { key } }
        """;

    private const string Confirm = """
        mutation($id: ID!, $key: ID!, $code: String!) {
          confirmRepayment(commandId: $id, key: $key, code: $code) { key } }
        """;

    private sealed record Counts(long Commits, long Statements, long Messages);

    private sealed class Meter(LendingHouse house, NpgsqlConnection database)
    {
        private readonly Dictionary<string, string> _texts = [];

        public Dictionary<string, Counts> Least { get; } = [];

        public async Task<T> CountAsync<T>(string name, Func<Task<T>> request)
        {
            await house.Node.BooksOf(new TenantId(house.Organization)).ListedAsync();
            var entities = AwakeEntities.In(house.Node.Actors);
            var (earlier, messages) = (Commits(), entities.Messages);
            database.Run($"SELECT pg_stat_statements_reset(0, {Here})");
            var answer = await request();
            var run = database.Rows(Statements, row => (Calls: row.GetInt64(0), Text: row.GetString(1)));
            Assert.Empty(database.Rows(Compiled, row => row.GetString(0)));
            var now = new Counts(
                Commits().Except(earlier).Count(), run.Sum(one => one.Calls), entities.Messages - messages);
            var least = Least.GetValueOrDefault(name, now);
            Least[name] = new(Math.Min(least.Commits, now.Commits), Math.Min(least.Statements, now.Statements),
                Math.Min(least.Messages, now.Messages));
            _texts[name] = string.Join('\n', run);
            return answer;
        }

        public override string ToString() => string.Join('\n', Least.Select(one => $"{one}\n{_texts[one.Key]}"));

        /// <summary>The transactions that have written the present rows.</summary>
        private List<string> Commits() => database.Rows(
            string.Join(" UNION ", database.Rows(Tables, row => $"SELECT xmin::text FROM {row.GetString(0)}")),
            row => row.GetString(0));

        private const string Here = "(SELECT oid FROM pg_database WHERE datname = current_database())";

        // PostgreSQL compiles a plan that it takes for a costly one at each run, which takes about 10 ms.
        private const string Compiled =
            $"SELECT query FROM pg_stat_statements WHERE dbid = {Here} AND jit_functions > 0";

        private const string Tables =
            "SELECT quote_ident(tablename) FROM pg_tables WHERE schemaname = 'public' AND tablename !~ '^checkpoint_'";

        // Without fences and the handling of connections. Only followers read the journal in its own order.
        private const string Statements = $"""
            SELECT calls, regexp_replace(query, '\s+', ' ', 'g') FROM pg_stat_statements
            WHERE dbid = {Here} AND query ~* '\m(FROM|INTO|UPDATE)\M'
                AND query !~* 'pg_|checkpoint_|growr_node|growr_receipt|ordering"? *>|MAX\(ordering'
                AND query NOT LIKE '%added (id, number)%'
            """;
    }
}
