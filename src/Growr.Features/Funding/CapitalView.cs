using System.Collections.Immutable;
using Growr.Actors.Funding;
using Growr.Actors.Projects;

namespace Growr.Features.Funding;

/// <summary>The capital of a project.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Currency">Currency of all amounts.</param>
/// <param name="Available">Free to lend, without missing cash and costs; never below zero.</param>
/// <param name="Reserved">Reserved for payouts.</param>
/// <param name="Income">What borrowers paid beyond what they received, less the yield and cash-back that was
/// paid, and less losses that no deposit covers; never below zero.</param>
/// <param name="JuniorInPlace">The organization's own capital in the project.</param>
/// <param name="SeniorInPlace">Capital of others in the project.</param>
/// <param name="Sources">The sources of capital.</param>
/// <param name="IsClosed">True if the project has ended.</param>
/// <param name="Version">Version of the account; it grows with each change.</param>
/// <param name="Lost">Principal that was written off and has not come back, without imported loans.</param>
/// <param name="DepositsUsed">Risk deposits of borrowers that cover this loss.</param>
/// <param name="CashBackSetAside">Cash-back that was earned and not paid, or is promised to running loans.</param>
/// <param name="OutOfOrderRefunds">Money that went back in another order than the plan's, oldest first.</param>
/// <param name="MissingCash">Its share of shortages, and costs that investors bear.</param>
/// <param name="CostDebt">What investors' money has covered of that, and the organization owes them.</param>
/// <param name="Costs">Costs that the organization's own capital and income in the project have borne.</param>
internal sealed record CapitalView(ProjectKey ProjectKey, Currency Currency, Money Available, Money Reserved, Money Income, Money JuniorInPlace, Money SeniorInPlace,
    ImmutableArray<FundingSourceView> Sources, bool IsClosed, long Version, Money Lost, Money DepositsUsed,
    Money CashBackSetAside, ImmutableArray<OutOfOrderRefund> OutOfOrderRefunds, Money MissingCash, Money CostDebt,
    Money Costs)
{
    public static async Task<CapitalView> OfAsync(Call call, FundingView account)
    {
        var loans = await call.Get<FundedLoans>().SumsAsync(call.Tenant, account);
        var missing = account.MissingOrNone();
        var income = account.Income - Money.Min(account.Income, loans.Lost - loans.DepositsUsed + missing.Lost());
        var costs = Actors.Funding.CostDebt.BorneByLender(account, loans);
        return new(account.ProjectKey, account.Currency, account.FreeToLend(), account.Reserved, income,
            account.JuniorInPlace, account.SeniorInPlace, account.Sources, account.IsClosed, account.Version,
            loans.Lost, loans.DepositsUsed, loans.CashBack, account.OutOfOrder ?? [], missing.Total() - costs,
            Actors.Funding.CostDebt.Of(account, loans), costs);
    }
}
