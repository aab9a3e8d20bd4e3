using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Loans;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails;

/// <summary>Takes a borrower who is erased out of what is kept about money that has found no loan.</summary>
internal sealed class ErasedPayers(
    PayoutTargets targets, AccountsStore accountsStore, LoanLookup lookup, RailReports reports) : IBorrowerData
{
    /// <summary>The money stays on the list, and can still be given back by its reference.</summary>
    public async Task EraseAsync(User borrower)
    {
        var (store, tenant) = (accountsStore, borrower.Tenant.Value);
        var rows = await store.DoAsync(db =>
            db.RailItems.AsNoTracking().Where(row => row.TenantId == tenant && row.Payer != null).ToListAsync());
        foreach (var own in rows)
            if (await NamesAsync(reports.PayerOf(own)!, borrower))
                await store.ChangeAsync(db => db.RailItems
                    .Where(row => row.TenantId == tenant && row.Kind == own.Kind && row.Key == own.Key)
                    .ExecuteUpdateAsync(set => set.SetProperty(row => row.Payer, (string?)null)));
    }

    // A payer may have typed the old number of an imported loan as the account.
    private async Task<bool> NamesAsync(Payer payer, User borrower) =>
        (borrower.Phone is { } phone && LoanFinder.IsOf(payer.Phone, Contact.Stored(phone).Reached.TrimStart('+')))
        || targets.IsNumberOf(borrower, payer.Reference)
        || (borrower.Membership?.Number is { } number
            && Reference.Canonical(number) == Reference.Canonical(payer.Reference))
        || (await lookup.BorrowerOfImportedAsync(borrower.Tenant, payer.Reference))?.Id == borrower.Id;
}
