using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Integrations;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using static Growr.Host.Tests.Features.Loans.LendingHouse;
using static Growr.Host.Tests.Features.Integrations.IntegrationCalls;

namespace Growr.Host.Tests.Features.Integrations;

public sealed class ApiKeyTests(LendingHouse house) : IClassFixture<LendingHouse>
{
    private const string Loans = "{ loans { totalCount } }";
    private static readonly TimeSpan Month = TimeSpan.FromDays(30);

    [Fact]
    public async Task A_key_opens_what_its_rights_name_and_nothing_else()
    {
        var (_, program) = await house.KeyAsync("READ_LOANS");
        await program.DataAsync(Loans);
        Assert.Equal(Codes.Forbidden, await program.CodeAsync("{ payments { totalCount } }"));
        Assert.Equal(Codes.Forbidden, await program.CodeAsync("{ me { id } }"));
        string[] rights = ["READ_PEOPLE"];
        Assert.Equal(Codes.Forbidden, await program.CodeAsync(
            CreateKey, new { id = "1", name = "More", rights, end = house.Clock.GetUtcNow() + Month }));
    }

    [Fact]
    public void Each_right_opens_exactly_the_fields_that_its_description_names()
    {
        foreach (var right in Enum.GetValues<ApiRight>())
        {
            var key = new KeyGrant(new("key"), new("owner"), [right]);
            var program = new Caller(Role.OriginatorAdmin, key.Owner, new("coop"), Session: null) { Key = key };
            var open = UseCaseInfo.In(Composition.Features).Where(info => Record.Exception(() => Gate.ScopeOf(program, info.Access)) is null)
                .Select(info => info.Name).Order(StringComparer.Ordinal);
            var name = System.Text.Json.JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{right}");
            Assert.Equal(open, DescribedRights.Fields[name].Order(StringComparer.Ordinal));
        }
    }

    [Fact]
    public async Task Only_a_confirmed_admin_makes_a_key_that_orders_payouts()
    {
        var invited = await house.MemberAsync("ORIGINATOR_ADMIN", "invited@kisumu.example");
        string[] rights = ["RECORD_PAYOUTS"];
        var wanted = new { id = house.NewCommand(), name = "Pays", rights, end = house.Clock.GetUtcNow() + Month };
        Assert.Contains("needs a confirmed account", $"{await invited.AskAsync(CreateKey, wanted)}");
        var id = TextOf(await invited.DataAsync("{ me { id } }"), "me", "id");
        await house.Operator.DataAsync($$"""mutation { confirmAdmin(commandId: "c", userId: "{{id}}") { id } }""");
        await invited.DataAsync(CreateKey, wanted);
    }

    [Fact]
    public async Task Without_the_right_to_people_a_key_learns_of_no_borrower()
    {
        var (borrower, person) = await house.BorrowerAsync("+254797000001", name: "Halima Secret");
        await borrower.AskAsync(Apply, new
        {
            id = house.NewCommand(),
            application = await house.ApplicationAsync(borrower, person, house.Project, "60000"),
        });
        var form = System.Text.Json.JsonSerializer.SerializeToNode(
            await house.ApplicationAsync(borrower, person, house.Project))!;
        form["payoutTo"] = new System.Text.Json.Nodes.JsonObject
        {
            ["rail"] = "MOBILE_MONEY",
            ["target"] = "+254797000001",
        };
        await borrower.DataAsync(Apply, new { id = house.NewCommand(), application = form });
        var (_, narrow) = await house.KeyAsync("READ_LOANS", "READ_PAYMENTS");
        var (_, wide) = await house.KeyAsync("READ_LOANS", "READ_PEOPLE");
        (string Query, string Secret)[] questions =
        [
            ("{ loans { edges { node { borrower { name } } } } }", "Halima"),
            ("{ loans { edges { node { payoutTo { target } } } } }", "797000001"),
            ("{ declinedApplications { edges { node { borrower { name } } } } }", "Halima"),
        ];
        foreach (var (query, secret) in questions)
        {
            Assert.DoesNotContain(secret, $"{await narrow.AskAsync(query)}", StringComparison.Ordinal);
            Assert.Contains(secret, $"{await wide.DataAsync(query)}", StringComparison.Ordinal);
        }
        foreach (var list in (string[])["loans(search: \"Hal\")", "loans(borrowerName: \"Hal\")",
            "loans(orderBy: BORROWER)", "payments(search: \"Hal\")", "payments(orderBy: BORROWER)",
            "declinedApplications(search: \"Hal\")", "loans(borrowerId: \"a\")", "loans(agentId: \"a\")"])
            Assert.Equal(Codes.Forbidden, await narrow.CodeAsync($"{{ {list} {{ totalCount }} }}"));
    }

    [Fact]
    public async Task The_figures_show_free_capital_only_with_the_right_to_funding()
    {
        const string Figures = "{ lendingFigures { freeToLend { currency } } }";
        var (narrow, wide) = (await house.KeyAsync("READ_LOANS"), await house.KeyAsync("READ_LOANS", "READ_FUNDING"));
        Assert.DoesNotContain("KES", $"{await narrow.Program.DataAsync(Figures)}", StringComparison.Ordinal);
        Assert.Contains("KES", $"{await wide.Program.DataAsync(Figures)}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_audit_log_names_the_key_and_its_owner_is_not_a_second_person()
    {
        var (borrower, person) = await house.BorrowerAsync("+254797000002");
        var loan = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, loan);
        var (id, program) = await house.KeyAsync("RECORD_REPAYMENTS");
        var payment = TextOf(await program.DataAsync($$"""
            mutation { addRepayment(commandId: "r-1", loanKey: "{{loan}}", amount: { amount: "100", currency: "KES" },
              rail: BITCOIN, proof: "tx-1") { key } }
            """), "addRepayment", "key");
        var confirm =
            $$"""mutation { confirmRepayment(commandId: "r-2", key: "{{payment}}", proof: "tx-1") { key } }""";
        Assert.Equal(Codes.Forbidden, await program.CodeAsync(confirm));
        Assert.Equal(Codes.Forbidden, await house.Admin.CodeAsync(confirm));
        await house.SecondAdmin.DataAsync(confirm);
        var owner = TextOf(await house.Admin.DataAsync("{ me { id } }"), "me", "id");
        var log = await house.Admin.DataAsync(
            $$"""{ auditLog(id: "{{id}}") { edges { node { actor action outcome } } } }""");
        Assert.Equal(
            [(owner, "createApiKey", "DONE"), (id, "addRepayment", "DONE"), (id, "confirmRepayment", "FORBIDDEN")],
            log.GetProperty("auditLog").Nodes()
                .Select(entry => (TextOf(entry, "actor"), TextOf(entry, "action"), TextOf(entry, "outcome"))));
    }

    [Fact]
    public async Task A_key_ends_when_it_is_revoked_or_expires_or_its_owner_is_blocked()
    {
        var owner = await house.MemberAsync("ORIGINATOR_ADMIN", "owner@kisumu.example");
        var (revoked, expired, orphan) = (
            await house.KeyAsync(owner, Month, "READ_LOANS"),
            await house.KeyAsync(owner, TimeSpan.FromSeconds(1), "READ_LOANS"),
            await house.KeyAsync(owner, Month, "READ_LOANS"));
        foreach (var (_, program) in new[] { revoked, expired, orphan })
            await program.DataAsync(Loans);
        var revoke = $$"""mutation { revokeApiKey(commandId: "revoke", id: "{{revoked.Id}}") { status } }""";
        Assert.Equal(Codes.NotFound, await house.Stranger.CodeAsync(revoke));
        await revoked.Program.DataAsync(Loans);
        await house.Admin.DataAsync(revoke);
        await IsShutAsync(revoked.Program);
        house.Clock.Advance(TimeSpan.FromSeconds(1));
        await IsShutAsync(expired.Program);
        var ownerId = TextOf(await owner.DataAsync("{ me { id } }"), "me", "id");
        await house.Admin.DataAsync(
            $$"""mutation { blockUser(commandId: "b", userId: "{{ownerId}}", reason: "Left.") { id } }""");
        await IsShutAsync(orphan.Program);
        var listed = await house.Admin.DataAsync(
            "{ apiKeys(first: 100) { edges { node { ownerId status lastUsedAt } } } }");
        var keys = listed.GetProperty("apiKeys").Nodes().Where(key => TextOf(key, "ownerId") == ownerId).ToList();
        Assert.Equal(["EXPIRED", "OWNER_INACTIVE", "REVOKED"], keys.Select(key => TextOf(key, "status")).Order());
        Assert.All(keys, key => Assert.NotNull(TextOf(key, "lastUsedAt")));
    }

    [Fact]
    public async Task A_token_with_another_secret_or_organization_opens_nothing()
    {
        var token = ApiKeyToken.Read((await house.KeyAsync("READ_LOANS")).Program.Token)!;
        var other = house.Node.Organizations.First(one => one.Id != token.Tenant).Id;
        foreach (var forged in new[] { token with { Secret = "" }, token with { Tenant = other },
            token with { Id = "k" } })
            await IsShutAsync(house.Public.With(forged.Reveal()));
    }

    [Fact]
    public async Task A_repeat_gets_the_same_key_and_other_arguments_are_refused()
    {
        string[] rights = ["READ_LOANS"];
        var wanted = new { id = house.NewCommand(), name = "Once", rights, end = house.Clock.GetUtcNow() + Month };
        var first = await house.Admin.DataAsync(CreateKey, wanted);
        Assert.Equal($"{first}", $"{await house.Admin.DataAsync(CreateKey, wanted)}");
        Assert.Equal(Codes.Conflict, await house.Admin.CodeAsync(CreateKey, wanted with { rights = ["READ_PEOPLE"] }));
        Assert.Equal(Codes.Forbidden, await house.Agent.CodeAsync(CreateKey, wanted));
    }

    [Theory]
    [InlineData(" ", "READ_LOANS", 30, "name")]
    [InlineData("Ledger", null, 30, "rights")]
    [InlineData("Ledger", "READ_LOANS", 0, "expiresAt")]
    [InlineData("Ledger", "READ_LOANS", 732, "expiresAt")]
    public async Task A_key_needs_a_name_a_right_and_an_end(string name, string? right, int days, string field)
    {
        string[] rights = right is null ? [] : [right];
        var answer = await house.Admin.AskAsync(
            CreateKey, new { id = house.NewCommand(), name, rights, end = house.Clock.GetUtcNow().AddDays(days) });
        Assert.Equal(field, TextOf(answer.GetProperty("errors")[0], "extensions", "field"));
    }

    [Fact]
    public async Task An_organization_has_a_limited_number_of_keys()
    {
        var (_, admin) = await house.OrganizationAsync("Keyful");
        for (var made = 0; made < ApiKeys.LiveMax; made++)
            await house.KeyAsync(admin, Month, "READ_LOANS");
        string[] rights = ["READ_LOANS"];
        Assert.Equal(Codes.LimitExceeded, await admin.CodeAsync(
            CreateKey, new { id = "more", name = "More", rights, end = house.Clock.GetUtcNow() + Month }));
    }

    private static async Task IsShutAsync(ApiClient program) =>
        Assert.Equal(Codes.Unauthenticated, TextOf(await program.AskAsync(Loans), "code"));
}
