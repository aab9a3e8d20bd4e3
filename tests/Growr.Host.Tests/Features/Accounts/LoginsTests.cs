using System.Data.Common;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Growr.Host.Tests.Features.Accounts;

public sealed class LoginsTests
{
    private const string Password = "nine goats under the tree";
    private static readonly Contact Email = Contact.Email("amina@coop.example")!;

    [Theory]
    [InlineData("password")]
    [InlineData("address")]
    [InlineData("authenticator")]
    public async Task A_sign_in_on_its_way_ends_with_all_sessions(string changed)
    {
        var last = new LastMoment();
        await using var world = await PostedWorld.OpenAsync(sendsMail: true, interceptor: last);
        var user = await RegisteredAsync(world);
        var secret = Totp.Secret(((Answer<Authenticator>.Granted)await world.Factors.BeginAsync(user.Id, null, new CommandId("f1"))).Value.Secret);
        Assert.IsType<Answer<(IReadOnlyList<string>, IReadOnlyList<EntityId>)>.Granted>(await world.Factors.ConfirmAsync(user.Id, CodeNow()));
        world.Clock.Now += Totp.StepLength;
        var change = await ChangeAsync(world, user, changed);
        last.Act = async () => await change();
        Assert.Equal(Codes.Unauthenticated, Assert.IsType<Answer<SignedIn>.Refused>(await world.Logins.SignInAsync(Email, Password, CodeNow())).Refusal.Code);

        string CodeNow() => Totp.Code(secret, Totp.StepAt(world.Clock.Now));
    }

    [Theory]
    [InlineData("password")]
    [InlineData("address")]
    [InlineData("authenticator")]
    public async Task A_repeated_command_ends_the_same_sessions_and_none_begun_since(string changed)
    {
        await using var world = await PostedWorld.OpenAsync(sendsMail: true);
        var user = await RegisteredAsync(world);
        var change = await ChangeAsync(world, user, changed);
        await BegunAsync("before");
        Assert.Equal("before", Assert.Single(await change()).Key);
        await BegunAsync("since");
        Assert.Equal("before", Assert.Single(await change()).Key);
        Assert.Equal("since", Assert.Single(await world.Logins.ListAsync(user.Id)).Id);

        Task BegunAsync(string id) => world.Store.DoAsync(db => Task.FromResult(db.Sessions.Add(
            new SessionRow { Id = id, UserId = user.Id.Value, TenantId = "coop", CreatedAt = world.Clock.Now, RefreshedAt = world.Clock.Now, ExpiresAt = world.Clock.Now.AddDays(1) })));
    }

    [Fact]
    public async Task A_repeat_that_shows_no_code_begins_no_session_when_the_first_one_ends_meanwhile()
    {
        var last = new LastMoment();
        await using var world = await PostedWorld.OpenAsync(sendsMail: true, interceptor: last);
        var (user, first, now) = (await RegisteredAsync(world), Attempt.New(), world.Clock.Now);
        var begun = (Answer<Authenticator>.Granted)await world.Factors.BeginAsync(user.Id, null, new CommandId("f1"));
        await world.Factors.ConfirmAsync(user.Id, Totp.Code(Totp.Secret(begun.Value.Secret), Totp.StepAt(now)));
        await world.Store.DoAsync(db => Task.FromResult(db.Sessions.Add(new SessionRow
        {
            Id = first.SessionId,
            UserId = user.Id.Value,
            TenantId = "coop",
            CreatedAt = now,
            RefreshedAt = now,
            ExpiresAt = now.AddDays(1),
        })));
        last.Act = () => world.Store.DoAsync(db => Logins.EndAllAsync(db, user.Id.Value, SessionEnd.SignedOut, now));

        var repeated = await world.Logins.SignInAsync(Email, Password, further: null, first);

        Assert.Null(last.Act);
        Assert.Equal(Codes.Unauthenticated, Assert.IsType<Answer<SignedIn>.Refused>(repeated).Refusal.Code);
        Assert.Empty(await world.Logins.ListAsync(user.Id));
    }

    private static async Task<User> RegisteredAsync(PostedWorld world)
    {
        var user = (await world.InviteAsync("i1", Email.Value)).User;
        return Assert.IsType<Answer<User>.Granted>(await world.Users.RegisterAsync(Email, [UserType.OriginatorAdmin], world.Code(user, "i1"), Password, Attempt.New())).Value;
    }

    /// <summary>One command that ends all sessions, ready to be sent; it gives those it ended.</summary>
    private static async Task<Func<Task<IReadOnlyList<EntityId>>>> ChangeAsync(PostedWorld world, User user, string changed)
    {
        switch (changed)
        {
            case "password":
                await world.Invitations.AskAsync(Email, Attempt.New());
                await world.Outbox.DeliverDueAsync(Channel.Email, default);
                var (code, attempt) = (CodeIn(world.Mail.Sent[^1]), Attempt.New());
                return async () => Ended(await world.Secrets.ChooseAsync(Email, code, "eleven hens on the roof", attempt));
            case "address":
                var other = Contact.Email("amina@lake.example")!;
                await world.Contacts.AskAsync(user, other, new CommandId("c1"));
                return async () => Ended(await world.Contacts.ChangeAsync(user, other, CodeIn(world.Mail.Sent[0]), new CommandId("c2")));
            default:
                return async () => Ended(await world.Factors.TakeAwayAsync(user.Id, new CommandId("f2")));
        }

        static IReadOnlyList<EntityId> Ended(Answer<(User, IReadOnlyList<EntityId> Ended)> done) => Assert.IsType<Answer<(User, IReadOnlyList<EntityId> Ended)>.Granted>(done).Value.Ended;
    }

    private static string CodeIn(Letter letter) => letter.Text.Split("the code ")[1].Split('.', ' ')[0];

    /// <summary>Does something when all that somebody showed was right, and his session has not begun.</summary>
    private sealed class LastMoment : DbCommandInterceptor
    {
        private bool _isOpen;

        public Func<Task>? Act { get; set; }

        public override ValueTask<int> NonQueryExecutedAsync(DbCommand command, CommandExecutedEventData eventData, int result, CancellationToken cancellationToken = default)
        {
            // The door is open again.
            _isOpen |= Act is not null && command.CommandText.Contains("""."Door" >= """, StringComparison.Ordinal);
            return ValueTask.FromResult(result);
        }

        public override async ValueTask<InterceptionResult<DbDataReader>> ReaderExecutingAsync(
            DbCommand command, CommandEventData eventData, InterceptionResult<DbDataReader> result, CancellationToken cancellationToken = default)
        {
            // The next unit of work begins to read; while one is stored nobody else can write.
            if (_isOpen && Act is { } act)
            {
                Act = null;
                await act();
            }
            return result;
        }
    }
}
