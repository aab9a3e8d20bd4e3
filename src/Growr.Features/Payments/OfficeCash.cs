using Growr.Actors.Payments;

namespace Growr.Features.Payments;

/// <summary>The organization's own cash in one currency, out of which it pays loans out.</summary>
/// <param name="Withdrawn">Drawn from the bank so far.</param>
/// <param name="Deposited">Brought back to the bank so far.</param>
internal sealed record OfficeCash(Money Withdrawn, Money Deposited)
{
    /// <summary>
    /// In the answer to an entry that is dated over seven days back: the ID for `confirmCashEntry`, until which it does
    /// not count. Otherwise null, as always under the approval policy BASIC.
    /// </summary>
    public string? ProposalId { get; init; }

    public static async Task<OfficeCash> ReadAsync(Call call, Currency currency)
    {
        var office =
            await call.Node.Entities.Query<CashFloatView>(new CashFloatQueries.GetCashFloat(call.FloatOf(null)));
        return new(CashFloat.Sum(office?.Withdrawals ?? [], currency), CashFloat.Sum(office?.Deposits ?? [], currency));
    }
}
