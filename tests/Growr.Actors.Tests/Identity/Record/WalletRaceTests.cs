using Growr.Actors.Common;
using Growr.Actors.Identity.Record;
using Growr.Actors.Tests.Identity.Custody;
using Growr.Actors.Tests.Support;
using Microsoft.Extensions.Time.Testing;

namespace Growr.Actors.Tests.Identity.Record;

/// <summary>Moves of one record that run at the same time: one comes first, and nothing is lost.</summary>
public sealed class WalletRaceTests : IAsyncDisposable
{
    private const string Passphrase = "seven goats went over the hill";
    private static readonly ActorId Amina = new("amina");
    private static readonly EntityId Id = WalletGateway.IdOf(new TenantId("coop"), Amina);

    private readonly MemoryPersonKeys _keys = new();
    private readonly LocalEntities _entities;
    private readonly HookedRouter _router;
    private readonly WalletGateway _wallets;
    private readonly WalletMoves _moves;
    private int _commands;

    public WalletRaceTests()
    {
        var clock = new FakeTimeProvider(Samples.Now);
        _entities = new LocalEntities(WireTypes.Of(CommonWire.Types, CreditRecordWire.Types), clock).With<CreditRecord, ICreditRecordCommand, ICreditRecordEvent>(EntityKinds.Records)
            .With<HolderClaim, IHolderCommand, IHolderEvent>(EntityKinds.Holders);
        _router = new HookedRouter(_entities);
        _wallets = new WalletGateway(_router, _keys, clock, Answers.Within, _ => [.. Enumerable.Repeat((byte)7, 32)]);
        _moves = new WalletMoves(_wallets, new HolderGateway(_router, new TenantKeysOfTests(), Answers.Within), _keys);
    }

    [Fact]
    public async Task A_rotation_that_another_overtakes_is_refused_and_leaves_no_key_behind()
    {
        await StoreAsync("kyc");
        _router.Before<CreditRecordCommands.ReplaceContent>(RotateAsync);
        Assert.Equal(Codes.Conflict, RefusedOf(await _moves.RotateKeyAsync(Id, Next(), Amina)));
        await AssertWholeAsync(1);
    }

    [Fact]
    public async Task A_rotation_that_is_late_with_its_old_key_does_not_destroy_that_of_the_next()
    {
        await StoreAsync("kyc");
        _router.After<CreditRecordCommands.ReplaceContent>(RotateAsync);
        Assert.IsType<Replies.Done>(await _moves.RotateKeyAsync(Id, Next(), Amina));
        await AssertWholeAsync(1);
    }

    [Fact, Slow]
    public async Task Who_leaves_and_comes_back_at_once_has_everything()
    {
        await StoreAsync("kyc", "credit-history");
        var file = (await _moves.ExportAsync(Id, Passphrase)).File!;
        _router.After<CreditRecordCommands.ReplaceContent>(async () => Assert.IsType<Replies.Done>(await _moves.ImportAsync(Id, Next(), Amina, file, Passphrase)));
        Assert.IsType<Replies.Done>(await _moves.LeaveAsync(Id, Next(), Amina, file, Passphrase));
        await AssertWholeAsync(2);
    }

    [Fact]
    public async Task Who_has_read_a_record_before_its_key_was_replaced_opens_it_as_it_is_now()
    {
        await StoreAsync("kyc");
        var read = await _wallets.Find(Id);
        await RotateAsync();
        using var opened = await _wallets.OpenAsync(Id, read);
        using var names = await _wallets.NamesAsync(Id, read);
        Assert.Equal((1, true), (opened!.Credentials.Length, names is not null));
        Assert.IsType<Replies.Done>(await _moves.EraseAsync(Id, Next(), Amina));
        Assert.Null(await _wallets.NamesAsync(Id, read));
    }

    [Fact]
    public async Task A_credential_that_comes_in_during_a_move_is_not_lost()
    {
        await StoreAsync("kyc");
        _router.Before<CreditRecordCommands.ReplaceContent>(() => StoreAsync("credit-history"));
        Assert.Equal(Codes.Conflict, RefusedOf(await _moves.RotateKeyAsync(Id, Next(), Amina)));
        await AssertWholeAsync(2);
    }

    [Fact]
    public async Task A_record_begun_while_the_former_is_erased_opens_and_the_former_does_not()
    {
        await StoreAsync("kyc");
        var backup = (await _wallets.Find(Id))!;
        _router.After<CreditRecordCommands.EraseRecord>(() => _wallets.BeginAsync(Id, Next(), Amina));
        Assert.IsType<Replies.Done>(await _moves.EraseAsync(Id, Next(), Amina));
        Assert.Null(_wallets.RecordOf(Id, backup));
        await AssertWholeAsync(0);
    }

    [Fact]
    public async Task An_erasure_that_a_move_overtakes_erases_what_came_of_it()
    {
        await StoreAsync("kyc");
        var backups = new List<CreditRecordView> { (await _wallets.Find(Id))! };
        _router.Before<CreditRecordCommands.EraseRecord>(async () =>
        {
            await RotateAsync();
            backups.Add((await _wallets.Find(Id))!);
        });
        Assert.IsType<Replies.Done>(await _moves.EraseAsync(Id, Next(), Amina));
        Assert.All(backups, backup => Assert.Null(_wallets.RecordOf(Id, backup)));
        Assert.Equal(0, _keys.Count);
    }

    [Fact]
    public async Task A_key_that_a_cut_left_behind_is_destroyed_by_whatever_comes_next()
    {
        await StoreAsync("kyc");
        var (backup, rotate) = ((await _wallets.Find(Id))!, Next());
        _router.After<CreditRecordCommands.ReplaceContent>(() => throw new InvalidOperationException("cut"));
        await Assert.ThrowsAsync<InvalidOperationException>(() => _moves.RotateKeyAsync(Id, rotate, Amina));
        Assert.NotNull(_wallets.RecordOf(Id, backup));
        await _entities.RestartAsync(Id);
        Assert.IsType<Replies.Done>(await _moves.RotateKeyAsync(Id, rotate, Amina));
        Assert.Null(_wallets.RecordOf(Id, backup));
        await AssertWholeAsync(1);
    }

    [Fact]
    public async Task An_erasure_that_was_cut_is_finished_by_sending_it_again()
    {
        await StoreAsync("kyc");
        var (backup, erase) = ((await _wallets.Find(Id))!, Next());
        _router.After<CreditRecordCommands.EraseRecord>(() => throw new InvalidOperationException("cut"));
        await Assert.ThrowsAsync<InvalidOperationException>(() => _moves.EraseAsync(Id, erase, Amina));
        Assert.NotNull(_wallets.RecordOf(Id, backup));
        Assert.IsType<Replies.Done>(await _moves.EraseAsync(Id, erase, Amina));
        Assert.Null(_wallets.RecordOf(Id, backup));
        Assert.Equal(0, _keys.Count);
    }

    [Fact]
    public async Task A_move_sent_twice_is_made_once()
    {
        await StoreAsync("kyc");
        var rotate = Next();
        await _moves.RotateKeyAsync(Id, rotate, Amina);
        var once = (await _wallets.Find(Id))!.Holder;
        Assert.IsType<Replies.Done>(await _moves.RotateKeyAsync(Id, rotate, Amina));
        Assert.Equal(once, (await _wallets.Find(Id))!.Holder);
    }

    [Fact]
    public async Task Whatever_runs_at_the_same_time_the_record_opens_with_all_that_was_stored()
    {
        await StoreAsync("kyc");
        string[] categories = ["credit-history", "financial-data", "savings-history", "ownership"];
        var record = (await _wallets.Find(Id))!;
        var moves = Enumerable.Range(0, 12).Select(_ => Task.Run(() => _moves.RotateKeyAsync(Id, Next(), Amina))).ToArray();
        var stores = categories.Select(category => Task.Run(() => _wallets.StoreAsync(Id, Next(), Amina, Credential(category, record)))).ToArray();
        var names = Enumerable.Range(0, 12).Select(_ => Task.Run(() => _wallets.NamesAsync(Id))).ToArray();
        var (moved, stored, named) = (await Task.WhenAll(moves), await Task.WhenAll(stores), await Task.WhenAll(names));
        Assert.All(moved.Concat(stored).OfType<Replies.Refused>(), no => Assert.True(no.Refusal.Code is Codes.Conflict or Codes.IllegalState, no.Refusal.ToString()));
        Assert.Single(named.Select(one => one!.In(new ProjectKey("p"))).Distinct());
        await AssertWholeAsync(1 + stored.OfType<Replies.Done>().Count());
    }

    public async ValueTask DisposeAsync() => await _entities.DisposeAsync();

    private async Task AssertWholeAsync(int credentials)
    {
        await _entities.RestartAsync(Id);
        using var opened = await _wallets.OpenAsync(Id);
        Assert.Equal(credentials, opened!.Credentials.Length);
        using var names = await _wallets.NamesAsync(Id);
        Assert.NotNull(names);
        Assert.Equal((1, 0), (_keys.Count, (await _wallets.Find(Id))!.KeysToDestroy.Length));
    }

    private async Task RotateAsync() => Assert.IsType<Replies.Done>(await _moves.RotateKeyAsync(Id, Next(), Amina));

    private async Task StoreAsync(params string[] categories)
    {
        var record = await _wallets.EnsureAsync(Id, Next(), Amina);
        foreach (var category in categories) Assert.IsType<Replies.Done>(await _wallets.StoreAsync(Id, Next(), Amina, Credential(category, record)));
    }

    private static HeldCredential Credential(string category, CreditRecordView record)
    {
        Assert.True(HeldCredential.TryRead(Samples.Credential(category, holder: WalletGateway.HolderOf(record)), out var held));
        return held;
    }

    private static string RefusedOf(CommandReply reply) => Assert.IsType<Replies.Refused>(reply).Refusal.Code;

    private CommandId Next() => new($"c{Interlocked.Increment(ref _commands)}");
}
