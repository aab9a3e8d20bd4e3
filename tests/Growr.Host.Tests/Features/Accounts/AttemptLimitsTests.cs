using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Accounts;

/// <summary>What counts at a door: wrong secrets and things that were made, and nothing else.</summary>
public sealed class AttemptLimitsTests : IAsyncLifetime
{
    private static readonly LockPolicy Three = new(
        3,
        TimeSpan.FromHours(1),
        TimeSpan.FromHours(1),
        Codes.OtpInvalid,
        Codes.OtpLocked
    );
    private static readonly Refusal Other = new(Codes.IllegalState, "Begin first.");

    private readonly TestFolder _folder = new();
    private AccountsStore _store = null!;
    private AttemptLimits _doors = null!;

    public async ValueTask InitializeAsync()
    {
        _store = await TestStore.OpenAsync(_folder.Path);
        _doors = new AttemptLimits(_store, new SetClock());
    }

    public ValueTask DisposeAsync()
    {
        _store.Dispose();
        _folder.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Only_wrong_secrets_count()
    {
        for (var i = 0; i < 5; i++)
        {
            await Assert.ThrowsAsync<StorageException>(() =>
                GuessAsync(() => throw new StorageException(new IOException("away")))
            );
            Assert.Equal(Other.Code, await GuessAsync(() => Other));
        }
        Assert.Equal(
            [Codes.OtpInvalid, Codes.OtpInvalid],
            [await GuessAsync(() => null), await GuessAsync(() => null)]
        );
        Assert.Equal("", await GuessAsync(() => true));
        Assert.Equal(
            [Codes.OtpInvalid, Codes.OtpInvalid, Codes.OtpLocked, Codes.OtpLocked],
            [
                await GuessAsync(() => null),
                await GuessAsync(() => null),
                await GuessAsync(() => null),
                await GuessAsync(() => true),
            ]
        );
    }

    [Fact]
    public async Task Only_what_was_made_counts_and_of_many_at_once_no_more_than_may_be_made()
    {
        for (var i = 0; i < 5; i++)
        {
            Assert.Equal(Other.Code, await MakeAsync(() => Other));
            await Assert.ThrowsAsync<IOException>(() => MakeAsync(() => throw new IOException("disk full")));
        }
        var made = 0;
        var answers = await Task.WhenAll(
            Enumerable.Range(0, 10).Select(_ => Task.Run(() => MakeAsync(() => Interlocked.Increment(ref made) > 0)))
        );
        Assert.Equal((3, 7), (made, answers.Count(code => code == Codes.OtpLocked)));
    }

    private async Task<string> GuessAsync(Func<Answer<bool>?> guess) =>
        CodeOf(await _doors.GuessAsync("door", Three, () => Task.FromResult(guess())));

    private async Task<string> MakeAsync(Func<Answer<bool>> make) =>
        CodeOf(await _doors.CountAsync("other", Three, () => Task.FromResult(make())));

    private static string CodeOf(Answer<bool> answer) => (answer as Answer<bool>.Refused)?.Refusal.Code ?? "";
}
