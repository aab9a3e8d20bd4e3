using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>Proposes to write off a loan; another admin must confirm it.</summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
/// <param name="IsEarly">True if the loss is already certain, for example after the borrower's death. Otherwise the
/// loan must be in default, and later than its `writeOffAfterDays`.</param>
/// <param name="ValueDate">The day from which it counts; by default the business date of the confirmation. Later
/// payments become recoveries. If its month is closed, the loss is posted on the first open day.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record WriteOffLoan(LoanKey Key, string Reason, bool IsEarly = false, DateOnly? ValueDate = null)
    : Command<LoanView>
{
    // The value date can be in a closed month, because the day of a death decides the debt.

    protected override async Task<LoanView> RunAsync(Call call)
    {
        var reason = await call.ReasonAsync(Key, Reason);
        return await call.DecideAsync(Key, (id, today) =>
            new LoanCommands.ProposeWriteOff(id, call.Command, call.User, today, reason)
            {
                IsEarly = IsEarly,
                ValueDate = ValueDate,
            });
    }
}
