using Growr.Actors.Common;
using Growr.Features.Core;
using Growr.Host.Tests.Features.Accounts.Delivery;

namespace Growr.Host.Tests.Features.Core;

public sealed class KeptFilesTests
{
    [Theory]
    [InlineData(59, true, true)]
    [InlineData(60, true, false)]
    [InlineData(0, false, false)]
    public async Task A_file_is_kept_for_an_hour_while_its_organization_exists(int minutes, bool exists, bool isKept)
    {
        var (clock, admin) = (new SetClock(), new ActorId("admin"));
        using var files = new KeptFiles(clock, _ => exists);
        var id = await files.KeepAsync(
            new TenantId("coop"), admin, new MemoryStream([7]), TestContext.Current.CancellationToken);
        clock.Now += TimeSpan.FromMinutes(minutes);
        Assert.Equal(isKept ? 7 : null, files.Open(admin, id)?.ReadByte());
    }
}
