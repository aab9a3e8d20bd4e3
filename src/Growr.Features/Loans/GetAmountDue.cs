using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// What a loan was due on a day, without later payments and late charges; null if it was not running then.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="On">The day, such as that of a transfer that is entered late. Not in the future.</param>
[Needs(Act.MoveLoans)]
internal sealed record GetAmountDue(LoanKey Key, DateOnly On) : Query<AmountDue?>
{
    protected override async Task<AmountDue?> RunAsync(Call call)
    {
        await call.LoanAsync(Key);
        if (On > await call.TodayAsync())
            throw RefusedError.Invalid("on", "This day is in the future.");
        var id = call.IdOf(Key);
        var loan = call.Node.Journal.ReadOf([id], long.MaxValue)
            .Aggregate(Loan.Empty(id), (before, stored) => before.Apply((ILoanEvent)stored.Event));
        return LoanViews.DueOn(loan, On) is { } then ? new(then.Due, then.Next) : null;
    }
}

/// <summary>What a borrower had to pay on a day.</summary>
/// <param name="Amount">All that was due or overdue.</param>
/// <param name="NextInstalment">What was unpaid of the oldest open instalment; null if there was none.</param>
internal sealed record AmountDue(Money Amount, Money? NextInstalment);
