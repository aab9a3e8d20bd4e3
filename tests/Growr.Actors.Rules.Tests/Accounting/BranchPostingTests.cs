using Growr.Actors.Accounting;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Lending;
using static Growr.Actors.Accounting.LedgerAccount;
using static Growr.Actors.Tests.Accounting.AccrualTests;

namespace Growr.Actors.Tests.Accounting;

public sealed class BranchPostingTests
{
    [Fact]
    public void A_loan_takes_its_balances_to_another_branch_and_leaves_its_income()
    {
        var loan = ThreeMonths().On(Day(2, 15));
        loan.Pay("first", "4120");
        var january = loan.Journal(Day(1, 31));

        Move(loan.On(Day(3, 1)), to: 2);
        loan.On(Day(3, 15)).Pay("second", "4120");

        Assert.Equal(january, loan.Journal(Day(1, 31)));
        Assert.All([Loans, Accrued, Allowance], account => Assert.Equal(0, In(loan, 0, account)));
        Assert.Equal((4000m, -180m, -60m), (In(loan, 2, Loans), In(loan, 0, Interest), In(loan, 2, Interest)));
        Assert.Equal((7980m, -7980m), (In(loan, 0, BetweenBranches), In(loan, 2, BetweenBranches)));
    }

    [Fact]
    public void A_move_that_is_corrected_on_its_day_leaves_no_posting()
    {
        var loan = ThreeMonths().On(Day(2, 1));

        Move(loan, to: 2);
        Assert.False(loan.Try(Command(loan, 2)));
        Move(loan, to: 0);

        Assert.Equal(ThreeMonths().On(Day(3, 1)).Journal(Day(3, 1)), loan.On(Day(3, 1)).Journal(Day(3, 1)));
    }

    [Fact]
    public void Moves_change_no_balance_of_the_whole_and_a_branch_adds_up_wherever_its_period_is_cut()
    {
        foreach (var seed in Enumerable.Range(1, 200))
        {
            var (dice, moved, stayed) = (new Random(seed), ThreeMonths(), ThreeMonths());
            for (var step = 0; step < 8; step++)
            {
                var day = moved.Today.AddDays(dice.Next(1, 40));
                var amount = dice.Next(3) == 0 ? $"{dice.Next(1, 1500)}" : null;
                foreach (var loan in (BookedLoan[])[moved.On(day), stayed.On(day)])
                    if (amount is not null)
                        loan.Pay($"p{step}", amount);
                moved.Try(Command(moved, dice.Next(3)));
            }
            var cut = Day(1, 15).AddDays(dice.Next(moved.Today.DayNumber - Day(1, 15).DayNumber));

            foreach (var account in (LedgerAccount[])[Loans, Accrued, Suspended, Allowance, Interest, BetweenBranches])
            {
                Assert.Equal(stayed.Of(account), moved.Of(account));
                Assert.Equal(In(moved, 1, account),
                    In(moved, 1, account, until: cut) + In(moved, 1, account, from: cut.AddDays(1)));
            }
            Assert.Equal(moved.Of(Loans), In(moved, moved.Loan.Branch, Loans));
        }
    }

    private static void Move(BookedLoan loan, int to) => Assert.True(loan.Try(Command(loan, to)));

    private static LoanCommands.SetBranch Command(BookedLoan loan, int branch) =>
        new(loan.Loan.Id, loan.Story.NextId, LoanStories.Admin, branch, loan.Today);

    private static decimal In(
        BookedLoan loan, int branch, LedgerAccount account, DateOnly? until = null, DateOnly from = default) => loan
        .Postings(from, until ?? loan.Today).Where(posting => posting.Branch == branch)
        .SelectMany(posting => posting.Lines).Where(line => line.Account == account)
        .Sum(line => line.Amount.MinorUnits / 100m);
}
