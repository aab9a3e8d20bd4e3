using Growr.Actors.Marketplace;
using Growr.Features.Accounting;
using Growr.Features.Reports;
using Growr.Host.Tests.Backup;
using Growr.Host.Tests.Features.Network.Remote;

namespace Growr.Host.Tests.Features.Network.Recovery;

/// <summary>What other nodes make of the row that a closed month leaves in the public project book.</summary>
[Slow]
public sealed class MonthHashTests
{
    private static readonly TimeProvider Clock = TimeProvider.System;

    [Fact]
    public async Task A_witness_reveals_a_restore_that_has_lost_nothing_but_the_closing_of_a_month()
    {
        await using TestNode witness = new(Clock), node = new(Clock);
        await witness.StartAsync(TestNetwork.Usual with { IsMirror = true, Watch = WatchedNodes.All });
        await node.StartAsync(TestNetwork.Usual with { Join = [witness.Address], Witnesses = [witness.Did] });
        var office = await OpenAsync(node);
        var backup = TestBackup.Of(node.DataFolder);
        await CloseAsync(node, office);
        var book = node.Node.BooksOf(new(office.Id)).Handles.Single(one => one.Kind is ("projects", true, _));
        await Wait.UntilAsync(async () =>
        {
            using var copy = await witness.Node.Copies.OpenAsync(book.Key);
            return copy?.Core.ContiguousLengthBlocks == book.Core.Head.LengthBlocks;
        });

        await node.StopAsync();
        Directory.Delete(node.DataFolder, recursive: true);
        backup.Restore(node.DataFolder);
        await node.StartAsync();

        await Wait.UntilAsync(() => $"{node.Log}".Contains("A witness holds entries", StringComparison.Ordinal));
        Assert.True(node.Node.IsRestored);
    }

    private static async Task<Office> OpenAsync(TestNode node)
    {
        var office = await Office.OpenAsync(await node.OperatorAsync(), () => node.Public, Clock);
        await office.ProjectAsync();
        return office;
    }

    private static async Task CloseAsync(TestNode node, Office office)
    {
        var (lender, books) = (office.DeskAt(node.Gate), node.Node.BooksOf(new(office.Id)));
        var month = await lender.DoAsync(new ProposeMonthClosing(new(2025, 6, 1)));
        await lender.DoAsync(new ConfirmMonthClosing(month.Id), lender.SecondAdmin);
        await books.CaughtUpAsync();
        Assert.Single(books.Read("projects", isPublic: true).Rows("c/"));
    }
}
