using Growr.Actors.Funding;
using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>
/// What each intent is owed on a day, and how much of it the project's cash covers. Investors see only their own
/// intents, without the project's cash. Null if there is nothing that you may see.
/// </summary>
[Needs(Act.HandleFunding)]
internal sealed record PlanRepayment(ProjectKey ProjectKey, DateOnly? AsOf = null) : Query<RepaymentPlanView?>
{
    protected override async Task<RepaymentPlanView?> RunAsync(Call call)
    {
        if (call.Scope == Scope.OwnOrganization)
            return await call.FindAccountAsync(ProjectKey) is { } own ? await OfOfficeAsync(call, own) : null;
        return await call.FindAnyAccountAsync(ProjectKey) is var (tenant, account)
            && account.IntentsOf(call.User) is { Count: > 0 } intents
            ? RepaymentPlanView.OwnOf(
                ProjectKey, PlanOf(account, await call.Get<FundedLoans>().SumsAsync(tenant, account)), intents)
            : null;
    }

    private async Task<RepaymentPlanView> OfOfficeAsync(Call call, FundingView account)
    {
        var loans = await call.Get<FundedLoans>().SumsAsync(call.Tenant, account);
        var income = OwnIncome.ToTake(account, await call.WithIncomeClauseAsync(account, loans));
        return RepaymentPlanView.Of(ProjectKey, PlanOf(account, loans)) with
        {
            IncomeToTake = income.IsPositive && await call.CostDebtAsync() is null
                ? income
                : Money.Zero(account.Currency),
        };
    }

    private RepaymentPlan PlanOf(FundingView account, LoanSums loans)
    {
        var today = loans.On;
        return AsOf < today.AddYears(-YearsMax) || AsOf > today.AddYears(YearsMax)
            ? throw RefusedError.Invalid("asOf", $"The day can be at most {YearsMax} years from today.")
            : CostDebt.PlanOf(account, AsOf ?? today, loans);
    }

    private const int YearsMax = 50;
}
