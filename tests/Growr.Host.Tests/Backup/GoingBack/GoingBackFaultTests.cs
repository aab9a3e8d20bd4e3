using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Backups;
using Growr.Features.Backups.Archives;
using Growr.Features.Credentials;
using Growr.Features.Operating;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Support;
using Growr.Node.Custody;
using Growr.Node.Running;
using static Growr.Host.Tests.Backup.Leaving.LeavingSteps;

namespace Growr.Host.Tests.Backup;

/// <summary>Damage, crashes and wrong backups, while one organization goes back.</summary>
[Slow]
public sealed class GoingBackFaultTests : IAsyncLifetime
{
    private const string Refuse =
        "CREATE TRIGGER refuse BEFORE INSERT ON subjects BEGIN SELECT RAISE(ABORT, 'full'); END";

    private readonly TestHost _host = new();
    private Lender _lender = null!, _neighbour = null!;
    private Member _member = null!;
    private TestBackup _backup = null!;
    private LoanKey _early, _late;

    private GrowrNode Node => _host.Node;

    private TenantId Tenant => _lender.Tenant;

    public async ValueTask InitializeAsync()
    {
        _neighbour = await Lender.FoundAsync(await _host.StartAsync(), number: 1, hasProject: false);
        _lender = await Lender.FoundAsync(_neighbour.Gate);
        _member = await _lender.BorrowerAsync();
        _early = await _lender.LendAsync(_member);
        _backup = await Node.BackUpAsync();
        _late = await _lender.LendAsync(await _lender.BorrowerAsync());
    }

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Theory, InlineData("event"), InlineData("key")]
    public async Task One_that_damage_has_stopped_goes_back_at_once_and_works_again(string damaged)
    {
        await _lender.DoAsync(new RotateIssuerKey());
        if (damaged == "event")
            Node.Tenancy.Tables.Events.Change(events => events.Run(
                "UPDATE journal SET message = x'7b' WHERE persistence_id LIKE @p1", $"{Tenant}/issuers/%"));
        await _host.StopAsync();
        if (damaged == "key")
        {
            var path = _host.Place.In($"custody/{KeyRing.Name}");
            var ring = JsonNode.Parse(File.ReadAllText(path))!;
            ring["tenants"]![Tenant.Value]![0]!["box"]!["tag"] = new string('A', 22);
            File.WriteAllText(path, ring.ToJsonString());
        }
        await StartAsync(waitsForBooks: false);
        Assert.True(Node.Guard.HasStopped(Tenant));

        Node.Hand(Tenant, _backup.Source, _backup.Keys);
        await Node.Get<GoingBackJob>().RunNowAsync(Tenant);

        await AssertGoneBackAsync();
        Assert.Equal(damaged == "event" ? 7 : 4, (await _lender.AskAsync(new GetRestoreChecklist()))!.Open.Length);
    }

    [Theory, InlineData(GoingBackStage.Stopping), InlineData(GoingBackStage.Keeping)]
    public async Task A_start_goes_on_where_it_was_interrupted(GoingBackStage stage)
    {
        await StopAtAsync(stage);
        await _host.StopAsync();
        await StartAsync();
        await AssertGoneBackAsync();
    }

    [Fact]
    public async Task An_operator_cancels_it_after_the_stop_and_it_works_as_before()
    {
        await StopAtAsync(GoingBackStage.Keeping);
        await RefusesAsync(Codes.OrgStopped, _lender.ProjectAsync("Bees"));
        await _lender.DoAsync(new CancelGoingBack(Tenant, _lender.GoingBack().Id), _lender.Operator);
        await Node.Get<GoingBackJob>().RunAsync(Tenant, CancellationToken.None);

        Assert.Equal([_early, _late, await _lender.LendAsync(_member)], await _lender.LoansAsync());
        Assert.Null(Node.FindOrganization(Tenant)!.BookEdition);
        Assert.Empty(GoingBackFolder.All(_host.Place));
        await Node.BackUpAsync();
    }

    [Fact]
    public async Task Data_that_is_half_replaced_stays_stopped_until_a_start_finishes_it()
    {
        Node.Tenancy.Tables.Accounts.Change(tables => tables.Run(Refuse));
        await _lender.AskToGoBackAsync(_backup);
        await _lender.ApproveAsync();
        Assert.Equal(GoingBackStage.Storing, _lender.GoingBack().Stage);
        Assert.False(Node.Serves(Tenant));
        await _neighbour.BorrowerAsync();
        Node.Tenancy.Tables.Accounts.Change(tables => tables.Run("DROP TRIGGER refuse"));
        Node.Tenancy.Tables.Events.Change(events =>
            events.Run("DELETE FROM journal WHERE persistence_id LIKE @p1", $"{Tenant}/%"));

        await _host.StopAsync();
        await StartAsync();

        await AssertGoneBackAsync();
    }

    [Fact]
    public async Task After_three_failures_the_kept_state_brings_it_back()
    {
        Node.Tenancy.Tables.Accounts.Change(tables => tables.Run(Refuse));
        await _lender.AskToGoBackAsync(_backup);
        await _lender.ApproveAsync();
        for (var tries = 0; tries < 3; tries++) await Node.AdvanceAsync(TimeSpan.FromSeconds(5));
        Assert.Contains("It stays stopped until you repeat the command", _host.Log.Faults);
        Assert.Contains("Going back has failed", Node.WhyStopped(Tenant));
        Node.Tenancy.Tables.Accounts.Change(tables => tables.Run("DROP TRIGGER refuse"));

        var kept = _lender.GoingBack().KeptIn!;
        Node.Hand(Tenant, HandedCopy.ArchiveIn(kept), HandedCopy.KeysIn(kept, Node.Keys));
        await Node.AdvanceAsync(TimeSpan.FromMinutes(1));

        Assert.Equal([_early, _late], await _lender.LoansAsync());
    }

    [Theory, InlineData(1, GoingBackStage.Done), InlineData(11, GoingBackStage.Failed)]
    public async Task A_disk_that_fails_for_a_short_time_uses_up_no_try(int minutes, GoingBackStage end)
    {
        await _lender.AskToGoBackAsync(_backup);
        var scratch = new GoingBackFolder(_host.Place, Tenant).Scratch;
        await File.WriteAllTextAsync(scratch, "No folder can be made here.", TestContext.Current.CancellationToken);
        await _lender.ApproveAsync();
        for (var seconds = 0; seconds < 60 * minutes; seconds += 15) await Node.AdvanceAsync(TimeSpan.FromSeconds(15));

        File.Delete(scratch);
        await Node.AdvanceAsync(TimeSpan.FromSeconds(15));

        Assert.Equal(end, _lender.GoingBack().Stage);
        Assert.True(Node.Serves(Tenant));
    }

    [Fact]
    public async Task A_wrong_backup_or_ID_is_refused_by_the_command_and_leaves_nothing()
    {
        var later = await Lender.FoundAsync(_lender.Gate, number: 2, hasProject: false);
        var copy = TestMove.Copy(_host.Place, _neighbour.Tenant);
        await using var elsewhere = new TestHost();
        await elsewhere.StartAsync();
        await elsewhere.Node.AddOrganizationAsync(Node.FindOrganization(Tenant)!);
        var foreign = await elsewhere.Node.BackUpAsync();

        Fails("does not contain this organization", later.Tenant, _backup.Source, _backup.Keys);
        Fails("has no organization with the ID", new("nobody"), _backup.Source, _backup.Keys);
        Fails("is the copy of another organization", Tenant, copy.Source, copy.Keys);
        Fails("has another organization with this ID", Tenant, foreign.Source, foreign.Keys);
        Assert.Empty(GoingBackFolder.All(_host.Place));
        Node.Hand(Tenant, _backup.Source, _backup.Keys);
        Fails("Another backup of it waits", Tenant, _backup.Source, _backup.Keys);
        (await InProcess.RunAsync("restore", "any", "--organization", "../x")).Fails("needs the ID", UserError.Usage);
        (await InProcess.RunAsync("restore", "any", "--organization", "x", "--add")).Fails("without", UserError.Usage);

        void Fails(string why, TenantId tenant, BackupSource backup, NodeKeys keys) =>
            Assert.Contains(why, Assert.Throws<UserError>(() => Node.Hand(tenant, backup, keys)).Message);
    }

    // The job takes one step in each run.
    private async Task StopAtAsync(GoingBackStage stage)
    {
        await _lender.AskToGoBackAsync(_backup);
        var job = Node.Get<GoingBackJob>();
        await job.StopAsync();
        await _lender.ApproveAsync();
        while (_lender.GoingBack().Stage != stage) await job.RunAsync(Tenant, CancellationToken.None);
    }

    private async Task StartAsync(bool waitsForBooks = true)
    {
        await _host.StartAsync(waitsForBooks);
        _lender = _host.Find(_lender);
    }

    private async Task AssertGoneBackAsync()
    {
        Assert.True(_lender.GoingBack().Stage == GoingBackStage.Done, _host.Log.Faults);
        Assert.Equal([_early, await _lender.LendAsync(_member)], await _lender.LoansAsync());
        await Node.BackUpAsync();
    }
}
