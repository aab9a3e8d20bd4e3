using Growr.Actors.Funding;
using Growr.Actors.Lending;

namespace Growr.Features.Funding;

/// <summary>How risk deposits cover the losses of a project, and what is left to return.</summary>
internal static class DepositUse
{
    /// <summary>Gives the account the deposits that cover its losses now. A refund does this by itself.</summary>
    public static async Task UseDepositsAsync(this Call call, FundingView account)
    {
        var loans = await call.Get<FundedLoans>().SumsAsync(call.Tenant, account);
        var id = new CommandId($"deposits:{account.Version}:{loans.DepositsUsed.MinorUnits}:{loans.On.DayNumber}");
        if (loans.DepositsUsed != (account.DepositsUsed ?? Money.Zero(account.Currency)))
            (await call.Node.Funding.Send(new FundingCommands.UseDeposits(
                call.FundsOf(account.ProjectKey), id, ActorId.System, loans.DepositsUsed, loans.On))).OrThrow();
    }

    /// <exception cref="RefusedError">The project has not ended, or its losses have left less.</exception>
    public static async Task CheckDepositReturnAsync(this Call call, LoanView loan, Money amount)
    {
        if (!loan.RiskDeposit.IsPositive) return;
        var account = (await call.Node.Funding.Find(call.Tenant, loan.ProjectKey))!;
        var loans = await call.Get<FundedLoans>().SharingWithAsync(loan);
        if (RiskDeposits.ReturnFault(loans, loan.Key, amount, account.IsClosed) is { } fault)
            throw new RefusedError(fault);
        await call.UseDepositsAsync(account);
    }
}
