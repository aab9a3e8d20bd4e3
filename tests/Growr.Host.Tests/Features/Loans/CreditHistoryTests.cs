using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Loans;

public sealed class CreditHistoryTests(LendingHouse shared)
{
    /// <summary>A project for who has never defaulted, nor been late.</summary>
    private const string Criteria = """
        { "version": 1, "credentials": [{ "id": "history", "categories": ["credit-history"] }], "rule": { "and": [{ "==": [{ "var": "history.loans_defaulted" }, 0] }, { "==": [{ "var": "history.max_days_past_due" }, 0] }] } }
        """;

    [Fact]
    public async Task What_became_of_loans_is_in_their_borrowers_record_and_nobody_shows_what_was_before()
    {
        await using var house = new LendingHouse();
        await house.InitializeAsync();
        var borrower = await house.KeptBorrowerAsync("+254731800001", "Historian");
        Assert.Empty(await HistoriesAsync(borrower));

        // A loan that runs is no history yet; one that was repaid is.
        var first = await BorrowedAsync(house, borrower);
        Assert.Empty(await HistoriesAsync(borrower));
        await RepayAsync(house, borrower, first);
        var good = Assert.Single(await HistoriesAsync(borrower));
        Assert.Equal((1, 1, 0, "20000.00", "GROWR"), (Number(good, "loans_total"), Number(good, "loans_repaid_on_time"), Number(good, "loans_defaulted"), good.GetProperty("principal_repaid_total").GetString(), good.GetProperty("source").GetString()));

        // Somebody else's loan that went alike has a history of its own.
        var other = await house.KeptBorrowerAsync("+254731800002", "Alike");
        await RepayAsync(house, other, await BorrowedAsync(house, other));
        Assert.Equal(1, Number(Assert.Single(await HistoriesAsync(other)), "loans_repaid_on_time"));

        await BorrowedAsync(house, borrower);
        var running = Assert.Single(await HistoriesAsync(borrower));
        Assert.Equal((2, 1, 0), (Number(running, "loans_total"), Number(running, "loans_active"), Number(running, "max_days_past_due")));
        var project = await house.ProjectAsync("Second chances", criteria: Criteria);

        // What was shown before a default counts no more after it.
        var late = LendingGateway.IdOf(new TenantId(house.Organization), new LoanKey(await BorrowedAsync(house, other)));
        var early = await house.KeptApplicationAsync(other, project);
        Assert.IsType<Replies.Done>(await house.Node.Lending.Send(new LoanCommands.EndDay(late, new CommandId("late"), ActorId.System, house.Clock.Today.AddYears(1))));
        Assert.Contains("VC_REVOKED: history: Superseded", (await other.AskAsync(LendingHouse.Apply, new { id = "early", application = early })).ToString(), StringComparison.Ordinal);

        // Late, but not in default: who is shown the history learns that.
        Assert.Contains("FALSE:/and/1", await DeclinedAsync("late", months: 2), StringComparison.Ordinal);
        // She has not looked since: still nobody is shown the good one.
        Assert.Contains("FALSE:/and/0", await DeclinedAsync("again", months: 3), StringComparison.Ordinal);
        var bad = Assert.Single(await HistoriesAsync(borrower));
        Assert.Equal((2, 1, 1, 1), (Number(bad, "loans_total"), Number(bad, "loans_repaid_on_time"), Number(bad, "loans_defaulted"), Number(bad, "loans_active")));
        Assert.True(Number(bad, "max_days_past_due") > 90);

        // A file that may leave with her says what is true on its day.
        await NextMonthsAsync(1);
        Assert.True(WalletFile.TryRead(await ExportAsync(borrower), Passphrase, out _, out var copied));
        Assert.True(copied.Single(one => one.Category == "credit-history").Content.CategoryClaims()["max_days_past_due"]!.GetValue<int>() > Number(bad, "max_days_past_due"));

        async Task<string> DeclinedAsync(string command, int months)
        {
            await NextMonthsAsync(months);
            return (await borrower.AskAsync(LendingHouse.Apply, new { id = command, application = await house.KeptApplicationAsync(borrower, project) })).ToString();
        }

        async Task NextMonthsAsync(int months)
        {
            for (var month = 0; month < months; month++) await house.NextMonthAsync();
            borrower = await house.Public.SignedInAsync("loginByPhone", $"""phone: "+254731800001", pin: "{ApiClient.Pin}" """);
        }
    }

    [Fact]
    public async Task Whoever_deletes_her_history_time_and_again_waits_for_the_next()
    {
        var borrower = await shared.KeptBorrowerAsync("+254731800003", "Deleter");
        await RepayAsync(shared, borrower, await BorrowedAsync(shared, borrower));
        for (var time = 0; time < LockPolicy.Reissue.TriesMax; time++)
        {
            Assert.Single(await HistoriesAsync(borrower));
            var id = (await borrower.DataAsync("{ listVC { id category } }")).GetProperty("listVC").EnumerateArray().Single(one => one.GetProperty("category").GetString() == "credit-history").GetProperty("id").GetString();
            await borrower.DataAsync($$"""mutation { deleteVC(commandId: "{{shared.NewCommand()}}", id: "{{id}}") { did } }""");
        }
        Assert.Empty(await HistoriesAsync(borrower));
    }

    [Fact]
    public async Task Nobody_leaves_with_an_old_history_and_a_copy_of_one_ends_with_the_record()
    {
        var borrower = await shared.KeptBorrowerAsync("+254731800004", "Copyist");
        var loan = await BorrowedAsync(shared, borrower, await WithoutCashBackAsync());
        var early = await ExportAsync(borrower);
        await RepayAsync(shared, borrower, loan);
        Assert.Equal("CONFLICT", await borrower.CodeAsync("mutation($file: String!, $p: String!) { leaveCustody(commandId: \"l\", file: $file, passphrase: $p) { did } }", new { file = early, p = Passphrase }));

        Assert.True(WalletFile.TryRead(await ExportAsync(borrower), Passphrase, out _, out var copied));
        var place = (int)copied.Single(one => one.Category == "credit-history").Content.Status!.Index;
        Assert.Equal(CredentialState.Valid, await StateAsync(place));
        await borrower.DataAsync($$"""mutation { eraseRecord(commandId: "{{shared.NewCommand()}}") }""");
        Assert.Equal(CredentialState.Superseded, await StateAsync(place));
    }

    [Fact]
    public async Task A_copy_of_a_history_ends_with_the_account()
    {
        var borrower = await shared.KeptBorrowerAsync("+254731800005", "Leaver");
        await RepayAsync(shared, borrower, await BorrowedAsync(shared, borrower, await WithoutCashBackAsync()));
        Assert.True(WalletFile.TryRead(await ExportAsync(borrower), Passphrase, out _, out var copied));
        await borrower.DataAsync($$"""mutation { eraseUser(commandId: "{{shared.NewCommand()}}", secret: "{{ApiClient.Pin}}") { userId } }""");
        Assert.Equal(CredentialState.Superseded, await StateAsync((int)copied.Single(one => one.Category == "credit-history").Content.Status!.Index));
    }

    private const string Passphrase = "seven goats went over the hill";

    private static async Task<string> ExportAsync(ApiClient borrower) =>
        LendingHouse.TextOf(await borrower.DataAsync("mutation($p: String!) { exportWallet(commandId: \"x\", passphrase: $p) }", new { p = Passphrase }), "exportWallet");

    private async Task<CredentialState> StateAsync(int place) =>
        Assert.Single((await shared.Node.Entities.Query<IssuedPage>(new IssuerQueries.GetIssuedAt(IssuingGateway.IdOf(new TenantId(shared.Organization)), place)))!.Items).State;

    private static int Number(JsonElement claims, string name) => claims.GetProperty(name).GetInt32();

    private static async Task<List<JsonElement>> HistoriesAsync(ApiClient borrower)
    {
        var found = new List<JsonElement>();
        foreach (var one in (await borrower.DataAsync("{ listVC { id category } }")).GetProperty("listVC").EnumerateArray().Where(one => one.GetProperty("category").GetString() == "credit-history"))
            found.Add((await borrower.DataAsync("query($id: ID!) { getVCDetails(id: $id) { claims } }", new { id = one.GetProperty("id").GetString() })).GetProperty("getVCDetails").GetProperty("claims"));
        return found;
    }

    /// <summary>A project that owes nothing to whoever has repaid, so that they can be erased.</summary>
    private async Task<string> WithoutCashBackAsync()
    {
        var key = await shared.DraftAsync("No cash-back");
        await shared.Admin.DataAsync($$"""
            mutation { modifyProjectParams(commandId: "{{shared.NewCommand()}}", key: "{{key}}",
                changes: { loanTerms: { type: DECLINING, interestRate: "18" } }) { key }
              activateProject(commandId: "{{shared.NewCommand()}}", key: "{{key}}") { key } }
            """);
        await shared.FundAsync(key, "50000");
        return key;
    }

    private static async Task<string> BorrowedAsync(LendingHouse house, ApiClient borrower, string? project = null)
    {
        var application = await house.KeptApplicationAsync(borrower, project ?? house.Project);
        var loan = LendingHouse.TextOf(await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application }), "applyForLoan", "key");
        await house.PaidOutAsync(borrower, loan);
        return loan;
    }

    private static async Task RepayAsync(LendingHouse house, ApiClient borrower, string loan)
    {
        var payoff = LendingHouse.TextOf(await borrower.DataAsync($$"""{ getPayoff(key: "{{loan}}") { amount { amount } } }"""), "getPayoff", "amount", "amount");
        var payment = LendingHouse.TextOf(await house.Agent.DataAsync($$"""mutation { requestPaymentCode(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}", amount: { amount: "{{payoff}}", currency: "KES" }) { key } }"""), "requestPaymentCode", "key");
        await house.Agent.DataAsync($$"""mutation { confirmRepayment(commandId: "{{house.NewCommand()}}", key: "{{payment}}", code: "{{await LendingHouse.CodeAsync(borrower, payment)}}") { status } }""");
    }
}
