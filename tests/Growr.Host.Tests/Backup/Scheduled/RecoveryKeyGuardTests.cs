using Growr.Actors.Common;
using Growr.Features.Backups;
using Growr.Features.Backups.Age;
using Growr.Features.Backups.Places;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup.Scheduled;

public sealed class RecoveryKeyGuardTests
{
    [Fact]
    public async Task A_real_organization_on_a_public_node_waits_for_the_recovery_key_and_a_sandbox_does_not()
    {
        using var place = new TestFolder();
        var backups = new BackupSettings(new FolderPlace(place.Path)) { IsRequired = true };
        await using var portal = await PortalNode.StartAsync(usual => usual.With(backups), clock: new TestClock());
        var gate = portal.Api.Gate;
        var sandbox = DemoCommand.Cooperative(new(Ids.NewOrdered()), 1) with { IsSandbox = true };
        await gate.Node.AddOrganizationAsync(sandbox);
        var practice = await Lender.OpenAsync(gate, sandbox, number: 1, hasProject: false);

        var refused = await Assert.ThrowsAsync<RefusedError>(() => Lender.FoundAsync(gate, number: 2));
        Assert.Contains("print the recovery key", refused.Refusal.Message, StringComparison.Ordinal);

        await practice.DoAsync(new SetBackupRecipient($"{RecoveryKey.New().Recipient}"), practice.Operator);
        await Lender.FoundAsync(gate, number: 3);
    }
}
