using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Projects;
using Growr.Host.Tests.Features.Loans;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Core;

/// <summary>Use cases are called as functions, the way a page or a menu calls them.</summary>
public sealed class UseCaseTests(LendingHouse house) : IClassFixture<LendingHouse>
{
    [Fact]
    public async Task A_command_is_done_once_for_each_ID_and_is_in_the_audit_log()
    {
        var (admin, key) = (Somebody(Role.OriginatorAdmin), new ProjectKey(await house.DraftAsync("Bees")));
        for (var sent = 0; sent < 2; sent++)
            Assert.Equal(ProjectStatus.Activated, (await DoAsync(admin, "1", new ActivateProject(key))).Status);
        Assert.Equal(Codes.IllegalState, await CodeOfAsync(() => DoAsync(admin, "2", new ActivateProject(key))));
        Assert.Equal(
            [("activateProject", "DONE"), ("activateProject", "DONE"), ("activateProject", Codes.IllegalState)],
            await NotedAsync(admin));
    }

    [Fact]
    public async Task Whoever_lacks_the_right_is_refused_and_nothing_changes()
    {
        var (agent, key) = (Somebody(Role.OriginatorAgent), new ProjectKey(await house.DraftAsync("Hens")));
        var (activate, admin) = (new ActivateProject(key), Somebody(Role.OriginatorAdmin));
        Assert.Equal(Codes.Unauthenticated, await CodeOfAsync(() => DoAsync(Caller.Public, "1", activate)));
        Assert.Equal(Codes.Forbidden, await CodeOfAsync(() => DoAsync(agent, "1", activate)));
        Assert.Equal(Codes.Forbidden, await CodeOfAsync(() => DoAsync(admin with { IsLimited = true }, "1", activate)));
        Assert.Equal(ProjectStatus.Draft, (await house.Gate.AskAsync(admin, new GetProject(key), Stop))!.Status);
        Assert.Equal([("activateProject", Codes.Forbidden)], await NotedAsync(agent));
    }

    [Fact]
    public async Task Arguments_that_cannot_be_read_are_named_only_to_those_who_have_the_right()
    {
        var refused = await Assert.ThrowsAsync<RefusedError>(() => RunAsync(Role.OriginatorAdmin));
        Assert.Equal((Codes.Validation, "key"), (refused.Refusal.Code, refused.Refusal.Field));
        Assert.Equal(Codes.Forbidden, await CodeOfAsync(() => RunAsync(Role.OriginatorAgent)));

        Task RunAsync(Role role) => house.Gate.RunAsync(
            Somebody(role), UseCaseInfo.Of(typeof(ActivateProject)), new JsonObject { ["key"] = "a/b" }, "1", Stop);
    }

    [Fact]
    public async Task An_ID_may_be_written_as_a_number_in_an_argument_and_in_a_record()
    {
        var key = await house.DraftAsync("Ducks");
        await house.Admin.DataAsync($$"""
            mutation { addProjectFunding(commandId: 1, key: "{{key}}", source: { id: 7, type: BANK, networkName: BANK,
              tokenName: "KES", tranche: JUNIOR, fundingMinAmount: { amount: "1000", currency: "KES" },
              fundingMaxAmount: { amount: "5000", currency: "KES" } }) { key }
              activateProject(commandId: 2, key: "{{key}}") { key }
              setFundingStatus(commandId: 3, key: "{{key}}", sourceId: 7, status: INACTIVE) { key } }
            """);
        var unknown = await house.Admin.DataAsync("query($key: ID!) { loan(key: $key) { key } }", new { key = 123 });
        Assert.Equal(System.Text.Json.JsonValueKind.Null, unknown.GetProperty("loan").ValueKind);
    }

    [Fact]
    public void A_use_case_never_prints_its_arguments() =>
        Assert.Equal("LoginByPhone", $"{new LoginByPhone("+254700000001", "4829")}");

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private Caller Somebody(Role role) =>
        new(role, new ActorId(Ids.NewRandom()), new TenantId(house.Organization), Ids.NewRandom());

    private Task<T> DoAsync<T>(Caller caller, string id, Command<T> command) =>
        house.Gate.DoAsync(caller, id, command, Stop);

    private async Task<IEnumerable<(string Action, string Outcome)>> NotedAsync(Caller of) =>
        (await house.Gate.AskAsync(Somebody(Role.OriginatorAdmin), new ReadAuditLog(Id: of.User.Value), Stop))
        .Edges.Select(edge => (edge.Node.Action, edge.Node.Outcome));

    private static async Task<string> CodeOfAsync(Func<Task> refused) =>
        (await Assert.ThrowsAsync<RefusedError>(refused)).Refusal.Code;
}
