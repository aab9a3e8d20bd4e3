using CsCheck;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Tests.Lending.LoanStories;
using static Growr.Actors.Tests.Lending.SixInstalments;

namespace Growr.Actors.Tests.Lending;

public sealed class DivisionTests
{
    private static readonly LoanDebts A =
        new(new("a"), [(Day(2, 15), Kesh("100")), (Day(3, 15), Kesh("100"))], Kesh("500"));
    private static readonly LoanDebts B = new(new("b"), [(Day(3, 1), Kesh("50"))], Kesh("300"));

    [Theory]
    [InlineData("0", "0", "0", "0", "0")]
    [InlineData("80", "0", "80", "0", "0")]
    [InlineData("120", "0", "100", "20", "0")]
    [InlineData("200", "0", "150", "50", "0")]
    [InlineData("400", "0", "200", "50", "150")]
    [InlineData("120", "120", "0", "120", "0")]
    [InlineData("150", "20", "100", "50", "0")]
    [InlineData("600", "600", "200", "300", "100")]
    [InlineData("90", "120", "0", "90", "0")]
    [InlineData("90", "-30", "90", "0", "0")]
    public void Money_pays_the_loan_that_it_names_and_then_the_oldest_debt_and_the_rest_is_held(
        string amount, string namedForB, string toA, string toB, string held)
    {
        var division = Division.Of(Kesh(amount), [B, A], new Dictionary<LoanKey, Money> { [B.Key] = Kesh(namedForB) });

        LoanShare[] expected = [new(A.Key, Kesh(toA)), new(B.Key, Kesh(toB))];
        Assert.Equal(expected.Where(part => part.Amount.IsPositive), division.Parts);
        Assert.Equal(Kesh(held), division.Held);
    }

    [Fact]
    public void Nothing_is_lost_no_loan_is_overpaid_and_nothing_is_held_while_something_is_due()
    {
        var money = Gen.Long[0, 900].Select(units => new Money(units, Kes));
        var debts = Gen.Select(Gen.Int[1, 5], money, (month, amount) => (Day(month, 1), amount)).Array[0, 4];
        Gen.Select(Gen.Select(debts, money, money).Array[0, 4], money).ForAll((drawn, amount) =>
        {
            var loans = drawn.Select((one, at) => new LoanDebts(new($"{at}"), [.. one.Item1.Order()], one.Item2))
                .ToList();
            var named = loans.Take(1).ToDictionary(loan => loan.Key, _ => drawn[0].Item3);

            var division = Division.Of(amount, loans, named);

            Assert.Equal(amount, division.Parts.Aggregate(division.Held, (sum, part) => sum + part.Amount));
            Assert.False(division.Held.IsNegative);
            Assert.All(loans, loan => Assert.InRange(
                division.Parts.SingleOrDefault(part => part.LoanKey == loan.Key)?.Amount.MinorUnits ?? 0,
                division.Held.IsZero ? 0 : Money.Min(loan.AllDue, loan.Payoff).MinorUnits, loan.Payoff.MinorUnits));
        });
    }

    [Fact]
    public void A_loan_asks_for_what_was_due_without_later_late_fees_and_for_instalments_that_are_about_to_be()
    {
        var loan = Lent(WithLateFee).On(Day(4, 20)).Loan;

        Assert.Equal([(Day(2, 15), Kesh("2120"))], LoanDebts.Of(loan, Day(2, 10), dueBy: Day(2, 28))!.Due);
        Assert.Equal([(Day(2, 15), Kesh("2420"))], LoanDebts.Of(loan, Day(3, 10), dueBy: Day(3, 14))!.Due);
        Assert.Equal(Kesh("4540"), LoanDebts.Of(loan, Day(3, 10), dueBy: Day(3, 15))!.AllDue);
        Assert.Null(LoanDebts.Of(loan, Day(1, 14), dueBy: Day(2, 28)));
    }

    [Fact]
    public void A_part_of_the_same_money_is_left_out_also_if_it_has_repaid_the_loan()
    {
        var booked = Lent(InterestFree).On(Day(2, 15));
        var repaid = booked.Story.Do(booked.Loan, booked.Story.Repay("part", "12000", Day(2, 15)));

        Assert.Null(LoanDebts.Of(repaid, Day(2, 15), Day(2, 28)));
        var debts = LoanDebts.Of(repaid, Day(2, 15), Day(2, 28), except: new("part"))!;
        Assert.Equal((Kesh("2000"), Kesh("12000")), (debts.AllDue, debts.Payoff));
    }
}
