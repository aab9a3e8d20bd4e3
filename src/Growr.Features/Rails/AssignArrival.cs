using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Features.Rails;

/// <summary>
/// Books unmatched money as a repayment of a loan. If the loan cannot take it, it stays unmatched, and `doubt` says
/// why.
/// </summary>
/// <param name="Key">Key of the arrival.</param>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="ValueDate">The day from which it counts; by default the day the money moved.</param>
[Needs(Act.MoveLoans), Essential]
internal sealed record AssignArrival([property: Id] string Key, LoanKey LoanKey, DateOnly? ValueDate = null)
    : Command<ArrivedMoney>
{
    protected override async Task<ArrivedMoney> RunAsync(Call call)
    {
        var (money, loan) = (await call.ArrivalAsync(Key), await call.LoanAsync(LoanKey));
        await call.RequireNotEnteredAsync(money);
        var day = ValueDate ?? await call.Get<RailReports>().DayAsync(call.Tenant, money.At);
        var use = new ArrivalUse(LoanKey, loan.ProjectKey, await call.TodayAsync(), day);
        money = await call.ChangeAsync(new ArrivalCommands.Assign(call.ArrivalId(Key), call.Command, call.User, use));
        if (money.PaymentKey is { } payment)
            await call.ShownAsync(payment);
        await call.ShownAsync(LoanKey);
        return money;
    }
}
