using Growr.Actors.Payments;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Payments;

/// <summary>550 are entered as the 10th entry, and reversed two days later as the 20th.</summary>
public sealed class MistakeTests
{
    private static readonly EnteredMoney Wrong =
        new("wrong", "ann", IsIncoming: true, Kes(550), Today, "FT1", EnteredAt: 10) { IsReversed = true };
    private static readonly Mistake Reversed = new(Wrong, ReversedAt: 20, MovedBy: Today.AddDays(2));
    private static readonly EnteredMoney Other = new("other", "ben", true, Kes(900), Today.AddDays(7), "FT2", 30);

    [Theory]
    [InlineData("ben", 900, 7, "ft 1", 30, true)]
    [InlineData("ann", 550, -30, "FT1", 5, false)]
    [InlineData("ann", 550, 0, "FTI", 5, true)]
    [InlineData("ann", 900, 0, "FT2", 15, false)]
    [InlineData("ann", 900, 0, "FT2", 30, false)]
    [InlineData("ann", 900, 2, null, 30, false)]
    [InlineData("ann", 550, 2, null, 30, true)]
    [InlineData("ann", 550, 3, null, 30, false)]
    [InlineData("ben", 550, 0, null, 30, true)]
    [InlineData("ben", 550, 0, null, 15, false)]
    [InlineData("ben", 550, 1, null, 30, false)]
    [InlineData("ben", 900, 0, null, 30, false)]
    public void The_right_entry_is_told_from_other_money(
        string owner, int amount, int daysLater, string? proof, int enteredAt, bool replaces)
    {
        var entry = new EnteredMoney("right", owner, true, Kes(amount), Today.AddDays(daysLater), proof, enteredAt);

        Assert.Equal(replaces, Mistake.Uncorrected([Reversed], [Wrong, entry]) is []);
    }

    [Theory]
    [InlineData(true, null, null, true)]
    [InlineData(true, null, "FT2", false)]
    [InlineData(false, "FT1", null, true)]
    public void Only_cash_and_money_that_goes_out_can_be_entered_again_with_another_amount_and_no_reference(
        bool isIncoming, string? wrongProof, string? proof, bool replaces)
    {
        var wrong = Wrong with { IsIncoming = isIncoming, Proof = wrongProof };
        var entry = new EnteredMoney("right", "ann", isIncoming, Kes(900), Today.AddDays(2), proof, EnteredAt: 30);

        Assert.Equal(replaces, Mistake.Uncorrected([Reversed with { Entry = wrong }], [wrong, entry]) is []);
    }

    [Fact]
    public void Money_that_goes_the_other_way_replaces_nothing() =>
        Assert.Single(Mistake.Uncorrected([Reversed], [Other with { Proof = "FT1", IsIncoming = false }]));

    [Fact]
    public void Cash_that_is_entered_again_replaces_only_the_payment_that_it_names()
    {
        var second = Reversed with { Entry = Wrong with { Key = "second", EnteredAt = 5, Amount = Kes(70) } };
        var again = Other with { Owner = "ann", On = Today, Proof = null, Replaces = "wrong" };

        Assert.Equal([second], Mistake.Uncorrected([second, Reversed], [Wrong, second.Entry, again]));
    }

    [Fact]
    public void Of_two_members_who_paid_alike_the_one_who_is_not_entered_again_stays()
    {
        var bens = Reversed with { Entry = Wrong with { Key = "bens", Owner = "ben", Proof = null, EnteredAt = 11 } };
        var again = bens.Entry with { Key = "again", EnteredAt = 30, IsReversed = false };

        Assert.Equal([Reversed], Mistake.Uncorrected([Reversed, bens], [Wrong, bens.Entry, again]));
    }

    [Theory]
    [InlineData(550, 0, 550, 0, "second")]
    [InlineData(550, 30, 550, 30, "wrong")]
    [InlineData(2000, 0, 2000, 0, "wrong")]
    [InlineData(45, 30, 35, 0, "second")]
    [InlineData(2000, 0, 2550, 0, "")]
    public void Of_two_mistakes_with_one_reference_an_entry_replaces_the_one_that_it_is_most_like_or_their_sum(
        int secondAmount, int secondDaysLater, int amount, int daysLater, string left)
    {
        var second = Reversed with
        {
            Entry = Wrong with { Key = "second", Amount = Kes(secondAmount), On = Today.AddDays(secondDaysLater) },
        };
        var again = new EnteredMoney("again", "ann", true, Kes(amount), Today.AddDays(daysLater), "FT1", 30);

        var open = Mistake.Uncorrected([Reversed, second], [Wrong, second.Entry, again]);

        Assert.Equal(left, string.Concat(open.Select(mistake => mistake.Entry.Key)));
    }

    [Fact]
    public void A_second_mistake_takes_the_place_of_the_first()
    {
        var second = Reversed with { Entry = Wrong with { Key = "second", EnteredAt = 30 }, ReversedAt = 40 };

        Assert.Equal([second], Mistake.Uncorrected([Reversed, second], [Wrong, second.Entry]));
    }
}
