using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Backups.Archives;
using Growr.Features.Core;
using Growr.Features.Core.Repeats;
using Growr.Features.Core.Store;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Core.Repeats;

public sealed class RepeatGuardTests(PostgresServer server)
{
    private static readonly Caller Sender = new(Role.NodeOperator, new("operator"), MembershipRules.Node, "test");

    private int _runs;

    [Fact]
    public Task A_command_that_knows_nothing_of_repeats_runs_once_in_30_days() => RunsOnceAsync(database: null);

    [Fact, Requires(Need.PostgreSql)]
    public async Task It_also_runs_once_on_PostgreSQL() => await RunsOnceAsync(await server.NewDatabaseAsync());

    [Fact]
    public async Task A_repeat_waits_for_the_first_request_and_runs_only_if_that_has_failed()
    {
        await using var portal = await PortalNode.StartAsync();
        var firstEnds = new TaskCompletionSource();
        var first = portal.Api.Gate.DoAsync(Sender, "1", new Careless("a") { Work = _ => firstEnds.Task });
        var repeats = Task.WhenAll(Enumerable.Range(0, 8).Select(_ => SendAsync(portal, "1", new("a"))));

        firstEnds.SetException(new IOException("The disk is away."));

        await Assert.ThrowsAsync<IOException>(() => first);
        Assert.Equal(7, (await repeats).Count(outcome => outcome == Codes.Duplicate));
        Assert.Equal(1, _runs);
    }

    [Fact]
    public async Task A_repeat_also_waits_if_its_command_gets_no_receipt()
    {
        await using var portal = await PortalNode.StartAsync();
        var firstEnds = new TaskCompletionSource();
        var first = portal.Api.Gate.DoAsync(Sender, "1", new Unreceipted("a") { Work = _ => firstEnds.Task });
        var repeat = SendAsync(portal, "1", new Unreceipted("a"));

        await SendAsync(portal, "2", new Unreceipted("a"));
        Assert.Equal(1, _runs);

        firstEnds.SetResult();
        Assert.Equal(["done", "done"], await Task.WhenAll(first, repeat));
        Assert.Equal(2, _runs);
    }

    [Fact]
    public async Task A_repeat_sends_no_second_notice()
    {
        await using var texts = await TextInbox.OpenAsync();
        await using var portal = await PortalNode.StartAsync(
            usual => usual.With(new DeliverySettings(null, new SmsSettings(texts.Url, null))), clock: new TestClock());
        var lender = await Lender.FoundAsync(portal.Api.Gate, texts.CodeAsync, hasProject: false);
        var member = await lender.RegisterAsync(await lender.InviteAsync("Halima Njeri"));
        await portal.Node.IdleAsync();
        texts.Taken.Clear();

        for (var sent = 0; sent < 2; sent++)
        {
            await lender.Gate.DoAsync(lender.Admin, "block", new BlockUser(member.Id, "Lost the phone"));
            await portal.Node.IdleAsync();
        }

        Assert.Single(texts.Taken);
    }

    private async Task RunsOnceAsync(string? database)
    {
        await using var portal =
            await PortalNode.StartAsync(usual => usual with { Database = database }, clock: new TestClock());
        Assert.Equal("done", await SendAsync(portal, "1", new("a", "one password")));
        await portal.Node.AdvanceAsync(TimeSpan.FromDays(29));
        Assert.Equal(Codes.Duplicate, await SendAsync(portal, "1", new("a", "no digest has it")));
        Assert.Equal(Codes.Conflict, await SendAsync(portal, "1", new("b")));
        Assert.Equal(1, _runs);

        await portal.Node.AdvanceAsync(TimeSpan.FromDays(2));
        Assert.Equal(0, await portal.Node.Get<AccountsStore>().DoAsync(db => db.Set<CommandReceipt>().CountAsync()));
        Assert.Equal("done", await SendAsync(portal, "1", new("b")));

        // A restore may have lost the events of the newest commands, but no row that is older than their receipts.
        var seenAsRepeat = new List<bool>();
        var ofEntity = new Careful("c") { Work = NoteAsync };
        await portal.Api.Gate.DoAsync(Sender, "2", ofEntity);
        await portal.Api.Gate.DoAsync(Sender, "2", ofEntity);
        portal.Node.Tenancy.Tables.Accounts.Change(tables => RestoredTables.Prepare(portal.Node.Features, tables, 0));
        await portal.Api.Gate.DoAsync(Sender, "2", ofEntity);
        Assert.Equal([false, true, false], seenAsRepeat);
        Assert.Equal(Codes.Duplicate, await SendAsync(portal, "1", new("b")));

        Task NoteAsync(Call call)
        {
            seenAsRepeat.Add(RepeatedCommand.Covers(call.Command));
            return Task.CompletedTask;
        }
    }

    /// <returns>The answer, or the code of the refusal.</returns>
    private async Task<string> SendAsync(PortalNode portal, string id, Careless command)
    {
        try
        {
            var counted = command with { Work = _ => Task.FromResult(Interlocked.Increment(ref _runs)) };
            return await portal.Api.Gate.DoAsync(Sender, id, counted);
        }
        catch (RefusedError refused)
        {
            return refused.Refusal.Code;
        }
    }

    // ForDiallers keeps it out of the schema of nodes that load the features of this assembly.
    [OwnAccount, ForDiallers, OnRepeat(Repeat.AlreadyDone)]
    private record Careless(string Text, string? Password = null) : Command<string>
    {
        internal Func<Call, Task> Work { get; init; } = null!;

        protected override async Task<string> RunAsync(Call call)
        {
            await Work(call);
            return "done";
        }
    }

    [OwnAccount, ForDiallers, OnRepeat(Repeat.RunAgain)]
    private sealed record Careful(string Text) : Careless(Text);

    [OwnAccount, ForDiallers, WithoutReceipt]
    private sealed record Unreceipted(string Text) : Careless(Text);
}
