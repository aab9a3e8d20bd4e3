using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Marketplace;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Accounts.Approving;
using Growr.Features.Backups.Archives;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Imports;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Features.Upgrades;
using Growr.Host.Tests.Backup;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;
using Microsoft.Data.Sqlite;

namespace Growr.Host.Tests.Upgrades;

/// <summary>What becomes of the proposals that releases up to 1.5.0 kept in tables of their own.</summary>
[Slow]
public sealed class OpenProposalsTests(PostgresServer server)
{
    private static readonly RecordedOffice Last = new("format-6");

    private static readonly string[] Lasting = ["reversal", "spend", "provisions", "import"];

    private static readonly string[] All = [.. Lasting, "rate", "wallet", "provider"];

    [Theory]
    [InlineData("format-4")]
    [InlineData("format-6")]
    public Task The_restore_of_an_old_backup_ends_only_proposed_rates_and_rails(string format) =>
        OnlyLastingOnesAreRestoredAsync(new(format), "office.backup", database: null);

    [Theory]
    [InlineData("format-5")]
    [InlineData("format-6")]
    public Task The_arrival_of_an_old_copy_ends_only_proposed_rates_and_rails(string format) =>
        OnlyLastingOnesAreRestoredAsync(new(format), "office.copy", database: null);

    [Theory, Requires(Need.PostgreSql)]
    [InlineData("office.backup")]
    [InlineData("office.copy")]
    public async Task The_same_ones_arrive_in_PostgreSQL(string file) =>
        await OnlyLastingOnesAreRestoredAsync(Last, file, await server.NewDatabaseAsync());

    [Fact]
    public async Task Going_back_to_an_old_backup_brings_back_the_lasting_ones()
    {
        using TestFolder folder = Last.Unpack(), keys = new();
        Last.Redirect(folder);
        await using var office = await Office.StartAsync(Last, Last.SettingsIn(folder));
        await office.ApprovesAsync("provisions");

        var handed = await InProcess.RunAsync("restore", Last.PathOf("office.backup"), "--data", folder.Path,
            "--organization", Last.Fact("organization"),
            "--recovery-key-file", keys.Write("key", Last.Fact("recoveryKey")));
        Assert.Empty(handed.Errors);
        await office.Node.AdvanceAsync(TimeSpan.FromMinutes(1));
        await office.Lender.ApproveAsync();
        await office.Replay.AgeAsync(TimeSpan.FromMinutes(5));

        Assert.Equal(GoingBackStage.Done, office.Lender.GoingBack().Stage);
        Assert.Equal(Lasting, await office.WaitingAsync());
    }

    [Fact]
    public async Task Converted_ones_can_be_approved_after_a_move()
    {
        using TestFolder first = Last.Unpack(), second = new();
        await using var office = await ConvertAndMoveAsync(Last, first, second);

        Assert.Equal(Lasting, await office.WaitingAsync());
        await office.ApprovesAsync(Lasting);
    }

    // Its passwords stay behind with those keys, so the recorded calls cannot be sent.
    [Fact]
    public async Task An_organization_that_has_left_its_nodes_keys_behind_can_still_read_them()
    {
        var older = new RecordedOffice("format-4");
        using TestFolder first = older.Unpack(), second = new();
        await using var office = await ConvertAndMoveAsync(older, first, second);
        var lender = office.Lender;

        Assert.Equal(45, (await lender.AskAsync(new GetProvisionProposal()))!.Table.SuspendFromDays);
        Assert.Equal(1, Assert.Single(await lender.AskAsync(new ListImportProposals())).Loans);
        var spends = await lender.AskAsync(new ListUnknownSpends());
        Assert.Single(spends.Edges, edge => edge.Node.DismissedBy is not null);
        var request = Assert.Single((await lender.AskAsync(new ListReversalRequests())).Edges).Node;
        Assert.Equal("Bounced", request.Reason);
        var reversal = await lender.DoAsync(
            new ReversePayment(request.Payment.Key, "Bounced", EnteredWrongly: false, RequestId: request.Id));
        Assert.False(reversal.WaitsForSecondPerson);
    }

    [Fact]
    public async Task Converted_ones_fare_alike_in_the_restore_of_a_new_backup()
    {
        using TestFolder first = Last.Unpack(), second = new(), backups = new();
        Last.Redirect(first);
        await (await Office.StartAsync(Last, Last.SettingsIn(first))).DisposeAsync();
        var file = Path.Combine(backups.Path, "new.backup");
        string[] secret = ["--passphrase-file", backups.Write("passphrase", "four random words here")];

        Assert.Equal(0, (await InProcess.RunAsync(["backup", "--to", file, "--data", first.Path, .. secret])).ExitCode);
        Assert.Equal(0, (await InProcess.RunAsync(["restore", file, "--data", second.Path, .. secret])).ExitCode);

        await using var office = await Office.StartAsync(Last, Last.SettingsIn(second));
        Assert.Equal(Lasting, await office.WaitingAsync());
    }

    [Fact]
    public async Task Converting_again_changes_nothing_and_brings_back_no_decided_proposal()
    {
        using var folder = Last.Unpack();
        Last.Redirect(folder);
        await using var office = await Office.StartAsync(Last, Last.SettingsIn(folder));
        var step = office.Node.Features.All<UpgradeStep>().Single(step => step.Name == "proposals-into-inbox");
        var converted = await office.ColumnAsync("Change");

        await step.ConvertAsync(office.Node, office.Lender.Tenant);
        Assert.Equal(converted, await office.ColumnAsync("Change"));
        Assert.Equal(All, await office.WaitingAsync());

        await office.ApprovesAsync("reversal", "rate", "spend", "provisions", "import", "wallet");
        await step.ConvertAsync(office.Node, office.Lender.Tenant);
        Assert.Equal(["provider"], await office.WaitingAsync());
    }

    [Theory]
    [InlineData(1, "reversal", "rate")]
    [InlineData(14, "import")]
    public async Task The_conversion_does_not_restart_a_lifetime(int days, params string[] workflows)
    {
        using var folder = Last.Unpack();
        Last.Redirect(folder);
        var late = new TestClock(Last.At + TimeSpan.FromDays(days) - TimeSpan.FromMinutes(16));
        await using var office = await Office.StartAsync(Last, Last.SettingsIn(folder) with { Clock = late });
        Assert.Empty(workflows.Except(await office.WaitingAsync()));

        await office.Replay.AgeAsync(TimeSpan.FromDays(days));

        Assert.Empty(workflows.Intersect(await office.WaitingAsync()));
    }

    [Fact]
    public async Task The_inbox_neither_lists_nor_decides_a_kind_with_commands_of_its_own()
    {
        using var folder = Last.Unpack();
        Last.Redirect(folder);
        await using var office = await Office.StartAsync(Last, Last.SettingsIn(folder));
        var listed = (await office.Lender.AskAsync(new ListProposals())).Edges.Select(edge => edge.Node.Id);
        var others = (await office.ColumnAsync("Id")).Except(listed).ToList();

        Assert.InRange(others.Count, All.Length, int.MaxValue);
        foreach (var id in others)
            foreach (var command in (Command<bool>[])[new ConfirmProposal(id), new RejectProposal(id)])
            {
                var refused = await Assert.ThrowsAsync<RefusedError>(() => office.Lender.DoAsync(command));
                Assert.Equal(Codes.Conflict, refused.Refusal.Code);
            }
        Assert.Equal(All, await office.WaitingAsync());
    }

    [Fact]
    public async Task A_rail_that_was_rejected_before_the_upgrade_can_be_rejected_again_but_not_confirmed()
    {
        using var folder = Last.Unpack();
        Last.Redirect(folder);
        ChangeTables(folder, "UPDATE wallet_proposals SET Setup = NULL, Id = 'old' WHERE Provider = 'MTN_MOMO'");
        await using var office = await Office.StartAsync(Last, Last.SettingsIn(folder));

        Assert.Null((await office.Lender.DoAsync(new RejectRail("MTN_MOMO", "old"))).Proposal);
        Command<RailView>[] others = [new ConfirmRail("MTN_MOMO", "old"), new RejectRail("MTN_MOMO", "other")];
        foreach (var command in others)
        {
            var refused = await Assert.ThrowsAsync<RefusedError>(() => office.Lender.DoAsync(command));
            Assert.Equal(Codes.Conflict, refused.Refusal.Code);
        }
    }

    [Fact]
    public async Task A_resumed_organization_loses_proposed_rails_and_the_dismissal_of_old_coins()
    {
        using var folder = Last.Unpack();
        Last.Redirect(folder);
        ChangeTables(folder, "UPDATE wallet_spends SET Proof = 'wallet-1-coins' WHERE DismissedBy IS NOT NULL");
        await using var office = await Office.StartAsync(Last, Last.SettingsIn(folder));
        Assert.Contains(ApprovalRule.DismissingSpend.Name, await office.ColumnAsync("Decision"));

        office.Node.HoldAsAfterRestore(office.Lender.Tenant, Last.At);

        Assert.DoesNotContain(ApprovalRule.DismissingSpend.Name, await office.ColumnAsync("Decision"));
        Assert.Equal(["reversal", "provisions", "import", "rate"], await office.WaitingAsync());
    }

    [Fact]
    public async Task The_proposed_step_of_a_fund_survives_a_restore()
    {
        using TestFolder first = Last.Unpack("fund"), second = new(), backups = new();
        await (await Office.StartAsync(Last, SettingsIn(first))).DisposeAsync();
        var file = Path.Combine(backups.Path, "new.backup");
        string[] secret = ["--passphrase-file", backups.Write("passphrase", "four random words here")];

        Assert.Equal(0, (await InProcess.RunAsync(["backup", "--to", file, "--data", first.Path, .. secret])).ExitCode);
        Assert.Equal(0, (await InProcess.RunAsync(["restore", file, "--data", second.Path, .. secret])).ExitCode);

        await using var fund = await Office.StartAsync(Last, SettingsIn(second));
        Assert.Empty(await fund.DifferencesAsync("fund", "waiting"));

        static NodeSettings SettingsIn(TestFolder folder) => Last.SettingsIn(folder).With(new NetworkSettings("test"));
    }

    [Fact]
    public void The_agreement_of_an_import_that_the_upgrade_has_interrupted_is_read()
    {
        const string Stored = """
            {"change":{"tenantId":"coop","projectKey":"farm","digest":"abc","proposedBy":"first",
            "at":"2026-03-05T08:10:00+00:00","on":"2026-03-05","loans":2,"principalMinorUnits":145000},
            "proposedBy":"first","approved":"BY_TWO","ended":null}
            """;
        var agreed = JsonSerializer.Deserialize<Agreed<SentLoanList>>(Stored, ProposalJson.Options)!;
        Assert.Equal(new SentLoanList("abc", new(2026, 3, 5), 2, 145_000), agreed.Change);
    }

    private static async Task<Office> ConvertAndMoveAsync(RecordedOffice recorded, TestFolder from, TestFolder to)
    {
        recorded.Redirect(from);
        await (await Office.StartAsync(recorded, recorded.SettingsIn(from))).DisposeAsync();
        var copy = TestMove.Copy(new(from.Path), new(recorded.Fact("organization")), new TestClock(recorded.At));
        // Proposed rails and copies contain secrets, which must not travel.
        var travelling = copy.Parts().Where(part => part.Table == "proposals").Select(part => RowBatch.In(part)!)
            .SelectMany(batch => batch.Rows.Select(row => $"{batch[row, "Decision"]}"));
        Assert.Equal(
            ["DismissingSpend", "ImportingLoans", "ReversingPayment", "SettingProvisions"], travelling.Order());
        copy.ArriveAt(new(to.Path));
        return await Office.StartAsync(recorded, recorded.SettingsIn(to));
    }

    private static async Task OnlyLastingOnesAreRestoredAsync(RecordedOffice recorded, string file, string? database)
    {
        using TestFolder folder = new(), keys = new();
        string[] secret = file == "office.backup"
            ? ["--recovery-key-file", keys.Write("key", recorded.Fact("recoveryKey"))]
            : ["--passphrase-file", keys.Write("passphrase", "four random words here")];
        string[] store = database is null ? [] : ["--database", database];
        var restored =
            await InProcess.RunAsync(["restore", recorded.PathOf(file), "--data", folder.Path, .. secret, .. store]);
        Assert.True(restored.ExitCode == 0, string.Join('\n', restored.Errors));

        await using var office =
            await Office.StartAsync(recorded, recorded.SettingsIn(folder) with { Database = database });

        Assert.Equal(Lasting, await office.WaitingAsync());
        await office.ApprovesAsync(Lasting);
    }

    private static void ChangeTables(TestFolder folder, string statement)
    {
        using var tables = new SqliteConnection($"Data Source={folder.Path}/accounts.db;Pooling=False");
        tables.Open();
        using var change = new SqliteCommand(statement, tables);
        Assert.Equal(1, change.ExecuteNonQuery());
    }

    private sealed record Office(GrowrNode Node, ReplayNode Replay, Lender Lender) : IAsyncDisposable
    {
        public static async Task<Office> StartAsync(RecordedOffice recorded, NodeSettings settings)
        {
            // The data names ports of the recording, which the node must not dial.
            var node = await OwnNode.StartAsync(settings with { AsksLoopback = false });
            await Task.WhenAll(node.Books.Values.Select(books => books.WholeAsync()));
            var api = await ApiServer.StartAsync(node, settings.Http!);
            return new(node, new(recorded, node, api), new(api.Gate, new(recorded.Fact("organization"))));
        }

        /// <summary>The workflows whose proposal is shown as the release has shown it.</summary>
        public async Task<List<string>> WaitingAsync()
        {
            var waiting = new List<string>();
            foreach (var workflow in All)
                if (await DifferencesAsync(workflow, "waiting") is [])
                    waiting.Add(workflow);
                else
                    Assert.Empty(await DifferencesAsync(workflow, "ended"));
            return waiting;
        }

        public async Task ApprovesAsync(params string[] workflows)
        {
            foreach (var workflow in workflows)
            {
                Assert.Empty(await DifferencesAsync(workflow, "approval"));
                Assert.Empty(await DifferencesAsync(workflow, "ended"));
            }
        }

        public Task<List<string>> DifferencesAsync(string workflow, string step) =>
            Replay.DifferencesAsync(Replay.Office.Json("proposals.json").GetProperty(workflow).GetProperty(step));

        public Task<List<string>> ColumnAsync(string column) => Node.Get<AccountsStore>()
            .ReadAsync(new($"""SELECT "{column}" FROM proposals ORDER BY 1"""), row => row.GetString(0));

        public ValueTask DisposeAsync() => Replay.DisposeAsync();
    }
}
