using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Node.Tenancy;

namespace Growr.Host.Tests.Features.Tenancy;

[Slow]
public sealed class StorageMeterTests(ToldFolder told)
{
    [Fact]
    public async Task The_meter_of_the_next_start_reads_no_old_event_again()
    {
        using var folder = told.Copy();
        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path });
        var before = await MeasureAsync();
        // It would notice that.
        Assert.Single(node.Tenancy.Tables.Events.Use(connection => connection.Rows(
            "UPDATE journal SET message = CAST(message || ' ' AS BLOB) WHERE ordering = 5 RETURNING 1", _ => true)));
        Assert.Equal(before, await MeasureAsync());

        Task<long> MeasureAsync() =>
            new StorageMeter(node.Organizations[0].Id, node.Tenancy.Tables, node.Documents, node.Actors)
                .BytesAsync(node.Now, TimeSpan.Zero);
    }
}
