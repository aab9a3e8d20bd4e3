using System.Data.Common;
using System.Diagnostics.Metrics;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection;

namespace Growr.Host.Tests.Features.Accounts.Delivery;

public sealed class OutboxTests
{
    [Fact]
    public async Task What_is_not_taken_is_tried_for_five_days_with_growing_pauses_and_then_given_up()
    {
        await using var world = await PostedWorld.OpenAsync();
        world.Post.Fault = () => new UndeliveredException("the gateway is away", isFinal: false);
        await world.InviteAsync("i1");
        var dues = new List<double>();
        var start = world.Clock.Now;
        while (await world.Outbox.DeliverDueAsync(Channel.Sms, default) is { } next)
        {
            dues.Add((next - start).TotalMinutes);
            world.Clock.Now = next;
        }
        Assert.Equal([1, 6, 36, 156, 396], dues[..5]);
        Assert.Equal((5, RetryPlan.Pauses.TriesMax), ((int)TimeSpan.FromMinutes(dues[^1]).TotalDays, world.Post.Tries));
        Assert.Contains("given up", world.Log.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain("254700000001", world.Log.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_email_counts_as_undelivered_from_its_first_failure_until_it_is_taken()
    {
        await using var world = await PostedWorld.OpenAsync(sendsMail: true);
        await using var services = new ServiceCollection().AddMetrics().BuildServiceProvider();
        var meters = services.GetRequiredService<IMeterFactory>();
        var job = new UndeliveredMailJob(world.Store, DeliverySettings.None, meters);
        world.Mail.Fault = () => new UndeliveredException("relay access denied", isFinal: false);
        await world.InviteAsync("i1", "amina@ahero.example");
        Assert.Equal(0, await CountAsync());

        world.Clock.Now = (await world.Outbox.DeliverDueAsync(Channel.Email, default))!.Value;
        Assert.Equal(1, await CountAsync());
        world.Mail.Fault = null;
        await world.Outbox.DeliverDueAsync(Channel.Email, default);
        Assert.Equal(0, await CountAsync());

        async Task<int?> CountAsync()
        {
            await job.RunAsync(new(), default);
            return Gauges.Read(meters.Create("Growr.Mail"), "growr.mail.undelivered");
        }
    }

    [Fact]
    public async Task What_is_refused_for_good_is_not_tried_again()
    {
        await using var world = await PostedWorld.OpenAsync();
        world.Post.Fault = () => new UndeliveredException("the gateway answered 400", isFinal: true);
        await world.InviteAsync("i1");
        Assert.Null(await world.Outbox.DeliverDueAsync(Channel.Sms, default));
        Assert.Equal(1, world.Post.Tries);
    }

    [Fact]
    public async Task An_invitation_that_may_have_been_sent_is_tried_three_times()
    {
        await using var world = await PostedWorld.OpenAsync();
        world.Post.Fault = () => new UndeliveredException("cut", false) { Problem = MessageProblem.Unconfirmed };
        await world.InviteAsync("i1");
        while (await world.Outbox.DeliverDueAsync(Channel.Sms, default) is { } next)
            world.Clock.Now = next;
        Assert.Equal(3, world.Post.Tries);
    }

    [Fact]
    public async Task Only_the_last_code_is_sent_and_none_that_is_worth_nothing_any_more()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = await world.InviteAsync("i1");
        Assert.Null(user.Otp);
        await world.Invitations.ResendAsync(user.User, PostedWorld.Coop, new CommandId("r1"));
        await world.Invitations.ResendAsync(user.User, PostedWorld.Coop, new CommandId("r1"));
        Assert.Null(await world.Outbox.DeliverDueAsync(Channel.Sms, default));
        Assert.Contains(world.Code(user.User, "r1"), Assert.Single(world.Post.Sent).Text, StringComparison.Ordinal);
        await world.InviteAsync("i2", "+254700000002");
        world.Clock.Now += Invitation.Lifetime;
        Assert.Null(await world.Outbox.DeliverDueAsync(Channel.Sms, default));
        Assert.Single(world.Post.Sent);
    }

    [Fact]
    public async Task A_code_is_sent_again_three_times_a_day_and_repeats_of_a_command_do_not_count()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = (await world.InviteAsync("i1")).User;
        var codes = new List<string?>();
        foreach (var command in (string[])["r1", "r1", "r2", "r2", "r3", "r4"])
            codes.Add(await world.Invitations.ResendAsync(user, PostedWorld.Coop, new CommandId(command)) is Answer<Invited>.Refused no ? no.Refusal.Code : null);
        Assert.Equal([null, null, null, null, null, Codes.RateLimited], codes);
        world.Clock.Now += TimeSpan.FromDays(1);
        Assert.IsType<Answer<Invited>.Granted>(await world.Invitations.ResendAsync(user, PostedWorld.Coop, new CommandId("r4")));
    }

    [Fact]
    public async Task Who_was_invited_asks_for_a_new_code_himself_when_his_is_too_old()
    {
        await using var world = await PostedWorld.OpenAsync();
        await world.InviteAsync("i1", locale: "sw");
        await world.Outbox.DeliverDueAsync(Channel.Sms, default);
        world.Clock.Now += Invitation.Lifetime;
        Assert.Equal(Codes.OtpExpired, await RegisterAsync(world, 0));
        Assert.Null(await AskAsync(world, "1"));
        Assert.Null(await world.Outbox.DeliverDueAsync(Channel.Sms, default));
        Assert.Equal(Codes.OtpInvalid, await RegisterAsync(world, 0));
        Assert.StartsWith("Ahero", world.Post.Sent[1].Text, StringComparison.Ordinal);
        Assert.Null(await RegisterAsync(world, 1));
        // Who has registered needs none, and is told nothing.
        Assert.Null(await AskAsync(world, "2"));
        Assert.Null(await world.Outbox.DeliverDueAsync(Channel.Sms, default));
        Assert.Equal(2, world.Post.Sent.Count);
    }

    [Fact]
    public async Task Whoever_asks_for_codes_is_answered_alike_whether_somebody_was_invited_or_not()
    {
        await using var world = await PostedWorld.OpenAsync();
        await world.InviteAsync("i1");
        await world.Outbox.DeliverDueAsync(Channel.Sms, default);
        foreach (var phone in (string[])["+254700000001", "+254700000002"])
        {
            var said = new List<string?>();
            foreach (var command in (string[])["1", "1", "2", "3", "3", "4"])
            {
                said.Add(await AskAsync(world, command, phone));
                Assert.Null(await world.Outbox.DeliverDueAsync(Channel.Sms, default));
            }
            Assert.Equal([null, null, null, null, null, Codes.RateLimited], said);
        }
        Assert.Equal(4, world.Post.Sent.Count);     // all to who was invited
        Assert.Equal("", world.Log.ToString());
        world.Clock.Now += TimeSpan.FromDays(1);
        Assert.Null(await AskAsync(world, "4"));
    }

    [Fact]
    public async Task Asking_for_codes_gives_nobody_more_guesses_and_takes_nothing_from_who_invited()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = (await world.InviteAsync("i1")).User;
        foreach (var command in (string[])["1", "2", "3"]) Assert.Null(await AskAsync(world, command));
        await world.Outbox.DeliverDueAsync(Channel.Sms, default);
        var wrong = Guess.Wrong(
            [world.Code(user, "i1"), .. world.Post.Sent.Select(sent => TextInbox.CodeIn(sent.Text))]);
        foreach (var code in (string[])[Codes.OtpInvalid, Codes.OtpInvalid, Codes.OtpLocked])
            Assert.Equal(code, await RegisterAsync(world, wrong));
        world.Clock.Now += TimeSpan.FromDays(1);
        Assert.Null(await AskAsync(world, "4"));
        await world.Outbox.DeliverDueAsync(Channel.Sms, default);
        Assert.Equal(Codes.OtpLocked, await RegisterAsync(world, world.Post.Sent.Count - 1));
        Assert.IsType<Answer<Invited>.Granted>(await world.Invitations.ResendAsync(user, PostedWorld.Coop, new CommandId("r1")));
        await world.Outbox.DeliverDueAsync(Channel.Sms, default);
        Assert.Null(await RegisterAsync(world, world.Post.Sent.Count - 1));
    }

    [Fact]
    public async Task A_gateway_that_hangs_does_not_keep_the_outbox_from_ending()
    {
        var world = await PostedWorld.OpenAsync();
        world.Post.Hangs = true;
        await world.StartOutboxAsync();
        await world.InviteAsync("i1");
        await world.Post.Begun.Task.WaitAsync(TimeSpan.FromSeconds(30));
        await world.DisposeAsync();
        Assert.Empty(world.Post.Sent);
    }

    [Fact]
    public async Task A_mail_server_that_hangs_holds_up_no_text_message()
    {
        await using var world = await PostedWorld.OpenAsync(sendsMail: true);
        world.Mail.Hangs = true;
        await world.StartOutboxAsync();
        await world.InviteAsync("i1", "amina@coop.example");
        await world.Mail.Begun.Task.WaitAsync(TimeSpan.FromSeconds(30));
        await world.InviteAsync("i2");
        await world.Post.Begun.Task.WaitAsync(TimeSpan.FromSeconds(30));
    }

    [Fact]
    public async Task A_letter_that_a_server_is_slow_to_take_holds_up_no_other()
    {
        await using var world = await PostedWorld.OpenAsync(sendsMail: true);
        world.Mail.Slow = "amina@coop.example";
        await world.StartOutboxAsync();
        await world.InviteAsync("i1", "amina@coop.example");
        await world.Mail.Begun.Task.WaitAsync(TimeSpan.FromSeconds(30));
        await world.InviteAsync("i2", "bea@coop.example");
        await world.Mail.Taken.Task.WaitAsync(TimeSpan.FromSeconds(30));
        Assert.Equal("bea@coop.example", Assert.Single(world.Mail.To).Value);
    }

    [Fact]
    public async Task However_the_database_says_that_it_is_away_what_waits_is_sent_when_it_is_back()
    {
        var away = new Away();
        await using var world = await PostedWorld.OpenAsync(interceptor: away);
        await world.StartOutboxAsync();
        away.IsAway = true;
        world.Outbox.Wake();
        await away.Met.Task.WaitAsync(TimeSpan.FromSeconds(30));
        away.IsAway = false;
        await world.InviteAsync("i1");
        await world.Post.Begun.Task.WaitAsync(TimeSpan.FromSeconds(30));
    }

    [Fact]
    public async Task A_borrower_who_is_blocked_is_told_in_her_language_and_not_once_she_is_let_in_again()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = (await world.InviteAsync("i1", locale: "sw-KE")).User;
        Assert.IsType<Answer<User>.Granted>(await world.Users.RegisterAsync(Contact.Phone("+254700000001")!, [UserType.Borrower], world.Code(user, "i1"), "4829", Attempt.New()));
        foreach (var (step, command) in new[] { (UserStep.Block, "api:block-00000000000000001"), (UserStep.Unblock, "api:let-in-0000000000000001") })
        {
            await world.Users.StepAsync(user.Id, step, "A test", new CommandId(command));
            await world.Outbox.TellAsync(Notice.AccessPaused, user.Id, PostedWorld.Coop, new CommandId(command));
            await world.Outbox.DeliverDueAsync(Channel.Sms, default);
        }
        Assert.Equal("Ahero: akaunti yako imesimamishwa. Bado unaweza kulipa. Mpigie wakala wako.", Assert.Single(world.Post.Sent).Text);
    }

    [Fact]
    public async Task What_is_worth_nothing_later_is_sent_now_or_not_at_all()
    {
        await using var world = await PostedWorld.OpenAsync();
        var letter = Letter.Agreement("en", "Ahero", "KES 20000", "Goats", "123456");
        Assert.True((await world.Outbox.SendNowAsync(Contact.Phone("+254700000009")!, letter, "key-1")).IsSent);
        Assert.Same(letter, Assert.Single(world.Post.Sent));
        Assert.False((await world.Outbox.SendNowAsync(Contact.Email("a@node.example")!, letter, "key-1")).IsSent);
        world.Post.Fault = () => new UndeliveredException("gone", isFinal: false);
        await Assert.ThrowsAsync<UndeliveredException>(() => world.Outbox.SendNowAsync(Contact.Phone("+254700000009")!, letter, "key-1"));
        Assert.Null(await world.Outbox.DeliverDueAsync(Channel.Sms, CancellationToken.None));
    }

    [Fact]
    public async Task Who_has_an_account_is_told_that_something_waits_and_who_was_only_invited_keeps_the_code()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = (await world.InviteAsync("i1")).User;
        await world.Outbox.TellAsync(Notice.InvitedToInvest, user.Id, PostedWorld.Coop, new CommandId("intent-00000000000000001"));
        Assert.Null(await world.Outbox.DeliverDueAsync(Channel.Sms, default));
        Assert.Contains(world.Code(user, "i1"), Assert.Single(world.Post.Sent).Text, StringComparison.Ordinal);
        Assert.IsType<Answer<User>.Granted>(await world.Users.RegisterAsync(Contact.Phone("+254700000001")!, [UserType.Borrower], world.Code(user, "i1"), "4829", Attempt.New()));
        await world.Outbox.TellAsync(Notice.InvitedToInvest, user.Id, PostedWorld.Coop, new CommandId("intent-00000000000000002"));
        await world.Outbox.TellAsync(Notice.ContractSigned, null, PostedWorld.Coop, new CommandId("intent-00000000000000003"));
        Assert.Null(await world.Outbox.DeliverDueAsync(Channel.Sms, default));
        Assert.Equal(2, world.Post.Sent.Count);
        Assert.Contains("Ahero invites you to invest", world.Post.Sent[1].Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_notice_replaces_only_an_unsent_one_of_its_own_kind()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = (await world.InviteAsync("i1")).User;
        Assert.IsType<Answer<User>.Granted>(await world.Users.RegisterAsync(
            Contact.Phone("+254700000001")!, [UserType.Borrower], world.Code(user, "i1"), "4829", Attempt.New()));
        foreach (var notice in (Notice[])[Notice.InvestmentChanged, Notice.InvitedToInvest, Notice.InvitedToInvest])
            await world.Outbox.TellAsync(notice, user.Id, PostedWorld.Coop, new CommandId(Ids.NewRandom()));
        Assert.Null(await world.Outbox.DeliverDueAsync(Channel.Sms, default));
        Assert.Equal([false, true], world.Post.Sent.Select(one => one.Text.Contains("invites you to invest")).Order());
    }

    /// <summary>A database that is lost while something is read, as PostgreSQL's driver tells it.</summary>
    private sealed class Away : DbCommandInterceptor
    {
        public bool IsAway { get; set; }
        public TaskCompletionSource Met { get; } = new();

        public override ValueTask<InterceptionResult<DbDataReader>> ReaderExecutingAsync(DbCommand command, CommandEventData eventData, InterceptionResult<DbDataReader> result, CancellationToken cancellationToken = default)
        {
            if (!IsAway) return base.ReaderExecutingAsync(command, eventData, result, cancellationToken);
            Met.TrySetResult();
            throw new InvalidOperationException("An exception has been raised that is likely due to a transient failure.");
        }
    }

    private static async Task<string?> AskAsync(PostedWorld world, string command, string phone = "+254700000001") =>
        (await world.Invitations.AskAsync(Contact.Phone(phone)!, Attempt.Of(world.Keys, $"{command} {phone}")))?.Code;

    /// <summary>With the code in a letter that was sent.</summary>
    private static Task<string?> RegisterAsync(PostedWorld world, int letter) => RegisterAsync(world, TextInbox.CodeIn(world.Post.Sent[letter].Text));

    private static async Task<string?> RegisterAsync(PostedWorld world, string code) =>
        await world.Users.RegisterAsync(Contact.Phone("+254700000001")!, [UserType.Borrower], code, "4829", Attempt.New()) is Answer<User>.Refused no ? no.Refusal.Code : null;
}
