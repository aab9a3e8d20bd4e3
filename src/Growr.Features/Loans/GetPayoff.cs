using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>The amount that settles a loan on a day.</summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="On">The day, such as 2026-01-15; by default today.</param>
[Needs(Act.ReadLoans), ForKeys(ApiRight.ReadLoans)]
internal sealed record GetPayoff(LoanKey Key, DateOnly? On = null) : Query<Payoff?>
{
    protected override async Task<Payoff?> RunAsync(Call call)
    {
        await call.LoanAsync(Key);
        var today = await call.TodayAsync();
        var on = On ?? today;
        if (on < today || on > today.AddDays(DaysAheadMax))
            throw RefusedError.Invalid("on", $"The day must be today or at most {DaysAheadMax} days later.");
        return await call.Node.Lending.PayoffOn(call.Tenant, Key, on) is { } due ? new(Key, on, due.Payoff) : null;
    }

    private const int DaysAheadMax = 366;
}
