using Growr.Actors.Funding;
using Growr.Actors.Lending;

namespace Growr.Features.Funding;

/// <summary>How risk deposits cover the losses of a project, and what is left to return.</summary>
internal static class DepositUse
{
    /// <summary>Null if the account has the deposits that cover its losses now.</summary>
    public static async Task<LoanSums?> SumsIfDepositsDifferAsync(this Call call, FundingView account)
    {
        var loans = await call.Get<FundedLoans>().SumsAsync(call.Tenant, account);
        return loans.DepositsUsed == (account.DepositsUsed ?? Money.Zero(account.Currency)) ? null : loans;
    }

    /// <summary>Gives them to the account, once the return of a deposit is granted.</summary>
    public static async Task UseDepositsAsync(this Call call, ProjectKey project)
    {
        var account = (await call.Node.Funding.Find(call.Tenant, project))!;
        if (RepeatedCommand.IsRunning || await call.SumsIfDepositsDifferAsync(account) is not { } loans)
            return;
        var id = new CommandId($"deposits:{account.Version}:{loans.DepositsUsed.MinorUnits}:{loans.On.DayNumber}");
        (await call.Node.Funding.Send(new FundingCommands.UseDeposits(
            call.FundsOf(project), id, ActorId.System, loans.DepositsUsed, loans.On))).OrThrow();
    }

    /// <exception cref="RefusedError">The project has not ended, or its losses have left less.</exception>
    public static async Task CheckDepositReturnAsync(this Call call, LoanView loan, Money amount)
    {
        if (!loan.RiskDeposit.IsPositive) return;
        var account = (await call.Node.Funding.Find(call.Tenant, loan.ProjectKey))!;
        var loans = await call.Get<FundedLoans>().SharingWithAsync(loan);
        if (RiskDeposits.ReturnFault(loans, loan.Key, amount, account.IsClosed) is { } fault)
            throw new RefusedError(fault);
    }
}
