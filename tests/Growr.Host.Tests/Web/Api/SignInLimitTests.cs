using Growr.Actors.Common;
using Growr.Features.Core;
using Growr.Node.Running;

namespace Growr.Host.Tests.Web.Api;

public sealed class SignInLimitTests
{
    [Fact]
    public async Task So_many_come_in_at_once_and_the_next_when_one_is_through()
    {
        var (ways, open) = (new SignInLimit(0), new TaskCompletionSource<object?>());
        var inside = Enumerable.Range(0, SignInLimit.AtOnceMax).Select(_ => EnterAsync()).ToList();
        var refused = (await Assert.ThrowsAsync<RefusedError>(() => EnterAsync())).Refusal;
        Assert.Equal(("RATE_LIMITED", true), (refused.Code, refused.Retryable));
        open.SetResult(1);
        await Task.WhenAll(inside);
        Assert.Equal(1, await EnterAsync());

        Task<object?> EnterAsync() => ways.ThroughAsync(Caller.Public, () => open.Task);
    }

    [Fact]
    public async Task A_flood_under_the_name_of_one_organization_keeps_nobody_else_out()
    {
        var limit = new SignInLimit(0);
        var open = new TaskCompletionSource<object?>();
        var noisy = Caller.Public with { Site = new TenantId("noisy") };
        var flood = Enumerable.Range(0, SignInLimit.AtOnceMax).Select(_ => EnterAsync(noisy)).ToList();
        Caller[] others = [Caller.Public, noisy with { Site = new("quiet") }, Caller.Public with { Tenant = new("c") }];
        var neighbours = others.Select(EnterAsync).ToList();
        await Assert.ThrowsAsync<RefusedError>(() => EnterAsync(noisy));
        open.SetResult(1);
        Assert.All(await Task.WhenAll(flood.Concat(neighbours)), answer => Assert.Equal(1, answer));

        Task<object?> EnterAsync(Caller caller) => limit.ThroughAsync(caller, () => open.Task);
    }

    [Fact]
    public async Task The_room_has_an_end_however_many_organizations_come()
    {
        var limit = new SignInLimit(0);
        var open = new TaskCompletionSource<object?>();
        var inside = Enumerable.Range(0, SignInLimit.Ceiling).Select(EnterAsync).ToList();
        var late = EnterAsync(SignInLimit.Ceiling);
        open.SetResult(1);
        await Task.WhenAll(inside);
        await Assert.ThrowsAsync<RefusedError>(() => late);

        Task<object?> EnterAsync(int number) =>
            limit.ThroughAsync(Caller.Public with { Site = new TenantId($"lender-{number}") }, () => open.Task);
    }
}
