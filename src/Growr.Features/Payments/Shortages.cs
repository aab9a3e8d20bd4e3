using Growr.Actors.Accounting;
using Growr.Actors.Payments;
using Growr.Features.Tenancy;

namespace Growr.Features.Payments;

/// <summary>Only money that was there can be missing.</summary>
internal static class Shortages
{
    /// <summary>Runs again at the confirmation, because other entries may have taken the money since.</summary>
    /// <exception cref="RefusedError">VALIDATION.</exception>
    public static async Task RequireHeldAsync(Call call, CashFacts facts, ActorId? holder)
    {
        if (facts.Kind != CashEntryKind.Shortage)
            return;
        var currency = facts.Amount.Currency;
        var box = facts.Account == PaymentRail.Cash ? await CashBox.OpenAsync(call, holder, currency) : null;
        if (holder is null && box is { Balance: var cash } && facts.Amount > cash)
            throw RefusedError.Invalid("amount", $"The cash box of the office has only {cash}. Name the person who "
                + $"held the cash, or first enter how it came to the office.");
        foreach (var day in new[] { await call.TodayAsync(), facts.On }.Distinct())
        {
            var held = box?.BalanceOn(day) ?? await call.Get<IMoneyAccounts>()
                .BalanceAsync(call, LedgerAccount.Of(facts.Account, facts.BankAccount), currency, day);
            if (facts.Amount > held)
                throw RefusedError.Invalid("amount", $"Only {held} was there on {day:yyyy-MM-dd}. Check the amount "
                    + $"and the day, or first enter how the money came.");
        }
    }
}
