using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.LoanEvents;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>Loans that the first release began: their events replay to what was stored, and go on by today's rules.</summary>
public sealed class ReleasedLoanTests
{
    private static readonly DateOnly On = new(2026, 1, 15);

    [Fact]
    public void Interest_that_was_lost_to_a_borrower_comes_back_with_the_next_payment()
    {
        // 600.00 at 24 % in 6 parts, paid back on the first day in two payments: the first release asked for interest that nobody had earned.
        var loan = Released(Paid("p1", "200.00"), Paid("p2", "400.00"));
        Assert.Equal((LoanStatus.Disbursed, true), (loan.Status, loan.Account!.Outstanding.IsPositive));
        Assert.Equal(Kesh("0.00"), loan.Account.PayoffOn(On));
        var ended = new LoanStories().Do(loan, new LoanCommands.EndDay(Id, new CommandId("end"), ActorId.System, On));
        Assert.Equal((LoanStatus.Repaid, true), (ended.Status, ended.Account!.IsRepaid));
    }

    [Fact]
    public void The_next_payment_puts_the_earlier_ones_right()
    {
        var loan = Released(Paid("p1", "200.00"));
        var after = new LoanStories().Do(
            loan,
            new LoanCommands.RegisterRepayment(
                Id,
                new CommandId("pay"),
                Admin,
                PaymentKey.From("p2"),
                Kesh("400.00"),
                On
            )
        );
        Assert.Equal(
            (LoanStatus.Repaid, Kesh("600.00"), Kesh("0.00")),
            (after.Status, after.Account!.Sum(one => one.PaidPrincipal), after.Account.Sum(one => one.PaidInterest))
        );
    }

    private static (string Key, string Amount) Paid(string key, string amount) => (key, amount);

    /// <summary>A loan as the first release left it: what it computed is in its events.</summary>
    private static Loan Released(params (string Key, string Amount)[] payments)
    {
        var stories = new LoanStories().WithEarlierBeginnings();
        _ = stories.Disbursed;
        var terms = new LoanTerms { Type = LoanType.Declining, InterestRate = RateE4.FromPercent(24) };
        var account = LoanAccount.Open(new LoanContract(terms, Kesh("600.00"), 6) { IsAsReleased = true }, On);
        var loan = stories
            .Events.Select(@event =>
                @event switch
                {
                    ReservationGranted e => e with { Terms = terms, IsByBalance = false },
                    LoanApplied e => e with { Terms = terms },
                    LoanDisbursed e => e with { On = On, CommitmentAmount = account.Commitment },
                    _ => @event,
                }
            )
            .Aggregate(Loan.Empty(Id), (state, @event) => state.Apply(@event));
        foreach (var (key, amount) in payments)
        {
            var payment = PaymentKey.From(key);
            account = account.Add(new AccountFact.Repaid(On, payment, Kesh(amount)));
            loan = loan.Apply(
                new RepaymentRegistered(
                    stories.Events[^1].Meta,
                    loan.Key,
                    payment,
                    Kesh(amount),
                    On,
                    account.Allocations[payment],
                    account.Outstanding,
                    []
                )
            );
        }
        return loan;
    }
}
