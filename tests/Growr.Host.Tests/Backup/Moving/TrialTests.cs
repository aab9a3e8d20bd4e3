using Growr.Features.Backups.Archives;
using Growr.Features.Investing;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Node.Tenancy;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>A copy is tried on its new host before anybody stops.</summary>
public sealed class TrialTests(CopiedOffice office, PostgresServer server) : IClassFixture<CopiedOffice>
{
    [Fact]
    public async Task One_trial_names_all_clashes_while_both_nodes_work_and_stores_nothing()
    {
        using var folder = new TestFolder();
        var file = Path.Combine(folder.Path, "copy");
        var tenant = office.Lender.Tenant.Value;
        Assert.Empty((await RunAsync(
            "backup", "--data", office.Host.Place.Folder, "--to", file, "--organization", tenant)).Errors);
        await using var crowded = new TestHost();
        await using var free = new TestHost();
        var namesake = await Lender.FoundAsync(await crowded.StartAsync());
        await namesake.DoAsync(new InviteInvestor(namesake.Project, Email: CopiedOffice.InvestorEmail, Name: "R"));
        var neighbour = await Lender.FoundAsync(await free.StartAsync(), number: 2, hasProject: false);

        var refusal = (await TryAtAsync(crowded)).Error(UserError.Failure);
        var accepted = await TryAtAsync(free);

        Assert.Contains("has its name", refusal);
        Assert.Contains($"{CopiedOffice.InvestorEmail} already has an account", refusal);
        Assert.Empty(accepted.Errors);
        Assert.Contains("Nothing clashes", Assert.Single(accepted.Output));
        Assert.DoesNotContain(free.Rows(), row => row.Contains(tenant));
        Assert.False(Directory.Exists(free.Place.In(UnfinishedArrival.ScratchName)));
        await neighbour.BorrowerAsync();
        await crowded.StopAsync();
        Assert.Equal(refusal, $"growr: {Assert.Throws<UserError>(() => office.Copy.ArriveAt(crowded.Place)).Message}");

        Task<GrowrResult> TryAtAsync(TestHost host) =>
            RunAsync("restore", file, "--data", host.Place.Folder, "--add", "--drill");

        Task<GrowrResult> RunAsync(params string[] arguments) => InProcess.RunAsync(
            [.. arguments, "--passphrase-file", folder.Write("passphrase", "four random words here")]);
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_trial_reads_a_running_node_on_PostgreSQL()
    {
        await using var host = new TestHost(await server.NewDatabaseAsync());
        var neighbour = await Lender.FoundAsync(await host.StartAsync(), number: 2);
        Assert.Equal(office.Lender.Tenant, Try().Organization);

        await neighbour.DoAsync(new InviteInvestor(neighbour.Project, Email: CopiedOffice.InvestorEmail, Name: "R"));

        Assert.Contains("already has an account", Assert.Throws<UserError>(Try).Message);

        BackupNote Try() => OrganizationRestore.Rehearse(
            office.Copy.Features, office.Copy.Source, office.Copy.Keys, host.Place, Progress.None, false);
    }
}
