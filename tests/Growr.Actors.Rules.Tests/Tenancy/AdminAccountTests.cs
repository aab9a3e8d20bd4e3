using Growr.Actors.Common;
using Growr.Actors.Tenancy;

namespace Growr.Actors.Tests.Tenancy;

public sealed class AdminAccountTests
{
    private static readonly AdminAccount Amina = Confirmed("amina"), Brian = Confirmed("brian");

    [Fact]
    public void Confirmed_accounts_are_two_persons_and_one_account_never_is() =>
        Assert.Equal((true, false), (Amina.IsApartFrom(Brian), Amina.IsApartFrom(Amina)));

    [Fact]
    public void An_account_is_one_person_with_whoever_set_it_up_in_both_directions_and_with_nobody_else()
    {
        var made = Confirmed("made").OpenedBy(Amina);
        Assert.Equal((false, false, true), (made.IsApartFrom(Amina), Amina.IsApartFrom(made), made.IsApartFrom(Brian)));
    }

    [Fact]
    public void Two_accounts_that_one_admin_set_up_are_one_person() =>
        Assert.False(Confirmed("one").OpenedBy(Amina).IsApartFrom(Brian.OpenedBy(Amina)));

    [Fact]
    public void An_account_in_between_hides_nobody() =>
        Assert.False(Confirmed("last").OpenedBy(Confirmed("between").OpenedBy(Amina)).IsApartFrom(Amina));

    [Fact]
    public void A_later_change_by_another_admin_does_not_replace_the_first() =>
        Assert.Equal([Amina.Id, Brian.Id], Confirmed("made").OpenedBy(Amina).OpenedBy(Brian).OpenedBy(Amina).SetUpBy);

    // Amina invites or resets the account (O), somebody confirms it (C), and the act is made in it (A).
    [Fact]
    public void In_every_order_Amina_confirms_an_act_only_if_she_had_no_access_then_and_has_none_now()
    {
        var orders = Enumerable.Range(0, 6).Aggregate(
            (IEnumerable<string>)[""], (begun, _) => begun.SelectMany(order => "OCA".Select(step => order + step)));
        foreach (var order in orders.Where(order => order.Count(step => step == 'A') == 1))
        {
            var account = order.Index().Aggregate(Confirmed("chao"), (before, step) => step.Item switch
            {
                'O' => before.OpenedBy(Amina, Hour(step.Index)),
                'C' => before.Confirmed(Hour(step.Index)),
                _ => before,
            });
            var act = order.IndexOf('A');
            var isOnePerson = IsOpenAfter(order[..act]) || IsOpenAfter(order);

            Assert.Equal((order, isOnePerson, false), (order, IsRefused(Amina), IsRefused(Brian)));

            bool IsRefused(AdminAccount second) =>
                ApprovalRule.RefusalOf(ApprovalPolicy.Strict, account, ActTime.At(Hour(act)), second) is not null;
        }

        static bool IsOpenAfter(string steps) => steps.LastIndexOf('O') > steps.LastIndexOf('C');
    }

    [Fact]
    public void An_act_of_unknown_time_counts_as_that_of_everybody_who_ever_had_access() =>
        Assert.Equal([Amina.Id, Brian.Id], Confirmed("chao").OpenedBy(Amina, Hour(1)).Confirmed(Hour(2))
            .OpenedBy(Brian, Hour(3)).Confirmed(Hour(4)).During(ActTime.Unknown).SetUpBy);

    [Fact]
    public void Access_from_an_unknown_time_covers_all_earlier_acts()
    {
        var account = Confirmed("chao").OpenedBy(Brian, Hour(2)).OpenedBy(Amina).Confirmed(Hour(3));
        Assert.Equal((false, true), (IsApartAt(Hour(1)), IsApartAt(Hour(3))));

        bool IsApartAt(DateTimeOffset at) => account.During(ActTime.At(at)).IsApartFrom(Amina);
    }

    [Theory]
    [InlineData(23, Codes.Forbidden)]
    [InlineData(24, null)]
    public void A_reset_account_waits_a_day(int hours, string? code) =>
        Assert.Equal(code, ResetHold.RefusalOf(Hour(0), Hour(hours))?.Code);

    [Theory]
    [InlineData(0, 0, true)]
    [InlineData(1, 23, true)]
    [InlineData(1, 24, false)]
    [InlineData(30, 29, true)]
    [InlineData(30, 30, false)]
    public void An_act_in_the_day_of_waiting_counts_as_that_of_whoever_reset_the_account(
        int confirmed, int act, bool isRefused)
    {
        var account = Confirmed("chao").OpenedBy(Amina, Hour(0)).Confirmed(Hour(confirmed), resetAt: Hour(0));
        Assert.Equal((isRefused, false), (IsRefused(Amina), IsRefused(Brian)));

        bool IsRefused(AdminAccount second) =>
            ApprovalRule.RefusalOf(ApprovalPolicy.Strict, account, ActTime.At(Hour(act)), second) is not null;
    }

    private static DateTimeOffset Hour(int number) => DateTimeOffset.UnixEpoch.AddHours(number);

    private static AdminAccount Confirmed(string id) => new(new ActorId(id), []);
}
