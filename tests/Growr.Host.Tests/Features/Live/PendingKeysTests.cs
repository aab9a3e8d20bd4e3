using Growr.Features.Live;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Live;

public sealed class PendingKeysTests
{
    [Fact]
    public async Task A_key_waits_once_however_often_it_changed_and_again_once_it_was_looked_at()
    {
        var keys = new PendingKeys();
        foreach (var key in (string[])["a", "b", "a", "a"]) keys.Add(key);
        await using var reader = keys.ReadAllAsync(TestContext.Current.CancellationToken).GetAsyncEnumerator();
        Assert.Equal("a", await NextAsync(reader));
        keys.Add("a");
        Assert.Equal(["b", "a"], (string[])[await NextAsync(reader), await NextAsync(reader)]);
    }

    [Fact]
    public async Task Who_lets_too_many_wait_is_told_so_after_what_there_was()
    {
        var keys = new PendingKeys();
        for (var i = 0; i < 2 * PendingKeys.WaitingMax; i++) keys.Add($"k{i}");
        var read = 0;
        var refused = await Assert.ThrowsAsync<RefusedError>(async () =>
        {
            await foreach (var _ in keys.ReadAllAsync(TestContext.Current.CancellationToken)) read++;
        });
        Assert.Equal((PendingKeys.WaitingMax, "RATE_LIMITED"), (read, refused.Refusal.Code));
    }

    private static async Task<string> NextAsync(IAsyncEnumerator<string> reader)
    {
        Assert.True(await reader.MoveNextAsync());
        return reader.Current;
    }
}
