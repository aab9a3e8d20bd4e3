using Growr.Features.Nostr;
using Growr.Features.Relays;

namespace Growr.Host.Tests.Features.Nostr;

public sealed class EventRowTests
{
    private static readonly DateTimeOffset Start = new(2026, 1, 12, 9, 0, 0, TimeSpan.Zero);
    private static readonly Delivery Taken = new(new("wss://a.example"), null);
    private static readonly Delivery Silent = new(new("wss://b.example"), NostrProblem.RelaySilent);

    [Fact]
    public void A_post_is_published_with_one_relay_and_the_others_are_tried_for_a_day()
    {
        var row = Row(null);
        row.Note([Taken, Silent], Start);
        Assert.Equal((Start, null), (row.SentAt, row.Problem));
        Assert.InRange(HoursTried(row), 24, 25);
    }

    [Fact]
    public void A_post_that_no_relay_has_is_never_given_up() => Assert.True(HoursTried(Row(null)) > 100);

    [Fact]
    public void The_relays_of_a_giver_are_given_up_after_a_day() =>
        Assert.InRange(HoursTried(Row([Silent.Relay])), 24, 25);

    private static double HoursTried(EventRow row)
    {
        var now = Start;
        for (row.Note([Silent], now); row.DueAt is { } due && row.Tries < 500; row.Note([Silent], now)) now = due;
        return (now - Start).TotalHours;
    }

    private static EventRow Row(Uri[]? relays) =>
        EventRow.Of(new("coop"), new("goats"), NostrKey.New().Sign(1, 1, [], "News"), Start, relays);
}
