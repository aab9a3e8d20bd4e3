using Growr.Actors.Common;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Swarm;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Network;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>Nodes that are away for weeks, restored from a backup, or caught.</summary>
[Slow]
public sealed class AbsenceTests
{
    private const string Passphrase = "six herons at the lake";

    [Fact]
    public async Task After_25_days_a_step_is_not_sent_again_and_the_statement_shows_what_became_of_it()
    {
        await using var nodes = new TwoNodes();
        var (lost, done) = (await nodes.UpToAsync(Move.Approve), await nodes.UpToAsync(Move.Accept));
        var (late, steps) = (await nodes.OfferAsync(), new System.Collections.Concurrent.ConcurrentBag<InvestAction>());
        nodes.Instead = async (call, honest) =>
        {
            if (call.Action == InvestAction.SignContract)
                await honest();
            return new CallAnswer.Refused(PeerCalls.NotNow);
        };
        await lost.TakeAsync(Move.Accept);
        await done.TakeAsync(Move.Sign);
        await Wait.UntilAsync(() => done.IsStoredAsync(Move.Sign));

        await nodes.RestartAsync(nodes.Lender, async () =>
        {
            nodes.Clock.Advance(TimeSpan.FromDays(2));
            var waiting = await late.TakeAsync(Move.Request);
            Assert.Equal((null, "REQUEST_INVITATION"), (waiting.Text("status"), waiting.Text("waitingStep")));
            nodes.Clock.Advance(TimeSpan.FromDays(24));
            nodes.Instead = (call, honest) =>
            {
                steps.Add(call.Action);
                return honest();
            };
        });

        await late.ArrivesAsync(Move.Request);
        await done.ArrivesAsync(Move.Sign);
        await lost.ArrivesAsync(Move.Approve);
        Assert.Equal((null, Codes.Timeout), (done.Refusal, lost.Refusal));
        Assert.DoesNotContain(InvestAction.SignContract, steps);
        await lost.GoAsync(Move.Accept, Move.Accept);
    }

    [Fact]
    public async Task A_restored_fund_finds_the_investments_that_began_or_went_on_after_its_backup()
    {
        await using var nodes = new TwoNodes();
        var (begun, later) = (await nodes.UpToAsync(Move.Approve), await nodes.OfferAsync());
        await BackUpAsync(nodes.Fund);
        await begun.GoAsync(Move.Accept, Move.Fund);
        var id = (await later.GoAsync(Move.Request, Move.Fund)).Id;

        await RestoreAsync(nodes, nodes.Fund);

        foreach (var deal in (Investment[])[begun, later])
        {
            await deal.ArrivesAsync(Move.Fund);
            await deal.GoAsync(Move.RepayPart, Move.RepayRest);
            await deal.IsSettledOnceAsync();
        }
        Assert.Equal(id, later.Id);
        Assert.Equal(2, (await later.ContractAsync()).GetProperty("signatures").GetArrayLength());
    }

    [Fact]
    public async Task A_restored_fund_finds_what_a_colleague_who_came_after_the_backup_has_invested()
    {
        await using var nodes = new TwoNodes();
        var fund = await nodes.FundAsync();
        var deal = await nodes.Office.OfferAsync(fund.Admin, nodes.VisitAsync);
        await RunAsync("backup", "--data", nodes.Fund.DataFolder, "--to", BackupOf(nodes.Fund));
        var colleagues = deal with { Investor = await fund.ColleagueAsync() };
        await (await colleagues.GoAsync(Move.Request, Move.Accept)).TakeAsync(Move.Sign);
        await deal.LookAsync();
        await deal.GoAsync(Move.Sign, Move.Fund);

        await RestoreAsync(nodes, nodes.Fund);

        await deal.ArrivesAsync(Move.Fund);
        Assert.Equal(["-5000.00"], await deal.FlowsAsync());
    }

    [Fact]
    public async Task A_restored_lender_is_behind_until_the_lost_steps_are_taken_again()
    {
        await using var nodes = new TwoNodes();
        var deal = await nodes.UpToAsync(Move.Accept);
        await BackUpAsync(nodes.Lender);
        await deal.GoAsync(Move.Sign, Move.Fund);

        await RestoreAsync(nodes, nodes.Lender);

        await deal.UntilAsync(() => deal.Warnings.Take(2).SequenceEqual(["BEHIND", "ENTRY_CHANGED"]));
        Assert.Equal("FUNDED", deal.Seen.Text("status"));
        Assert.Equal(["-5000.00"], await deal.FlowsAsync());
        await deal.TakeAsync(Move.Sign);
        await deal.ArrivesAsync(Move.Fund);
        await deal.TakeAsync(Move.Countersign);
        await deal.TakeAsync(Move.Fund);
        await deal.UntilAsync(() => !deal.Warnings.Contains("BEHIND"));
        Assert.Equal(["-5000.00"], await deal.FlowsAsync());
    }

    [Fact]
    public async Task A_lender_in_conflict_gets_nothing_new_and_its_investors_are_told_and_still_get_statements()
    {
        await using var mail = new MailInbox();
        await using var nodes = new TwoNodes();
        var funded = await nodes.UpToAsync(Move.Fund);
        var waiting = await nodes.Office.OfferAsync(funded.Investor, nodes.VisitAsync);
        nodes.FundSettings = usual => usual.With(new DeliverySettings(mail.Settings, null));
        await nodes.RestartAsync(nodes.Fund, () => Task.CompletedTask);

        await nodes.RestartAsync(nodes.Lender, async () =>
        {
            await waiting.TakeAsync(Move.Request);
            await nodes.Fund.Gate.MarkConflictAsync(funded.Lender);
            Assert.Contains("A warning about one of your lenders", await mail.NextAsync(), StringComparison.Ordinal);
        });

        await waiting.UntilAsync(() => waiting.Refusal == Codes.IllegalState);
        Assert.Empty(await waiting.AtLenderAsync());
        Assert.Equal(Codes.IllegalState, await funded.Investor.RefusalAsync("requestRemoteInvitation", waiting.Asking));
        await funded.GoAsync(Move.RepayPart, Move.RepayPart);
        Assert.Equal(["CONFLICT", "UNCONFIRMED"], funded.Warnings);

        await nodes.Operator.DoAsync("setNodeTrust", $"did: \"{nodes.Lender.Did}\", trust: BLOCKED");
        await funded.WarnsAsync("CONFLICT", "BLOCKED", "UNCONFIRMED");
    }

    [Fact]
    public async Task A_step_and_a_look_cause_a_visit_without_waiting_for_a_round()
    {
        await using var nodes = new TwoNodes { Round = TimeSpan.FromHours(1) };
        var deal = await nodes.OfferAsync();

        var id = (await deal.TakeAsync(Move.Request)).Text("id");
        await Wait.UntilAsync(() => deal.IsStoredAsync(Move.Request));
        await deal.ArrivesAsync(Move.Request);
        await deal.TakeAsync(Move.Approve);

        await Wait.UntilAsync(async () =>
            (await deal.Investor.AskAsync($"remoteIntent(id: \"{id}\") {{ status }}")).Text("status") == "INVITED");
    }

    internal static Task BackUpAsync(TestNode node) =>
        RunAsync("backup", "--data", node.DataFolder, "--to", BackupOf(node));

    internal static Task RestoreAsync(TwoNodes nodes, TestNode node) => nodes.RestartAsync(node, async () =>
    {
        Directory.Delete(node.DataFolder, recursive: true);
        await RunAsync("restore", BackupOf(node), "--data", node.DataFolder);
    });

    private static string BackupOf(TestNode node) => $"{node.DataFolder}.backup";

    private static async Task RunAsync(params string[] arguments)
    {
        using var folder = new TestFolder();
        var result = await InProcess.RunAsync([.. arguments, "--passphrase-file", folder.Write("key", Passphrase)]);
        Assert.True(result.ExitCode == 0, string.Join('\n', result.Errors));
    }
}
