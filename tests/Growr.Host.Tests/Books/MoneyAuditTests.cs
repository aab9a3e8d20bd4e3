using System.Text.Json;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Host.Run;
using Growr.Host.Tests.Node.Running;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Books;

/// <summary>
/// <c>growr book audit</c> on the story of release 1.0.0: one loan, paid out and repaid with 3,500 and 16,800.
/// </summary>
public sealed class MoneyAuditTests : IDisposable
{
    private const string Project = "85a2a0f1-9b5a-40b6-9af9-91eb33fd3cf5";
    private const string Loan = "caa1512c-18c1-4c7d-abdb-a21dced7577f";
    private const string Payout = "5647d795-f872-4c3b-9786-b76c40cae762";
    private const string Last = "b864d811-d3c6-4d6e-9e42-1f17a0c3a398";
    private const string OfLoan = $"of loan {Loan} in project {Project}";

    // Offsets in the journal.
    private const int PaidOutInLoan = 43, LastInLoan = 59, LastInFunds = 64;

    private readonly TestFolder _folder = ReleasedDataTests.Unpacked("format-1/story");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("format-1/story", 2)]
    [InlineData("format-1/demo", 8)]
    [InlineData("format-2/demo", 8)]
    [InlineData("format-2/bad-ends", 7)]
    [InlineData("format-3/office", 6)]
    [InlineData("format-3/months", 9)]
    [InlineData("format-4/office", 6)]
    [InlineData("format-5/office", 6)]
    [InlineData("format-6/office", 7)]
    [InlineData("format-7/office", 9)]
    public void The_money_of_released_data_agrees(string name, int loans)
    {
        using var folder = ReleasedDataTests.Unpacked(name);
        var audit = Compare(folder);
        Assert.Empty(audit.Differences.Select(one => one.Text));
        Assert.Empty(audit.Open);
        Assert.Equal(loans, audit.Loans);
    }

    [Fact]
    public async Task A_funding_account_that_lost_a_repayment_fails_the_audit_although_the_books_are_intact()
    {
        Assert.Contains("The loans, payments and funding accounts of Ahero Growers agree (loans and applications "
            + "compared: 2).", (await AuditAsync()).Output);
        Change($"DELETE FROM journal WHERE ordering = {LastInFunds}");
        await FindsAsync($"The project's part of repayment {Last} {OfLoan} is 16800.00 KES in the loan, 16800.00 KES "
            + "in the payment and 0.00 KES in the funding account.");

        var result = await AuditAsync("--json");
        Assert.Equal(UserError.Failure, result.ExitCode);
        var audit = JsonElement.Parse(Assert.Single(result.Output));
        var money = Assert.Single(audit.GetProperty("money").EnumerateArray());
        Assert.Equal(["True"], Fields(audit, "intact"));
        Assert.Equal(["Ahero Growers", "False", "1", "0"],
            Fields(money, "organization agrees differencesTotal openTotal"));
        Assert.Equal([Project, Loan, Last, "collected", "KES", "16800.00", "16800.00", "0.00"], Fields(
            money.GetProperty("differences")[0],
            "project loan payment item currency inLoan inPayment inFundingAccount"));
        Assert.Equal(0, (await AuditAsync("loans")).ExitCode);

        static IEnumerable<string> Fields(JsonElement of, string names) =>
            names.Split(' ').Select(name => $"{of.GetProperty(name)}");
    }

    [Fact]
    public Task A_loan_that_lost_a_repayment_is_named()
    {
        Change($"DELETE FROM journal WHERE persistence_id LIKE '%/{Loan}' AND ordering >= {LastInLoan}");
        return FindsAsync($"Repayment {Last} {OfLoan} is 0.00 KES in the loan and 16800.00 KES in the payment.");
    }

    [Fact]
    public Task A_payment_that_is_missing_is_named()
    {
        Change($"DELETE FROM journal WHERE persistence_id LIKE '%/{Last}'");
        return FindsAsync($"Repayment {Last} {OfLoan} is 16800.00 KES in the loan and 0.00 KES in the payment. The "
            + "journal has no such payment.");
    }

    [Fact]
    public Task A_payment_that_is_there_twice_is_named()
    {
        Copy($"persistence_id LIKE '%/{Last}'", "persistence_id || '-2', sequence_number");
        return FindsAsync($"Repayment {Last}-2 {OfLoan} is 0.00 KES in the loan and 16800.00 KES in the payment.");
    }

    [Fact]
    public Task A_repayment_that_the_loan_and_the_funding_account_have_twice_is_named()
    {
        Copy($"ordering = {LastInFunds}", "persistence_id, 9");
        Copy($"ordering = {LastInLoan}", "persistence_id, 14");
        return FindsAsync($"Event 14 {OfLoan} contradicts the events before it.",
            $"Repayment {Last} {OfLoan} is 33600.00 KES in the loan and 16800.00 KES in the payment.");
    }

    [Fact]
    public async Task A_node_that_is_killed_after_any_event_has_open_steps_and_no_difference()
    {
        for (var last = LastInFunds; last >= PaidOutInLoan; last--)
        {
            Change($"DELETE FROM journal WHERE ordering > {last}");
            Assert.Empty(Compare(_folder).Differences);
        }
        // A kill leaves no books that are ahead of the journal.
        var cores = Path.Combine(_folder.Path, NodeFolder.CoresName);
        Directory.Delete(cores, recursive: true);
        Directory.CreateDirectory(cores);
        var audit = await AuditAsync();
        Assert.Equal(0, audit.ExitCode);
        Assert.Contains($"  Payment {Payout} {OfLoan} has the open step \"tell the loan\".", audit.Output);
    }

    [Fact]
    public async Task A_journal_that_ends_before_its_books_fails_although_its_money_agrees()
    {
        Change($"DELETE FROM journal WHERE ordering > {PaidOutInLoan}");
        var audit = await AuditAsync("--json");
        Assert.Equal(UserError.Failure, audit.ExitCode);
        Assert.False(JsonElement.Parse(Assert.Single(audit.Output)).GetProperty("intact").GetBoolean());
        Assert.Contains($"ends with event {PaidOutInLoan}, but the books", audit.Errors[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Differences_beyond_a_hundred_are_counted()
    {
        // More first events than one read takes.
        Change($"""
            WITH RECURSIVE copies (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM copies WHERE n < 1100)
            INSERT INTO journal (persistence_id, sequence_number, created, deleted, manifest, message)
            SELECT persistence_id || n, sequence_number, created, deleted, manifest, message FROM journal, copies
            WHERE persistence_id LIKE '%/{Last}' ORDER BY ordering
            """);
        var shown = (await AuditAsync()).Output;
        Assert.Equal(MoneyAudit.ListedMax, shown.Count(line => line.Contains(OfLoan, StringComparison.Ordinal)));
        Assert.Equal("  and 1000 more", shown[^1]);
    }

    [Fact]
    public async Task Events_that_cannot_be_read_or_are_elsewhere_are_not_said_to_agree()
    {
        Change($"UPDATE journal SET message = x'00' WHERE ordering = {LastInLoan}");
        (await AuditAsync()).Fails("The events cannot be read: loans.repayment-registered");

        File.Delete(Path.Combine(_folder.Path, NodeFolder.JournalName));
        Assert.EndsWith("the money was not compared. Name their database with --database.",
            (await AuditAsync()).Output[^1], StringComparison.Ordinal);
    }

    private async Task FindsAsync(params string[] sentences)
    {
        var audit = await AuditAsync();
        Assert.Equal(UserError.Failure, audit.ExitCode);
        Assert.Equal(sentences, audit.Output.Where(line => line.Contains(Project, StringComparison.Ordinal))
            .Select(line => line.Trim()));
        Assert.Contains("of Ahero Growers do not agree. Do not enter this money again", audit.Errors[^1],
            StringComparison.Ordinal);
    }

    private Task<GrowrResult> AuditAsync(params string[] arguments) =>
        InProcess.RunAsync(["book", "audit", .. arguments, "--data", _folder.Path]);

    private void Copy(string where, string newIdAndNumber) => Change($"""
        INSERT INTO journal (persistence_id, sequence_number, created, deleted, manifest, message)
        SELECT {newIdAndNumber}, created, deleted, manifest, message FROM journal WHERE {where} ORDER BY ordering
        """);

    private void Change(string statement)
    {
        using var journal = JournalOf(_folder);
        using var connection = journal.Open();
        connection.Run(statement);
    }

    private static MoneyAudit Compare(TestFolder folder)
    {
        using var journal = JournalOf(folder);
        return MoneyAudit.Run(journal, Composition.Features.Messages,
            new OrganizationFile(folder.Path).Read().Single().Id);
    }

    private static SqliteDatabase JournalOf(TestFolder folder) =>
        new(Path.Combine(folder.Path, NodeFolder.JournalName), DatabaseOptions.Unpooled);
}
