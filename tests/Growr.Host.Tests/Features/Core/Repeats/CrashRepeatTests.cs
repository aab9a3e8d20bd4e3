using Growr.Actors.Marketplace;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Backups;
using Growr.Features.Backups.Age;
using Growr.Features.Core;
using Growr.Features.Core.Repeats;
using Growr.Features.Core.Store;
using Growr.Features.Erasures;
using Growr.Features.Network;
using Growr.Features.Network.Watching;
using Growr.Features.Network.Witnessing;
using Growr.Features.Rails;
using Growr.Host.Demo;
using Growr.Host.Tests.Backup.Scheduled;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Core.Repeats;

/// <summary>A command loses its receipt, as in a crash, and is repeated after somebody has decided otherwise.</summary>
[Slow, Collection(nameof(WalletHouse))]
public sealed class CrashRepeatTests(WalletHouse house) : WatchedTests(house)
{
    private static readonly Caller Operator = new(Role.NodeOperator, new("operator"), MembershipRules.Node, "test");

    [Fact]
    public async Task Reminders_that_were_stopped_stay_stopped()
    {
        var member = (await Office.Lender.BorrowerAsync()).Caller;
        var repeat = await RepeatAsync(
            Office.Gate, member, new SetReminders(true), () => Office.DoAsync(new SetReminders(false), member));
        Assert.False(repeat.WantsReminders);
    }

    [Fact]
    public async Task A_later_request_to_be_erased_stays()
    {
        var member = (await Office.LoanAsync()).Borrower.Id;
        // The open loan stops the erasure, which then waits.
        var repeat = await RepeatAsync(Office.Gate, Office.Lender.Admin, new WithdrawErasure(member),
            () => Assert.ThrowsAsync<RefusedError>(() => Office.DoAsync(new EraseUser(member))));
        Assert.True(repeat.IsRestricted);
    }

    [Fact]
    public async Task The_next_wallet_stays_connected()
    {
        var repeat = await RepeatAsync(
            Office.Gate, Office.Lender.Admin, new DisconnectRail(Chain), () => ConnectAsync($"{Xpub}next"));
        Assert.True(repeat.Wallet!.IsConnected);
    }

    [Fact, Requires(Need.Node)]
    public async Task A_provider_that_was_connected_again_stays_connected()
    {
        await using var phones = await PhoneHouse.StartAsync();
        var repeat = await RepeatAsync(
            phones.Gate, phones.Lender.Admin, new DisconnectRail("MPESA"), () => phones.ConnectAsync());
        Assert.Equal($"{phones.Sim.Url}", repeat.Url);
    }

    [Fact]
    public async Task A_lender_stays_at_the_host_that_was_accepted_last_and_a_blocked_node_stays_blocked()
    {
        var clock = new DemoClock(TimeProvider.System.GetUtcNow());
        await using var first = await ScriptedNode.StartAsync(clock);
        await using var second = await ScriptedNode.StartAsync(clock);
        await using var reader = new TestNode(clock);
        var lender = new ScriptedLender("Accepted");
        first.Show(lender);
        second.Show();
        await reader.StartAsync(Watcher.Of(first, second));
        await reader.Gate.VisitAsync(first.Did);
        clock.Advance(TimeSpan.FromMinutes(2));
        second.Show(lender.Moved());
        await reader.Gate.VisitAsync(second.Did);

        var followed = await RepeatAsync(reader.Gate, Operator, new AcceptNewHost(lender.Did, second.Did),
            () => reader.Gate.DoAsync(Operator, "back", new AcceptNewHost(lender.Did, first.Did)));
        Assert.Equal(first.Did, followed.NodeDid);

        var node = await RepeatAsync(reader.Gate, Operator, new SetNodeTrust(second.Did, NodeTrust.Trusted),
            () => reader.Gate.DoAsync(Operator, "block", new SetNodeTrust(second.Did, NodeTrust.Blocked)));
        Assert.Equal(NodeTrust.Blocked, node.Trust);
    }

    [Fact]
    public async Task Backups_stay_encrypted_to_the_later_recovery_key()
    {
        await using var office = await BackedUpOffice.OpenAsync();
        var gate = office.Lender.Gate;
        var later = $"{RecoveryKey.New().Recipient}";

        await RepeatAsync(gate, Operator, new SetBackupRecipient($"{office.Key.Recipient}"),
            () => gate.DoAsync(Operator, "later", new SetBackupRecipient(later)));

        Assert.Equal(later, (await office.AfterAsync(minutes: 0)).Recipient);
    }

    [Fact]
    public async Task A_later_conflict_is_not_accepted()
    {
        var clock = new DemoClock(TimeProvider.System.GetUtcNow());
        await using var host = await ScriptedNode.StartAsync(clock);
        await using var reader = new TestNode(clock);
        var lender = new ScriptedLender("Forked");
        host.Show(lender);
        await reader.StartAsync(Watcher.Of(host));
        await reader.Gate.VisitAsync(host.Did);
        var organizations = reader.Gate.Get<KnownOrganizations>();
        await reader.Gate.MarkConflictAsync(lender.Did);

        await RepeatAsync(reader.Gate, Operator, new AcceptNewBooks(lender.Did, "An old backup."),
            () => reader.Gate.MarkConflictAsync(lender.Did));

        var known = (await organizations.FindAnyAsync(lender.Did))!;
        Assert.Equal((true, true), (known.HasFormerConflict, known.IsInConflict));
    }

    private static async Task<T> RepeatAsync<T>(Gate gate, Caller by, Command<T> command, Func<Task> meanwhile)
    {
        await gate.DoAsync(by, "interrupted", command);
        await gate.Get<AccountsStore>().ChangeAsync(db => db.Set<CommandReceipt>().ExecuteDeleteAsync());
        await meanwhile();
        return await gate.DoAsync(by, "interrupted", command);
    }
}
