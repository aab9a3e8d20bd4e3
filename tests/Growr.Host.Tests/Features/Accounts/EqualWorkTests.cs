using System.Data.Common;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Support;
using Growr.Node.Custody;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.Logging.Abstractions;

namespace Growr.Host.Tests.Features.Accounts;

/// <summary>
/// Nobody learns from the time of an answer who is known here: the same statements reach the database and as many secrets are derived, whoever it is. Times themselves would tell
/// more about the machine.
/// </summary>
public sealed class EqualWorkTests : IAsyncLifetime
{
    private const string Password = "nine goats under the tree";
    private static readonly TenantId Coop = new("coop");

    private readonly TestFolder _folder = new();
    private readonly Statements _statements = new();
    private readonly List<string?> _given = [];
    private KeyStore _keys = null!;
    private AccountKeys _accountKeys = null!;
    private OneTimeCodes _codes = null!;
    private AccountsStore _store = null!;
    private SecretHasher _hasher = null!;
    private UserAccounts _users = null!;
    private Logins _logins = null!;
    private Invitations _invitations = null!;
    private int _commands;

    public async ValueTask InitializeAsync()
    {
        (await TestStore.OpenAsync(_folder.Path)).Dispose();
        _store = TestStore.OfFile(_folder.Path, _statements);
        _keys = KeyStore.Open(_folder.Path, mayCreate: true);
        var (keys, clock, codes) = (_accountKeys = new AccountKeys(_keys, new KeyRing(_keys, Path.Combine(_folder.Path, "keyring.json"))), TimeProvider.System, _codes = new OneTimeCodes(new TenantKeys(_keys), "invitation"));
        var (doors, commands) = (new AttemptLimits(_store, clock), new DoneCommands(keys, clock));
        _hasher = new SecretHasher(keys, new());
        _users = new UserAccounts(
            _store, keys, _hasher, doors, codes, commands, _ => false, clock, Composition.Features);
        var outbox = new Outbox(_store, _users, codes, new(Gauges.Unread),
            [], _ => "", clock, NullLogger<Outbox>.Instance);
        _logins = new Logins(_store, keys, _users, new SecondFactors(_store, keys, _users, doors, commands, clock), new PhoneCodes(_store, _users, doors, outbox, codes, clock), _hasher, doors, null!, _ => false, clock);
        _invitations = new Invitations(_store, keys, _users, doors, outbox, codes, clock);
        foreach (var type in (UserType[])[UserType.Borrower, UserType.OriginatorAdmin])
        {
            _given.Add((await InviteAsync(type, "invited")).Otp);
            await RegisteredAsync(type, "active");
            var blocked = await RegisteredAsync(type, "blocked");
            await _users.StepAsync(blocked.Id, UserStep.Block, "A test", NextCommand());
        }
    }

    public ValueTask DisposeAsync()
    {
        _hasher.Dispose();
        _store.Dispose();
        _keys.Dispose();
        _folder.Dispose();
        return default;
    }

    [Theory]
    [InlineData(UserType.Borrower)]
    [InlineData(UserType.OriginatorAdmin)]
    public async Task A_wrong_secret_costs_the_same_whoever_signs_in(UserType type)
    {
        var nobody = await WorkOfAsync(() => _logins.SignInAsync(ContactOf(type, "nobody"), "4829 is not the one"));
        Assert.Equal(1, nobody.Derived);
        foreach (var who in (string[])["invited", "active", "blocked"])
            Assert.Equal((who, nobody), (who, await WorkOfAsync(() => _logins.SignInAsync(ContactOf(type, who), "4829 is not the one"))));
    }

    [Theory]
    [InlineData(UserType.Borrower)]
    [InlineData(UserType.OriginatorAdmin)]
    public async Task A_wrong_code_costs_the_same_whoever_registers(UserType type)
    {
        var (secret, wrong) = (type == UserType.Borrower ? "4829" : Password, Guess.Wrong(_given));
        var nobody = await WorkOfAsync(() => _users.RegisterAsync(ContactOf(type, "nobody"), [type], wrong, secret, Attempt.New()));
        Assert.Equal(0, nobody.Derived);
        foreach (var who in (string[])["invited", "active", "blocked"])
            Assert.Equal((who, nobody), (who, await WorkOfAsync(() => _users.RegisterAsync(ContactOf(type, who), [type], wrong, secret, Attempt.New()))));
    }

    [Fact]
    public async Task A_wrong_code_for_a_new_password_costs_the_same_whoever_shows_it()
    {
        var secrets = new ForgottenSecrets(_store, _users, new AttemptLimits(_store, TimeProvider.System), null!, _codes, TimeProvider.System);
        var nobody = await TriedAsync("nobody");
        foreach (var who in (string[])["invited", "active", "blocked"]) Assert.Equal((who, nobody), (who, await TriedAsync(who)));

        Task<Work> TriedAsync(string who) => WorkOfAsync(() => secrets.ChooseAsync(ContactOf(UserType.OriginatorAdmin, who), "0123456789abcdef0123", Password, Attempt.New()));
    }

    [Fact]
    public async Task A_shut_door_costs_the_same_whoever_is_behind_it()
    {
        foreach (var who in (string[])["nobody", "active"])
            for (var tries = 0; tries < LockPolicy.Pin.TriesMax; tries++) await _logins.SignInAsync(ContactOf(UserType.Borrower, who), "1111");
        var (nobody, somebody) = (await WorkOfAsync(() => _logins.SignInAsync(ContactOf(UserType.Borrower, "nobody"), "1111")), await WorkOfAsync(() => _logins.SignInAsync(ContactOf(UserType.Borrower, "active"), "1111")));
        Assert.Equal(nobody, somebody);
    }

    [Theory]
    [InlineData(UserType.Borrower)]
    [InlineData(UserType.OriginatorAdmin)]
    public async Task Asking_for_a_code_costs_the_same_whoever_is_there(UserType type)
    {
        using var outbox = new Outbox(_store, _users, _codes, new(Gauges.Unread),
            [new FakePost(), new FakePost { Channel = Channel.Email }], _ => "", TimeProvider.System,
            NullLogger<Outbox>.Instance);
        var invitations = new Invitations(_store, _accountKeys, _users, new AttemptLimits(_store, TimeProvider.System), outbox, _codes, TimeProvider.System);
        var nobody = await AskedAsync("nobody");
        foreach (var who in (string[])["invited", "active", "blocked"]) Assert.Equal((who, nobody), (who, await AskedAsync(who)));

        Task<Work> AskedAsync(string who) => WorkOfAsync(async () => Assert.Null(await invitations.AskAsync(ContactOf(type, who), Attempt.New())));
    }

    private Task<Work> WorkOfAsync<T>(Func<Task<Answer<T>>> act) => WorkOfAsync(async () => { Assert.IsType<Answer<T>.Refused>(await act()); });

    private async Task<Work> WorkOfAsync(Func<Task> act)
    {
        _statements.Seen.Clear();
        var before = _hasher.Derived;
        await act();
        Assert.NotEmpty(_statements.Seen);
        return new Work(string.Join('\n', _statements.Seen), _hasher.Derived - before);
    }

    private async Task<Invited> InviteAsync(UserType type, string who) => ((Answer<Invited>.Granted)await _invitations.InviteAsync(
        type, Coop, "Some One", ContactOf(type, who), "en", new ActorId("admin"), Coop, NextCommand())).Value;

    private async Task<User> RegisteredAsync(UserType type, string who)
    {
        var invited = await InviteAsync(type, who);
        _given.Add(invited.Otp);
        return ((Answer<User>.Granted)await _users.RegisterAsync(ContactOf(type, who), [type], invited.Otp!, type == UserType.Borrower ? "4829" : Password, Attempt.New())).Value;
    }

    private static Contact ContactOf(UserType type, string who) => type == UserType.Borrower
        ? Contact.Phone($"+25470000000{Array.IndexOf(["nobody", "invited", "active", "blocked"], who)}")!
        : Contact.Email($"{who}@coop.example")!;

    private CommandId NextCommand() => new($"c{++_commands}");

    private sealed record Work(string Statements, long Derived);

    private sealed class Statements : DbCommandInterceptor
    {
        public List<string> Seen { get; } = [];

        public override ValueTask<InterceptionResult<DbDataReader>> ReaderExecutingAsync(DbCommand command, CommandEventData eventData, InterceptionResult<DbDataReader> result, CancellationToken cancellationToken = default)
        {
            Seen.Add(command.CommandText);
            return base.ReaderExecutingAsync(command, eventData, result, cancellationToken);
        }

        public override ValueTask<InterceptionResult<int>> NonQueryExecutingAsync(DbCommand command, CommandEventData eventData, InterceptionResult<int> result, CancellationToken cancellationToken = default)
        {
            Seen.Add(command.CommandText);
            return base.NonQueryExecutingAsync(command, eventData, result, cancellationToken);
        }
    }
}
