using Growr.Features.Rails.Providers.Bitcoin;

namespace Growr.Host.Tests.Features.Rails.Bitcoin;

public sealed class AwaitedScansTests
{
    [Fact]
    public async Task A_search_that_outlasts_its_request_answers_the_next_one_for_that_wallet_once()
    {
        var (scans, slow) = (new AwaitedScans(TimeSpan.Zero), new TaskCompletionSource<List<WalletCoin>?>());
        Assert.Null(await scans.FindAsync("ours", () => slow.Task, default));
        slow.SetResult([]);
        Assert.Null(await scans.FindAsync("theirs", BusyAsync, default));
        Assert.NotNull(await scans.FindAsync("ours", BusyAsync, default));
        Assert.Null(await scans.FindAsync("ours", BusyAsync, default));

        static Task<List<WalletCoin>?> BusyAsync() => Task.FromResult<List<WalletCoin>?>(null);
    }
}
