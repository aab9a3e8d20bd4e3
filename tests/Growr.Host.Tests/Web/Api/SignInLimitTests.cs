using Growr.Features.Core;
using Growr.Node.Running;

namespace Growr.Host.Tests.Web.Api;

public sealed class SignInLimitTests
{
    [Fact]
    public async Task So_many_come_in_at_once_and_the_next_when_one_is_through()
    {
        var (ways, open) = (new SignInLimit(0), new TaskCompletionSource<object?>());
        var inside = Enumerable.Range(0, SignInLimit.AtOnceMax).Select(_ => ways.ThroughAsync(null, () => open.Task)).ToList();
        var refused = (await Assert.ThrowsAsync<RefusedError>(() => ways.ThroughAsync(null, () => open.Task))).Refusal;
        Assert.Equal(("RATE_LIMITED", true), (refused.Code, refused.Retryable));
        open.SetResult(1);
        await Task.WhenAll(inside);
        Assert.Equal(1, await ways.ThroughAsync(null, () => open.Task));
    }
}
