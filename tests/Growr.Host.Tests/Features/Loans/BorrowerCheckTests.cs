using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Lending;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Loans;
using Growr.Host.Demo;
using Growr.Host.Tests.Web.Api;
using Microsoft.Data.Sqlite;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>What an organization knows of a borrower beyond the project she applies to, and of its funds.</summary>
public sealed class BorrowerCheckTests(LendingHouse house)
{
    [Fact]
    public async Task An_open_application_stands_against_another_project_until_it_is_cancelled()
    {
        var (borrower, person) = await house.BorrowerAsync("+254749000001");
        var (loan, other) = (await house.AppliedAsync(borrower, person), await house.ProjectAsync("A second wish"));
        Assert.Equal(["NOT_ELIGIBLE: the borrower has an open application."], await ReasonsAsync(borrower, person, other));
        await CancelAsync(borrower, loan);
        Assert.Empty(await ReasonsAsync(borrower, person, other));
    }

    [Fact]
    public async Task A_repaid_loan_is_not_asked_until_its_repayment_is_reversed()
    {
        var (borrower, person) = await house.BorrowerAsync("+254749000091");
        var (tenant, project) = (new TenantId(house.Organization), await house.ProjectAsync("Repaid and reopened"));
        var loan = new LoanKey(await AppliedAsync(borrower, person, project));
        await house.PaidOutAsync(borrower, loan.Value);
        var payment = await house.PaidOffAsync(loan.Value, house.Clock.Today);
        Assert.Empty(house.Gate.Get<LoanLookup>().Unrepaid(tenant, [loan]));

        foreach (var admin in (ApiClient[])[house.Admin, house.SecondAdmin])
            await admin.DataAsync($$"""
                mutation { reversePayment(commandId: "{{house.NewCommand()}}", key: "{{payment}}", reason: "Bounced.",
                  enteredWrongly: false)
                  { waitsForSecondPerson } }
                """);
        Assert.Equal(
            ["NOT_ELIGIBLE: the borrower has running loans up to the limit, 1."],
            await ReasonsAsync(borrower, person, project));
    }

    [Fact]
    public async Task Running_defaulted_and_written_off_loans_stand_against_every_project()
    {
        var (borrower, person) = await house.BorrowerAsync("+254749000002");
        var (first, other) = (await house.ProjectAsync("To be given up"), await house.ProjectAsync("After a loan"));
        var loan = await AppliedAsync(borrower, person, first);
        await house.PaidOutAsync(borrower, loan);
        Assert.Equal(["NOT_ELIGIBLE: the borrower has running loans up to the limit, 1."], await ReasonsAsync(borrower, person, other));

        var (id, later) = (LendingGateway.IdOf(new TenantId(house.Organization), new LoanKey(loan)), house.Clock.Today.AddYears(2));
        await SendAsync(new LoanCommands.EndDay(id, Next(), ActorId.System, later));
        Assert.Equal(["NOT_ELIGIBLE: the borrower has a defaulted loan."], await ReasonsAsync(borrower, person, other));

        await SendAsync(new LoanCommands.ProposeWriteOff(id, Next(), new ActorId("one"), later, "Gone."));
        await SendAsync(new LoanCommands.ConfirmProposal(id, Next(), new ActorId("two"), later));
        foreach (var project in (string[])[first, other])
            Assert.Equal(["NOT_ELIGIBLE: the borrower has a loan that was written off."], await ReasonsAsync(borrower, person, project));
        Assert.Equal("ILLEGAL_STATE", await borrower.CodeAsync($$"""mutation { eraseRecord(commandId: "{{house.NewCommand()}}") }"""));      // or nobody would know of it
    }

    [Fact]
    public async Task Accounts_of_one_person_are_known_by_what_an_issuer_says_whom_only_the_project_names()
    {
        using var elsewhere = house.NewCast();
        using var one = elsewhere.Member("Achieng", house.Clock.GetUtcNow());
        using var other = elsewhere.Member("Achieng", house.Clock.GetUtcNow());
        var (first, second) = (await house.MemberAsync("BORROWER", "+254749000011"), await house.MemberAsync("BORROWER", "+254749000012"));
        var criteria = $$"""
            { "version": 1, "credentials": [{ "id": "kyc", "categories": ["kyc"], "issuers": ["{{elsewhere.Registry.Did}}"], "claims": [["given_name"], ["family_name"], ["birthdate"]] }],
              "rule": { "==": [{ "var": "kyc.aml_clear" }, true] } }
            """;
        var project = await house.ProjectAsync("By name", criteria: criteria);
        Assert.Empty(ReasonsOf(await ApplyNamedAsync(first, one)));
        Assert.True(await HasNamesakeAsync(await ApplyNamedAsync(second, other)));

        async Task<JsonElement> ApplyNamedAsync(ApiClient borrower, Person person) =>
            await borrower.AskAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = await house.ApplicationAsync(borrower, person, project, criteriaJson: criteria) });
    }

    [Fact]
    public async Task An_application_counts_before_its_project_lists_it_for_the_borrower()
    {
        var first = await house.KeptBorrowerAsync("+254749000071", "Akoth");
        var second = await house.KeptBorrowerAsync("+254749000072", "Barasa");
        var loan = new LoanKey(LendingHouse.TextOf(await ApplyKeptAsync(first), "data", "applyForLoan", "key"));
        var (subjects, tenant) = (house.Gate.Get<Subjects>(), new TenantId(house.Organization));
        Assert.Equal([loan], await subjects.LastApplicationsAsync(tenant, await UserAsync(first)));

        // No project lists this loan for the second borrower, just as if it had not answered yet.
        await house.Gate.Get<AccountsStore>()
            .WriteAsync(subjects.Noting(tenant, "did:key:zUnanswered", await UserAsync(second), loan));
        Assert.Equal(["NOT_ELIGIBLE: the borrower has an open application."], ReasonsOf(await ApplyKeptAsync(second)));
        await CancelAsync(first, loan.Value);
        Assert.Empty(ReasonsOf(await ApplyKeptAsync(second)));

        static async Task<ActorId> UserAsync(ApiClient client) =>
            new(LendingHouse.TextOf(await client.DataAsync("{ me { id } }"), "me", "id"));
    }

    [Fact]
    public async Task Of_two_applications_at_the_same_time_one_is_declined()
    {
        var (borrower, person) = await house.BorrowerAsync("+254749000003");
        var projects = new[] { await house.ProjectAsync("This"), await house.ProjectAsync("That") };
        var applications = new List<object>();
        foreach (var project in projects) applications.Add(await house.ApplicationAsync(borrower, person, project));
        var answers = await Task.WhenAll(applications.Select(application => borrower.AskAsync(LendingHouse.Apply, new { id = house.NewCommand(), application })));
        Assert.Equal(["NOT_ELIGIBLE: the borrower has an open application."], answers.SelectMany(ReasonsOf));
        Assert.Single((await borrower.DataAsync("{ loans { edges { node { key } } } }")).GetProperty("loans").GetProperty("edges").EnumerateArray());
    }

    [Theory]
    [InlineData("+254749000004", "Wanjiru", "+254749000005", " wanjiru ")]
    [InlineData("+254749000024", "José Ñandú", "+254749000025", "Jose\u0301 N\u0303andu\u0301")]
    public async Task Somebody_with_a_loan_under_another_account_is_a_namesake_until_it_is_settled(
        string phone, string name, string otherPhone, string otherName)
    {
        var (first, second) = (await house.KeptBorrowerAsync(phone, name), await house.KeptBorrowerAsync(otherPhone, otherName));
        var loan = LendingHouse.TextOf(await ApplyKeptAsync(first), "data", "applyForLoan", "key");
        var waiting = await ApplyKeptAsync(second);
        Assert.True(await HasNamesakeAsync(waiting));
        await CancelAsync(second, LendingHouse.TextOf(waiting, "data", "applyForLoan", "key"));
        await CancelAsync(first, loan);
        Assert.False(await HasNamesakeAsync(await ApplyKeptAsync(second)));
    }

    [Fact]
    public async Task What_accounts_are_compared_by_goes_with_the_person()
    {
        var borrower = await house.KeptBorrowerAsync("+254749000008", "Njeri");
        var id = LendingHouse.TextOf(await borrower.DataAsync("{ me { id } }"), "me", "id");
        await CancelAsync(borrower, LendingHouse.TextOf(await ApplyKeptAsync(borrower), "data", "applyForLoan", "key"));
        Assert.NotEqual(0, await IdentitiesAsync(id));
        await borrower.DataAsync($$"""mutation { eraseUser(commandId: "{{house.NewCommand()}}", secret: "{{ApiClient.Pin}}") { userId } }""");
        Assert.Equal(0, await IdentitiesAsync(id));
    }

    [Fact]
    public async Task A_wallet_does_not_become_hers_because_somebody_hands_it_in_for_her()
    {
        var ((borrower, person), (_, other)) = (await house.BorrowerAsync("+254749000013"), await house.BorrowerAsync("+254749000014"));
        var id = LendingHouse.TextOf(await borrower.DataAsync("{ me { id } }"), "me", "id");
        var application = JsonSerializer.SerializeToNode(await house.ApplicationAsync(borrower, other, house.Project))!;
        var shown = new { requestId = (string?)application["requestId"], presentations = application["presentations"], borrowerId = id, loan = new { amount = LendingHouse.Kes("20000"), duration = 6, instalment = LendingHouse.Kes("3500") } };
        var answer = await house.Admin.AskAsync("mutation($id: ID!, $shown: VCToValidateInput!) { validateVC(commandId: $id, shown: $shown) { isEligible checks { isOk code } } }", new { id = house.NewCommand(), shown });
        Assert.Contains("HOLDER_MISMATCH", answer.ToString(), StringComparison.Ordinal);
        await house.AppliedAsync(borrower, person);
    }

    [Fact]
    public async Task Who_is_declined_hears_of_missing_funds_too()
    {
        var (borrower, person) = await house.BorrowerAsync("+254749000006", standing: "PROBATION");
        var project = await house.ProjectAsync("Poor", "AUTO", funds: "1000");
        var reasons = await ReasonsAsync(borrower, person, project);
        Assert.Equal(["NOT_ELIGIBLE", "INSUFFICIENT_FUNDS"], reasons.Select(reason => reason.Split(':')[0]));
    }

    [Fact]
    public async Task A_third_party_is_paid_only_where_the_project_allows_it()
    {
        var (borrower, person) = await house.BorrowerAsync("+254749000007");
        var application = JsonSerializer.SerializeToNode(await house.ApplicationAsync(borrower, person, house.Project))!;
        application["payoutTo"] = new JsonObject { ["rail"] = "CASH", ["receiver"] = "THIRD_PARTY" };
        Assert.Equal("LIMIT_EXCEEDED", await borrower.CodeAsync(LendingHouse.Apply, new { id = house.NewCommand(), application }));
    }

    private async Task<IReadOnlyList<string>> ReasonsAsync(ApiClient borrower, Person person, string project) =>
        ReasonsOf(await borrower.AskAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = await house.ApplicationAsync(borrower, person, project) }));

    private static IReadOnlyList<string> ReasonsOf(JsonElement answer) => answer.TryGetProperty("errors", out var errors)
        ? [.. errors[0].GetProperty("extensions").GetProperty("reasons").EnumerateArray().Select(reason => reason.GetString()!)]
        : [];

    private async Task<string> AppliedAsync(ApiClient borrower, Person person, string project) => LendingHouse.TextOf(
        await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = await house.ApplicationAsync(borrower, person, project) }), "applyForLoan", "key");

    /// <summary>Applies with what the node keeps of the borrower.</summary>
    private async Task<JsonElement> ApplyKeptAsync(ApiClient borrower) =>
        await borrower.AskAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = await house.KeptApplicationAsync(borrower, house.Project) });

    private async Task<bool> HasNamesakeAsync(JsonElement answer)
    {
        var key = new LoanKey(LendingHouse.TextOf(answer, "data", "applyForLoan", "key"));
        return (await house.Node.Lending.Find(new(house.Organization), key))!.Unproven.Contains(IdentityMarks.Namesake);
    }

    private async Task<long> IdentitiesAsync(string user)
    {
        await using var connection = new SqliteConnection($"Data Source={Path.Combine(house.DataFolder, "accounts.db")};Mode=ReadOnly;Pooling=False");
        await connection.OpenAsync();
        await using var command = connection.CreateCommand();
        command.CommandText = "SELECT COUNT(*) FROM identities WHERE \"UserId\" = $user";
        command.Parameters.AddWithValue("$user", user);
        return (long)(await command.ExecuteScalarAsync())!;
    }

    private Task CancelAsync(ApiClient borrower, string loan) =>
        borrower.DataAsync($$"""mutation { cancelLoan(commandId: "{{house.NewCommand()}}", key: "{{loan}}", reason: "Not needed") { status } }""");

    private async Task SendAsync(ILoanCommand command) => Assert.IsType<Replies.Done>(await house.Node.Lending.Send(command));

    private CommandId Next() => new(house.NewCommand());
}
