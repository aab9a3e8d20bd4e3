using Growr.Actors.Accounting;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>On 1 March, one instalment of 109 is overdue, with a late fee of 5.</summary>
public sealed class DayOrderTests
{
    private readonly BookedLoan _books = BookedLoan.Lent(Terms, "600", 6, PaidOutOn).On(new(2026, 3, 1));

    [Theory]
    [InlineData("waive pay lose")]
    [InlineData("waive lose pay")]
    [InlineData("pay lose waive")]
    [InlineData("lose pay waive")]
    [InlineData("lose waive pay")]
    public void The_order_of_entry_changes_no_account(string order)
    {
        foreach (var step in order.Split(' '))
            Assert.True(_books.Try(step switch
            {
                "waive" => Waiver(WaivedCharge.Principal, "100"),
                "pay" => _books.Story.Repay("p", "123", _books.Today),
                _ => new ProposeWriteOff(Id, _books.Story.NextId, Admin, _books.Today, "gone") { IsEarly = true },
            }));
        Assert.Equal((500, 0), (_books.Of(LedgerAccount.Losses), _books.Of(LedgerAccount.Recoveries)));
    }

    [Theory]
    [InlineData(WaivedCharge.Penalty)]
    [InlineData(WaivedCharge.Principal)]
    public void A_waiver_after_the_payoff_of_its_day_becomes_credit(WaivedCharge charge)
    {
        _books.Pay("all", "659");
        Assert.True(_books.Try(Waiver(charge, "5")));
        Assert.Equal((LoanStatus.Repaid, Kesh("5")), (_books.Loan.Status, _books.Loan.Account!.CreditBalance));
    }

    private ProposeCorrection Waiver(WaivedCharge charge, string amount) =>
        _books.Story.Correct(new(CorrectionKind.Waive) { Charge = charge, Amount = Kesh(amount) }, _books.Today);
}
