using Growr.Features.Core;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.MemberFiles;

[Requires(Need.PostgreSql)]
public sealed class PostgresFileTests(PostgresServer server)
{
    [Fact]
    public async Task Only_what_is_retained_outlives_an_erasure_and_it_goes_on_its_day() =>
        await RetentionTests.EraseAndWaitAsync(await server.NewDatabaseAsync());

    [Fact]
    public async Task Files_move_from_a_folder_to_a_database()
    {
        await using var host = new TestHost();
        await using var next = new TestHost(await server.NewDatabaseAsync());
        await RetentionTests.MoveAsync(host, next, renewsKeys: true);
    }

    [Fact]
    public async Task Another_member_of_the_cluster_has_the_files_after_a_failover()
    {
        await using var cluster = new MemberGroup(await server.NewDatabaseAsync()) { HasSessions = true };
        var first = await cluster.StartAsync("kisumu");
        await first.ServeAsync();
        var lender = await RetentionTests.FoundAsync(first.Get<Gate>(), years: 1);
        var (member, erased) = await RetentionTests.StayingAndErasedAsync(lender);
        var second = await cluster.StartAsync("busia");
        await second.ServeAsync();

        await cluster.StopAsync("kisumu");

        await second.Homes!.FindAsync(lender.Tenant);
        await cluster.HomeAsync(lender.Tenant);
        await RetentionTests.AreWholeAsync(new(second.Get<Gate>(), lender.Tenant), member, erased);
    }
}
