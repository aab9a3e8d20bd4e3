using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>
/// Whether a withdrawal looks like a typing mistake, so that a person can be asked before it is entered. Null if it
/// looks usual.
/// </summary>
/// <param name="Amount">The amount that was typed.</param>
[Named("withdrawalCheck"), Needs(Act.MoveLoans)]
internal sealed record CheckWithdrawal(Money Amount) : Query<UnusualAmount?>
{
    /// <summary>Cash is drawn for payouts, so more than can be paid out is mostly a typing mistake.</summary>
    public async Task<UnusualAmount?> FindAsync(Call call)
    {
        var accounts = await Task.WhenAll(call.Get<LoanLookup>().ProjectKeys(call.Tenant)
            .Select(key => call.Node.Funding.Find(call.Tenant, key)));
        var most = accounts.Where(funds => funds is { IsClosed: false } && funds.Currency == Amount.Currency)
            .Aggregate(Money.Zero(Amount.Currency), (sum, funds) => sum + funds!.FreeToLend() + funds!.Reserved);
        return Amount > most ? new(AmountDoubt.AboveCapital, most) : null;
    }

    protected override Task<UnusualAmount?> RunAsync(Call call) => FindAsync(call);
}
