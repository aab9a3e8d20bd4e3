using Growr.Features.Backups;
using Growr.Features.Live;
using Growr.Features.Operating;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;
using Growr.Node.Running;
using Growr.Web.Portals.Operating;

namespace Growr.Host.Tests.Web.Portals;

public sealed class HealthCheckTests
{
    private static Growr.Features.Core.Wording.Words T => WordsTests.In("en");

    [Fact, Slow]
    public async Task Health_lists_each_check_and_does_not_say_that_nothing_is_wrong_without_a_backup()
    {
        await using var portal = await PortalNode.StartAsync(clock: new TestClock());
        var scene = new Scene(new(), portal, await Lender.FoundAsync(portal.Api.Gate));

        var health = await (await scene.BrowserAsync(await scene.OperatorAsync())).GetAsync("node");

        health.Reads("Checks", "Backups", "There is no automatic backup yet.", "Missing", "Disk", "GB are free.",
            "UTC", "In order", "Database", "In order", "Cluster", "In order", "Messages", "No message waits.");
        health.Omits("To do");
        health.Omits("Nothing is wrong.");
    }

    [Theory]
    [InlineData("Gone", false)]
    [InlineData("Leaving", false)]
    [InlineData("Unreachable", true)]
    public void Only_running_members_are_counted(string third, bool isFault)
    {
        ClusterMemberView[] members =
            [.. ((string[])["Running", "Running", third]).Select(Enum.Parse<ClusterMemberState>).Select(MemberThatIs)];

        var check = HealthCheck.OfCluster(T, members, default);

        Assert.Equal("Members that run: 2 of 3", check.Finding);
        Assert.Equal(isFault ? CheckState.Fault : CheckState.Good, check.State);
    }

    [Fact]
    public void An_organization_that_goes_back_to_a_backup_is_not_called_damaged()
    {
        var goingBack = NodeWork.WarningOf(T, new StoppedOrganization("Ahero", OrganizationGuard.GoingBackReason));
        var damaged = NodeWork.WarningOf(T, new StoppedOrganization("Ahero", "A key is missing."));

        Assert.Equal(("Ahero is stopped while it goes back to a backup", null), (goingBack.Title, goingBack.Note));
        Assert.Equal("Ahero is stopped, because some of its data cannot be used", damaged.Title);
        Assert.Equal("A key is missing.", damaged.Note);
    }

    [Theory]
    [InlineData(999_999_999, "0.9 GB are free.", true)]
    [InlineData(1_000_000_000, "1 GB are free.", false)]
    public void A_disk_needs_attention_below_one_gigabyte(long freeBytes, string finding, bool isFault)
    {
        var check = HealthCheck.OfDisk(T, freeBytes, default);
        Assert.Equal((finding, isFault), (check.Finding, check.State == CheckState.Fault));
    }

    [Theory]
    [InlineData(true, false, "Good")]
    [InlineData(true, true, "Fault")]
    [InlineData(false, false, "Unknown")]
    public void Backups_are_in_order_only_with_a_recent_good_one(bool exists, bool isOverdue, string state)
    {
        var now = DateTimeOffset.UnixEpoch;
        var backups = new BackupStatus("s3://copies", "age1", exists ? now : null, isOverdue, false, null, null, []);

        var check = HealthCheck.OfBackups(T, backups, now);

        Assert.Equal((state, backups.LastGoodAt), ($"{check.State}", check.At));
    }

    private static ClusterMemberView MemberThatIs(ClusterMemberState state) =>
        new("a", state, [], "1.5.0", "build", "127.0.0.1:1", null, null, "key", null, [], 0, []);
}
