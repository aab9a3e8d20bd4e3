using Growr.Actors.Common;
using Growr.Actors.Identity.Sessions;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Live;
using Growr.Node.Running;
using Microsoft.Extensions.Time.Testing;

namespace Growr.Host.Tests.Features.Live;

public sealed class LiveSessionsTests
{
    private static readonly Caller Amina = new(Role.Borrower, new ActorId("amina"), new TenantId("coop"), "s1");
    private static readonly DateTimeOffset Now = new(2026, 1, 15, 8, 30, 0, TimeSpan.Zero);

    private readonly FakeTimeProvider _clock = new(Now);
    private readonly Sessions _sessions = new();

    [Fact]
    public async Task What_is_open_closes_when_its_session_runs_out_and_not_while_it_is_used()
    {
        _sessions.EndsAt = Now.AddMinutes(10);
        using var place = Live().Enter(Amina);
        await _sessions.LookedAsync();
        _sessions.EndsAt = Now.AddMinutes(15);      // used meanwhile
        _clock.Advance(TimeSpan.FromMinutes(10));
        await _sessions.LookedAsync();
        Assert.False(place.Over.IsCancellationRequested);
        _sessions.EndsAt = null;
        // It may be about to wait until it looks again: time goes on until it has.
        var over = OverAsync(place);
        while (!over.IsCompleted)
        {
            _clock.Advance(TimeSpan.FromMinutes(5));
            await Task.Yield();
        }
        await over;
    }

    [Fact]
    public async Task A_session_that_is_over_already_leaves_nothing_open()
    {
        using var place = Live().Enter(Amina);
        await OverAsync(place);
    }

    [Fact]
    public void A_session_is_full_at_its_limit_and_another_is_not()
    {
        _sessions.EndsAt = Now.AddMinutes(10);
        var live = Live();
        var places = Enumerable.Range(0, LiveSessions.PlacesPerSession).Select(_ => live.Enter(Amina)).ToList();
        Assert.Equal(Codes.RateLimited, Assert.Throws<RefusedError>(() => live.Enter(Amina)).Refusal.Code);
        live.Enter(Amina with { Session = "s2" }).Dispose();
        places[0].Dispose();
        places[0].Dispose();        // given back once
        live.Enter(Amina);
        Assert.Throws<RefusedError>(() => live.Enter(Amina));
        Assert.Equal(LiveSessions.PlacesPerSession, live.Places);
    }

    [Fact]
    public void One_person_leaves_places_to_others_in_however_many_sessions()
    {
        _sessions.EndsAt = Now.AddMinutes(10);
        var live = Live();
        var places = Enumerable.Range(0, LiveSessions.PlacesPerUser).Select(at => live.Enter(Amina with { Session = $"s{at}" })).ToList();
        Assert.Equal(Codes.RateLimited, Assert.Throws<RefusedError>(() => live.Enter(Amina with { Session = "more" })).Refusal.Code);
        live.Enter(Amina with { User = new ActorId("wanjiru"), Session = "hers" });
        places[0].Dispose();
        live.Enter(Amina with { Session = "more" });
    }

    [Fact]
    public void An_organization_that_has_taken_all_places_keeps_no_neighbour_out()
    {
        var live = Live();
        var places = Enumerable.Range(0, LiveSessions.PlacesMax).Select(at => live.Enter(Person(at))).ToList();
        places.Add(live.Enter(Amina with { Tenant = new("quiet") }));
        Assert.Throws<RefusedError>(() => live.Enter(Person(LiveSessions.PlacesMax + LiveSessions.PlacesPerSession)));
        places.ForEach(place => place.Dispose());

        static Caller Person(int place) => Amina with
        {
            User = new($"person-{place / LiveSessions.PlacesPerSession}"),
            Session = $"session-{place / LiveSessions.PlacesPerSession}",
        };
    }

    private LiveSessions Live() => new(new SessionGateway(_sessions, TimeSpan.FromSeconds(1)), _clock);

    private static async Task OverAsync(LivePlace place)
    {
        var over = new TaskCompletionSource();
        await using var _ = place.Over.Register(over.SetResult);
        await over.Task.WaitAsync(TimeSpan.FromSeconds(30), TestContext.Current.CancellationToken);
    }

    /// <summary>Sessions that end when the test says.</summary>
    private sealed class Sessions : IEntityRouter
    {
        private readonly SemaphoreSlim _looked = new(0);

        public DateTimeOffset? EndsAt { get; set; }

        public Task LookedAsync() => _looked.WaitAsync(TestContext.Current.CancellationToken);

        public void Tell(IEntityMessage message) => Assert.Fail("Sessions are asked.");

        public Task<object> Ask(IEntityMessage message, TimeSpan deadline)
        {
            Assert.IsType<SessionCommands.Look>(message);
            _looked.Release();
            return Task.FromResult<object>(EndsAt is { } at ? new SessionReplies.Lasting(at) : new SessionReplies.NotValid());
        }
    }
}
