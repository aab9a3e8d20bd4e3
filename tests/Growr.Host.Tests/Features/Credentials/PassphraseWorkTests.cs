using Growr.Actors.Common;
using Growr.Actors.Identity.Record;
using Growr.Features.Credentials;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Credentials;

public sealed class PassphraseWorkTests
{
    private static readonly EntityId Amina = WalletGateway.IdOf(new TenantId("coop"), new ActorId("amina"));
    private static readonly EntityId Juma = WalletGateway.IdOf(new TenantId("coop"), new ActorId("juma"));

    [Fact]
    public async Task One_person_has_one_file_worked_on_at_a_time()
    {
        var (work, end) = (new PassphraseWork(), new TaskCompletionSource<int>());
        var first = work.RunAsync(Amina, () => end.Task);
        var refused = await Assert.ThrowsAsync<RefusedError>(() => work.RunAsync(Amina, () => Task.FromResult(2)));
        Assert.Equal((Codes.RateLimited, true), (refused.Refusal.Code, refused.Refusal.Retryable));
        if (Environment.ProcessorCount > 1) Assert.Equal(3, await work.RunAsync(Juma, () => Task.FromResult(3)));
        end.SetResult(1);
        Assert.Equal(1, await first);
        Assert.Equal(4, await work.RunAsync(Amina, () => Task.FromResult(4)));
    }

    [Fact]
    public async Task A_neighbour_gets_the_next_free_turn_however_many_of_one_organization_wait()
    {
        var work = new PassphraseWork();
        var first = new TaskCompletionSource<int>();
        var rest = new TaskCompletionSource<int>();
        var flood = Enumerable.Range(0, 10 * Environment.ProcessorCount).Select(number => work.RunAsync(
            WalletGateway.IdOf(Amina.Tenant, new ActorId($"member-{number}")),
            () => number == 0 ? first.Task : rest.Task)).ToList();
        var neighbour = work.RunAsync(
            WalletGateway.IdOf(new TenantId("quiet"), new ActorId("grace")), () => Task.FromResult(3));
        first.SetResult(1);
        Assert.Equal(3, await neighbour.WaitAsync(TimeSpan.FromMinutes(1), TestContext.Current.CancellationToken));
        rest.SetResult(2);
        await Task.WhenAll(flood);
    }
}
