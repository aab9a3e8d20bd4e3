using Growr.Actors.Tenancy;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

/// <summary>A node that is killed while the date of a sandbox moves: after the next start each day is closed, and
/// once.</summary>
[Slow]
public sealed class KilledMoveTests
{
    [Fact]
    public async Task A_move_goes_on_after_a_kill()
    {
        using var folder = new TestFolder();
        DateOnly first,
            to;
        await using (
            var growr = GrowrProcess.Start(
                "run",
                "--data",
                folder.Path,
                "--listen",
                "127.0.0.1:0",
                "--http",
                "127.0.0.1:0",
                "--http-user-rate", // the date is asked for without a pause
                "0",
                "--json"
            )
        )
        {
            var ready = await growr.JsonAsync();
            var node = new ApiClient(new Uri(ready.GetProperty("http").GetString()!));
            var admin = await AdminAsync(node, ready.GetProperty("setupCode").GetString()!);
            first = await Sandbox.TodayAsync(admin);
            to = first.AddDays(BusinessDay.CatchUpDaysMax);
            var moving = admin.AskAsync(
                $$"""mutation { moveBusinessDate(commandId: "far", to: "{{to:yyyy-MM-dd}}") { businessDate } }"""
            );
            while (await Sandbox.TodayAsync(admin) < first.AddDays(20))
                await Task.Yield();
            await growr.SignalAsync("KILL");
            await Assert.ThrowsAnyAsync<HttpRequestException>(() => moving);
            await growr.EndAsync();
        }
        await using var again = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path });
        var sandbox = Assert.Single(again.Organizations);
        Assert.InRange((await again.Dates.OfAsync(sandbox.Id))!.Value, first.AddDays(20), to.AddDays(-1));
        await using var days = DayJob.StartAll(again);
        await again.IdleAsync();
        // Opened, moved, and each day closed once.
        Assert.Equal(2 + BusinessDay.CatchUpDaysMax, await SandboxDaysTests.VersionAsync(again, sandbox));
    }

    private static async Task<ApiClient> AdminAsync(ApiClient node, string setupCode)
    {
        var account = $"""name: "Operator", email: "operator@node.example", password: "{ApiClient.Password}" """;
        var setUp = await node.SignedInAsync("registerOperator", $"setupCode: \"{setupCode}\", {account}");
        var made = await setUp.DataAsync(
            """
            mutation {
              createOrganization(
                commandId: "make"
                organization: {
                  name: "Trial", legalName: "Trial", kind: COOPERATIVE, country: "KE", timeZone: "Africa/Nairobi"
                  currency: "KES", isSandbox: true
                }
                admin: { name: "Amina", email: "amina@trial.example" }
              ) { admin { otp } }
            }
            """
        );
        var otp = LendingHouse.TextOf(made, "createOrganization", "admin", "otp");
        return await node.SignedInAsync(
            "registerOriginator",
            $"""email: "amina@trial.example", otp: "{otp}", password: "{ApiClient.Password}" """
        );
    }
}
