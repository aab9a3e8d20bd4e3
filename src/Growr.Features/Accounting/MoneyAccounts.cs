using Growr.Actors.Accounting;
using Growr.Actors.Payments;
using Growr.Features.Tenancy;

namespace Growr.Features.Accounting;

/// <summary>Reads the accounts of money without replaying loans.</summary>
internal sealed class MoneyAccounts : IMoneyAccounts
{
    public async Task<Money> BalanceAsync(Call call, LedgerAccount account, Currency currency, DateOnly day) =>
        (await LinesAsync(call, day))
        .Where(line => line.Account == account && line.Amount.Currency == currency)
        .Aggregate(Money.Zero(currency), (sum, line) => sum + line.Amount);

    /// <summary>The lines up to a value date. Only those of the accounts of money are complete.</summary>
    public static async Task<IEnumerable<PostingLine>> LinesAsync(Call call, DateOnly? until)
    {
        var ofLoans =
            from sum in new PaymentFilter { Status = PaymentStatus.Confirmed, UntilOn = until }
                .SumsIn(await call.Node.ListsAsync(call.OwnTenant))
            select new PostingLine(LedgerAccount.Of(sum.Rail, sum.BankAccount), sum.Direction.Signed(sum.Amount));
        var others = await call.Get<Ledger>().OthersAsync(call.Organization);
        // Repayments with held money are in the sums, but have brought nothing.
        var moved =
            from entry in others.Cash
            where entry is { Status: CashEntryStatus.Posted, Facts.Kind: CashEntryKind.HeldRepayment }
                && !(entry.Facts.On > until)
            select new PostingLine(LedgerAccount.Of(entry.Facts.Account), -entry.Facts.Amount);
        return ofLoans.Concat(moved).Concat(
            others.Present().Where(placed => !(placed.Posting.On > until)).SelectMany(placed => placed.Posting.Lines));
    }
}
