using Growr.Actors.Common;
using Growr.Actors.Tenancy;

namespace Growr.Actors.Tests.Tenancy;

public sealed class GoingBackRuleTests
{
    private static readonly DateTimeOffset Asked = new(2026, 3, 5, 8, 0, 0, TimeSpan.Zero);

    private static readonly CommandId Any = new("any");

    private static readonly GoingBackStep Ask = new GoingBackStep.Ask("a", Asked.AddDays(-1)) { Command = Any },
        Another = new GoingBackStep.Ask("b", Asked.AddDays(-2)) { Command = Any },
        Allow = new GoingBackStep.Allow("a") { Command = Any },
        Stop = new GoingBackStep.Stop("a") { Command = Any },
        Close = new GoingBackStep.Close("a", [new("loans", 7)]) { Command = Any },
        Store = new GoingBackStep.Store("a", "kept") { Command = Any },
        Load = new GoingBackStep.Load("a", "kept", "second") { Command = Any },
        Open = new GoingBackStep.Open("a") { Command = Any },
        Cancel = new GoingBackStep.Cancel("a") { Command = Any };

    private Organization _organization = new()
    {
        Id = new("ahero"),
        Name = "Ahero",
        LegalName = "Ahero",
        Kind = OrganizationKind.Cooperative,
        Country = "KE",
        TimeZone = "Africa/Nairobi",
        Locale = "en",
        Currency = Currency.Parse("KES"),
    };

    [Fact]
    public void Without_approval_it_stops_only_after_seven_days()
    {
        Take(Ask);
        Assert.Equal(GoingBack.NotWaiting, Try(Stop, Asked.AddDays(7).AddSeconds(-1)));
        Assert.Null(Try(Stop, Asked.AddDays(7)));
    }

    [Fact]
    public void Another_backup_needs_its_own_approval_and_notice()
    {
        Take(Ask, Allow);
        Assert.Null(Try(Another, Asked.AddDays(6)));
        Assert.Equal(GoingBack.NotWaiting, Try(Allow));
        Assert.False(_organization.GoingBack!.IsDue(Asked.AddDays(12)));
    }

    [Fact]
    public void It_gets_new_books_once_and_lists_the_old_ones_as_closed()
    {
        Take(Ask, Allow, Stop, Close, Load);
        Assert.Equal(GoingBack.NotWaiting, Try(Load));
        Take(Open, Another);
        Assert.Equal("second", _organization.BookEdition);
        Assert.Equal(new("loans", 7), Assert.Single(_organization.ClosedBooks!.Value));
        Assert.Equal(new(Stops: 1, Loads: 1), _organization.GoingBack!.Counts);
    }

    [Fact]
    public void A_load_that_was_cancelled_is_refused()
    {
        Take(Ask, Allow, Stop, Close, Cancel);
        Assert.Equal(GoingBack.NotWaiting, Try(Load));
        Assert.Equal(GoingBack.NotWaiting, Try(Store));
    }

    [Fact]
    public void Data_that_is_half_replaced_is_never_served_but_another_backup_can_finish_it()
    {
        Take(Ask, Allow, Stop, Close, Store);
        Assert.Equal(GoingBack.NotWaiting, Try(Cancel));
        Take(new GoingBackStep.Fail("a") { Command = Any });
        Assert.True(_organization.GoingBack is { Holds: true, HasGivenUp: true });
        Take(Another);
        Assert.False(_organization.GoingBack!.HasGivenUp);
        Assert.True(_organization.GoingBack is { Id: "b", Stage: GoingBackStage.Storing, KeptIn: "kept" });
    }

    [Fact]
    public void One_that_has_stopped_neither_moves_nor_takes_another_request()
    {
        Take(Ask, Allow, Stop);
        Assert.Equal(GoingBack.Busy, Try(new OrganizationChange.Move("https://b.example") { Command = Any }));
        Assert.Equal(GoingBack.Busy, Try(Another));
    }

    private void Take(params GoingBackStep[] steps) => Assert.All(steps, step => Assert.Null(Try(step)));

    private Refusal? Try(OrganizationChange change, DateTimeOffset? at = null) => OrganizationRules.Change(
        _organization, change with { Command = new($"{_organization.Version}") }, at ?? Asked, out _organization);
}
