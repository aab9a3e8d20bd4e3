using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Lending;

namespace Growr.Actors.Tests.Accounting;

/// <summary>One loan, the days on which things are entered for it, and its accounts.</summary>
internal sealed class BookedLoan(DateOnly first)
{
    public LoanStories Story { get; init; } = new();

    public Loan Loan { get; set; } = Loan.Empty(LoanStories.Id);

    public BookingCalendar Calendar { get; set; } = new([(0, first)], [], ProvisionTable.Kenya);

    public Func<CapitalAccruals>? Capital { get; set; }

    public DateOnly Today => Calendar.Today;

    // Events have the odd offsets.
    private long Offset => 2L * Story.Events.Count;

    public static BookedLoan Lent(LoanTerms terms, string amount, int duration, DateOnly on)
    {
        var booked = new BookedLoan(on);
        booked.Loan = booked.Story.Lent(terms, amount, duration, on);
        return booked;
    }

    /// <summary>The postings of a loan's events up to a day after all its plans, without valuations.</summary>
    public static List<Posting> AllOf(
        Loan loan, IEnumerable<ILoanEvent> events, Func<PaymentKey, (LedgerAccount?, string?)> wayOf)
    {
        var calendar = new BookingCalendar([(0, new(2026, 1, 12))], [], ProvisionTable.Kenya);
        var past = new PastLoan(loan.Id, BookedEvent.Of(events.Select(one => (1L, one)), calendar));
        return new LoanPostings(past, calendar, wayOf).Until(new(2100, 1, 1));
    }

    public BookedLoan On(DateOnly day)
    {
        Try(Story.End(day.AddDays(-1)));
        return Begin(day);
    }

    /// <summary>Goes to a day without ending the one before.</summary>
    public BookedLoan Begin(DateOnly day)
    {
        Calendar = Calendar with { Days = Calendar.Days.Add((Offset, day)) };
        return this;
    }

    public void Close(DateOnly until, bool isEarlierRelease = false) => Calendar = Calendar with
    {
        Closings = Calendar.Closings.Add(new(until, Offset, 0, Calendar.Table) { RetainsEarnings = !isEarlierRelease }),
    };

    public void CloseBeforeUpgrade(DateOnly until)
    {
        Close(until);
        var closing = Calendar.Closings[^1] with { HasEarlierJournal = true };
        Calendar = Calendar with { Closings = [.. Calendar.Closings[..^1], closing] };
    }

    public void Pay(string key, string amount, DateOnly? on = null) =>
        Loan = Story.Do(Loan, Story.Repay(key, amount, on ?? Today));

    public LoanCommands.ReverseRepayment Reversal(string key) =>
        new(Loan.Id, Story.NextId, LoanStories.Admin, new(key), "bounced");

    /// <summary>Gives a command, confirms what it proposes, and signs what it offers.</summary>
    /// <returns>False if it changes nothing.</returns>
    public bool Try(ILoanCommand command)
    {
        if (Story.Decide(Loan, command) is not Decision<ILoanEvent>.Accepted)
            return false;
        Loan = Story.Do(Loan, command);
        return Loan.Proposal is not null
            ? Try(new LoanCommands.ConfirmProposal(Loan.Id, Story.NextId, LoanStories.Other, Today))
            : Loan.Offer is null || Try(Story.SignPlan(Loan, Today));
    }

    public PastLoan Past() =>
        new(Loan.Id, BookedEvent.Of(Story.Events.Select((one, at) => (2L * at + 1, one)), Calendar));

    public List<Posting> Postings(DateOnly from, DateOnly until)
    {
        var all = new PortfolioPostings(Calendar, from, until) { Capital = Capital?.Invoke() };
        var own = all.Of(Past(), _ => (LedgerAccount.Bank, null));
        return [.. own.Concat(all.Valuations()).Where(one => one.On >= from)];
    }

    /// <summary>What has come to an account; by default since the beginning and until today.</summary>
    public decimal Of(LedgerAccount account, DateOnly? until = null, DateOnly from = default) =>
        Postings(from, until ?? Today).SelectMany(one => one.Lines).Where(line => line.Account == account)
            .Sum(line => line.Amount.MinorUnits / 100m);

    public string Journal(DateOnly until) => string.Join('\n',
        Postings(default, until).SelectMany(one => one.Lines.Select(line => $"{one.On:O} {one.Text} {line}")));
}
