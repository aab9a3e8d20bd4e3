using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

public sealed class CorrectionPropertyTests
{
    [Fact]
    public void After_any_corrections_the_accounts_have_the_loan_and_closed_months_stay() => Worlds.Play(300, seed =>
    {
        var random = new Random(seed);
        var books = new BookedLoan(PaidOutOn);
        books.Story.Clauses = new(false, false) { ExplainsPrepayment = random.Next(2) == 0 };
        if (random.Next(2) == 0)
            books.Story.WithEarlierBeginnings();
        var terms = Terms with
        {
            Type = random.Next(2) == 0 ? LoanType.Flat : LoanType.Declining,
            EarlySettlementRebate = (EarlySettlementRebate)random.Next(3),
            CashBackRate = RateE4.Zero,
        };
        books.Loan = books.Story.Lent(terms, "6000", 6, PaidOutOn);
        var closed = new Dictionary<DateOnly, string>();
        for (var step = 0; step < 25; step++)
        {
            if (random.Next(2) == 0)
                books.On(books.Today.AddDays(random.Next(1, 25)));
            var monthEnd = books.Today.AddDays(-books.Today.Day);
            if (random.Next(6) == 0 && closed.TryAdd(monthEnd, books.Journal(monthEnd)))
                books.Close(monthEnd);
            books.Try(AnyCommand(books, random));
            var past = books.Past().GoTo(books.Today).State;
            Assert.Equal(LoanBalances.Of(books.Loan, books.Today), LoanBalances.Of(past, books.Today));
        }
        Assert.All(closed, month => Assert.Equal(month.Value, books.Journal(month.Key)));
    });

    private static ILoanCommand AnyCommand(BookedLoan books, Random random)
    {
        var story = books.Story;
        var account = books.Loan.Account!;
        var today = books.Today;
        var day = today.AddDays(-random.Next(2) * random.Next(50));
        var dueOn = account.Instalments.LastOrDefault(row => row.PayBy < today)?.PayBy ?? today;
        var pause = account.Pauses.FirstOrDefault() ?? new(day, day.AddDays(40));
        var payments = books.Loan.Receipts.Count;
        return random.Next(11) switch
        {
            0 => story.Repay($"p{payments}", "1090", day),
            1 => story.Repay($"p{payments}", (account.PayoffOn(today) - Kesh("100")).ToDecimalString(), today),
            2 => books.Reversal($"p{random.Next(payments)}"),
            3 => story.Plan(account.Terms with { InterestRate = RateE4.Zero, Penalty = new() }, 8),
            4 => Correct(new(CorrectionKind.UndoPlan)),
            5 => Correct(new(account.Pauses.IsEmpty ? CorrectionKind.Pause : CorrectionKind.UndoPause)
            {
                FromOn = pause.FromOn,
                UntilOn = pause.UntilOn,
            }),
            6 or 7 when account.IsStopped => Correct(new(CorrectionKind.UndoWriteOff)),
            6 or 7 => new ProposeWriteOff(Id, story.NextId, Admin, today, "died") { IsEarly = true, ValueDate = day },
            8 => new NoteMeeting(Id, story.NextId, Agent, new(today, null)),
            9 => new MoveDueDate(Id, story.NextId, Admin, dueOn, dueOn.AddDays(2)),
            _ => Correct(new(CorrectionKind.Waive)
            {
                Charge = (WaivedCharge)random.Next(3),
                Amount = Kesh("5"),
                ValueDate = day,
            }),
        };

        ProposeCorrection Correct(LoanCorrection correction) => story.Correct(correction, today);
    }
}
