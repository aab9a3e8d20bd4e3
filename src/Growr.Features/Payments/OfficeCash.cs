using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>The organization's own cash in one currency, out of which it pays loans out.</summary>
/// <param name="Withdrawn">Drawn from the bank so far.</param>
/// <param name="Deposited">Brought back to the bank so far.</param>
internal sealed record OfficeCash(Money Withdrawn, Money Deposited)
{
    /// <summary>
    /// In the answer to an entry that is dated over seven days back: the ID for `confirmCashEntry`, until which it does
    /// not count. Otherwise null.
    /// </summary>
    public string? ProposalId { get; init; }

    /// <summary>An admin who works alone has no other cash box, unless she asks for one.</summary>
    public static bool IsOwnBox(Call call) =>
        call.May(Act.MoveLoans) && call.Organization.ApprovalPolicy == ApprovalPolicy.Sole;

    /// <summary>Call it for a payment that asks for the office's cash box.</summary>
    /// <exception cref="RefusedError">FORBIDDEN where a second person must count what reaches the office.</exception>
    public static void RequireAccess(Call call)
    {
        if (!IsOwnBox(call))
            throw new RefusedError(
                Codes.Forbidden, "Only an admin who works alone can use the cash box of the office directly.");
    }

    public static async Task<OfficeCash> ReadAsync(Call call, Currency currency)
    {
        var office =
            await call.Node.Entities.Query<CashFloatView>(new CashFloatQueries.GetCashFloat(call.FloatOf(null)));
        return new(CashFloat.Sum(office?.Withdrawals ?? [], currency), CashFloat.Sum(office?.Deposits ?? [], currency));
    }
}
