using Growr.Actors.Common;
using Growr.Node.Tenancy;
using Microsoft.Extensions.Time.Testing;

namespace Growr.Host.Tests.Node.Tenancy;

public sealed class FairQueueTests
{
    private static readonly TenantId Noisy = new("noisy");
    private static readonly TenantId Quiet = new("quiet");

    private readonly FakeTimeProvider _clock = new();
    private readonly FairQueue _queue;

    public FairQueueTests() => _queue = new FairQueue(shared: 16, _clock);

    [Fact]
    public async Task A_noisy_organization_gets_what_is_free_and_falls_back_to_its_share_for_another()
    {
        (await Enter(Quiet, 1)[0])!.Dispose();
        var flood = Enter(Noisy, 200);
        Assert.Equal((16, 184), _queue.CountOf(Noisy));
        Assert.All(Enter(Quiet, 8), request => Assert.True(request.IsCompleted));
        foreach (var request in flood[..9])
            (await request)!.Dispose();
        Assert.NotNull(await flood[16]);
        Assert.Equal((8, 183), _queue.CountOf(Noisy));
    }

    [Fact]
    public async Task An_idle_organization_takes_no_share()
    {
        (await Enter(Quiet, 1)[0])!.Dispose();
        _clock.Advance(FairQueue.BusyFor);
        Enter(Noisy, 200);
        Assert.Equal((200, 0), _queue.CountOf(Noisy));
    }

    [Fact]
    public async Task Only_a_quota_refuses_a_request_that_has_waited_long()
    {
        var (limited, free) = (Enter(Quiet, 2, quota: 1), Enter(Noisy, 20));
        _clock.Advance(FairQueue.WaitMax);
        Assert.Null(await limited[^1]);
        Assert.NotNull(await free[^1]);
    }

    [Fact]
    public async Task A_full_line_refuses_at_once()
    {
        var requests = Enter(Noisy, FairQueue.WaitingMax + 2, quota: 1);
        Assert.Equal((1, FairQueue.WaitingMax), _queue.CountOf(Noisy));
        Assert.Null(await requests[^1]);
    }

    [Fact]
    public async Task A_client_that_gives_up_keeps_no_place()
    {
        using var stop = new CancellationTokenSource();
        using (await Enter(Noisy, 1, quota: 1)[0])
        {
            var waiting = _queue.EnterAsync(Noisy, 1, isEssential: false, stop.Token).AsTask();
            await stop.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
        }
        Assert.Equal((0, 0), _queue.CountOf(Noisy));
    }

    [Fact]
    public async Task A_flood_of_scarce_turns_is_refused_beyond_its_share_and_a_neighbour_never()
    {
        var exports = new FairQueue(shared: 4, _clock, isScarce: true);
        var flood = Enumerable.Range(0, 50).Select(_ => ExportAsync(Noisy)).ToList();
        for (var times = 0; times < 22; times++)
            (await ExportAsync(Quiet))!.Dispose();
        var second = Enumerable.Range(0, 3).Select(_ => ExportAsync(Quiet)).ToList();
        _clock.Advance(FairQueue.WaitMax);
        Assert.Equal(4, (await Task.WhenAll(flood)).Count(turn => turn is not null));
        Assert.Equal(2, (await Task.WhenAll(second)).Count(turn => turn is not null));

        Task<IDisposable?> ExportAsync(TenantId tenant) => exports.EnterAsync(tenant, 4, false, default).AsTask();
    }

    [Fact]
    public void A_room_that_one_organization_has_filled_still_takes_one_request_of_every_other()
    {
        var room = new FairQueue(shared: 2, _clock, isScarce: true);
        Assert.Equal(2, Enumerable.Range(0, 50).Count(_ => room.TryEnter(Noisy) is not null));
        Assert.All(Enumerable.Range(0, 10), number => Assert.NotNull(room.TryEnter(new($"quiet-{number}"))));
        Assert.Null(room.TryEnter(new("quiet-0")));
    }

    [Fact]
    public async Task At_the_ceiling_a_free_turn_goes_to_who_has_fewest_and_has_waited_longest()
    {
        var exports = new FairQueue(shared: 2, _clock, isScarce: true, ceiling: 2);
        var flood = Enumerable.Range(0, 5).Select(_ => ExportAsync(Noisy)).ToList();
        var others = Enumerable.Range(0, 100).Select(number => ExportAsync(new($"quiet-{number}"))).ToList();
        Assert.Equal((0, 1), exports.CountOf(new("quiet-0")));
        (await flood[0])!.Dispose();
        Assert.Equal((1, 0), exports.CountOf(new("quiet-0")));
        (await others[0])!.Dispose();
        Assert.Equal((1, 0), exports.CountOf(new("quiet-1")));
        _clock.Advance(FairQueue.WaitMax);
        Assert.All(await Task.WhenAll(flood.Skip(2).Concat(others.Skip(2))), turn => Assert.Null(turn));

        Task<IDisposable?> ExportAsync(TenantId tenant) => exports.EnterAsync(tenant, 2, false, default).AsTask();
    }

    private Task<IDisposable?>[] Enter(TenantId tenant, int count, int? quota = null) =>
        [.. Enumerable.Range(0, count).Select(_ => _queue.EnterAsync(tenant, quota, false, default).AsTask())];
}
