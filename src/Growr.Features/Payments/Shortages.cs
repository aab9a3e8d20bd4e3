using Growr.Actors.Accounting;
using Growr.Actors.Payments;
using Growr.Features.Tenancy;

namespace Growr.Features.Payments;

/// <summary>Money that is missing. An admin can enter only as much as was there.</summary>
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

    /// <summary>Whether the office's cash book has posted this shortage, on any day.</summary>
    public static async Task<bool> IsPostedAsync(Call call, CashFacts shortage) =>
        await FindAsync(call, shortage, CashEntryStatus.Posted) is not null;

    /// <returns>ILLEGAL_STATE if the office's cash book has posted the same money as a shortage; otherwise null.
    /// </returns>
    public static async Task<RefusedError?> PostedAsMissingAsync(Call call, Func<CashFacts, bool> isSameMoney) =>
        (await CashBook.OfAsync(call.Node, call.FloatOf(null))).Any(entry =>
            entry is { Status: CashEntryStatus.Posted, Facts.Kind: CashEntryKind.Shortage } && isSameMoney(entry.Facts))
            ? new RefusedError(Codes.IllegalState,
                "The money with this reference is posted as missing. First reverse that entry in the cash book.")
            : null;

    /// <summary>Posts a shortage that admins have agreed on, unless it is posted already.</summary>
    public static async Task PostAsync(Call call, CashFacts shortage, ActorId proposedBy)
    {
        if (await IsPostedAsync(call, shortage))
            return;
        if (await FindAsync(call, shortage, CashEntryStatus.Proposed) is null)
            (await call.Node.Entities.Send(new CashFloatCommands.ProposeEntry(call.FloatOf(null), new(Ids.NewRandom()),
                proposedBy, Ids.NewRandom(), shortage, await call.TodayAsync()))).OrThrow();
        var proposed = await FindAsync(call, shortage, CashEntryStatus.Proposed)
            ?? throw new RefusedError(CashProposals.Gone);
        await CashBook.DecideAsync(call, proposed, isConfirmed: true);
    }

    private static async Task<CashEntry?> FindAsync(Call call, CashFacts shortage, CashEntryStatus status) =>
        (await CashBook.OfAsync(call.Node, call.FloatOf(null))).FirstOrDefault(entry =>
            entry is { Facts: { Kind: CashEntryKind.Shortage } facts } && entry.Status == status
            && facts.Account == shortage.Account && facts.Amount == shortage.Amount
            && Reference.IsSame(facts.Reference, shortage.Reference));
}
