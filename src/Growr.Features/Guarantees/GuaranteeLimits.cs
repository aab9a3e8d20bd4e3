using Growr.Actors.Lending;
using Growr.Features.Core.Store;
using Growr.Features.Loans;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Guarantees;

/// <summary>Says how much of a member's limit her guarantees have left.</summary>
internal sealed class GuaranteeLimits(AccountsStore store, Guarantors guarantors) : IGuaranteeRoom
{
    /// <summary>For a new loan, what is free without that loan and the one that it settles.</summary>
    public async Task<GuaranteeLimit> OfAsync(TenantId tenant, ActorId? member, LoanView? loan = null)
    {
        var row = await store.DoAsync(async db =>
            await db.FindAsync<GuaranteeLimitRow>(tenant.Value, member?.Value ?? "")
            ?? await db.FindAsync<GuaranteeLimitRow>(tenant.Value, ""));
        if (row?.Amount() is not { } limit || member is null)
            return new(row?.Amount(), IsOwn: false, Free: null);
        var used = (await guarantors.GivenAsync(tenant, member.Value))
            .Where(given => given.IsBinding && given.Loan.ContractAmount.Currency == limit.Currency
                && given.Loan.Key != loan?.Key && given.Loan.Key != loan?.Settles?.LoanKey)
            .Aggregate(Money.Zero(limit.Currency), (sum, given) => sum + given.Guarantee.Figures.Exposure);
        return new(limit, row.UserId != "", limit - Money.Min(limit, used));
    }

    /// <summary>The limits of those members who have their own.</summary>
    public Task<Dictionary<ActorId, Money>> OwnAsync(TenantId tenant) => store.DoAsync(db => db.Set<GuaranteeLimitRow>()
        .AsNoTracking().Where(row => row.TenantId == tenant.Value && row.UserId != "")
        .ToDictionaryAsync(row => new ActorId(row.UserId), row => row.Amount()));

    /// <summary>Sets or removes a member's limit, or without a member the default.</summary>
    public static async Task StoreAsync(AccountsDb db, TenantId tenant, LimitChange change)
    {
        var member = change.Member?.Value ?? "";
        if (await db.FindAsync<GuaranteeLimitRow>(tenant.Value, member) is { } row)
            db.Remove(row);
        if (change.Amount is { } limit)
            db.Add(new GuaranteeLimitRow(tenant.Value, member, limit.MinorUnits, limit.Currency.Code));
    }

    public Task SetAsync(TenantId tenant, List<LimitChange> changes) => store.DoAsync(async db =>
    {
        foreach (var change in changes)
            await StoreAsync(db, tenant, change);
        return true;
    });

    public async Task<bool> FitsAsync(ActorId guarantor, GivenGuarantee given) =>
        await LackAsync(guarantor, given) is null;

    /// <summary>What is free if that is too little for a guarantee; null if it fits.</summary>
    public async Task<Money?> LackAsync(ActorId guarantor, GivenGuarantee given)
    {
        var amount = given.Guarantee.Figures.Amount;
        return (await OfAsync(given.Loan.OrganizationId, guarantor, given.Loan)).Free is { } free
            && (free.Currency != amount.Currency || amount > free)
                ? free
                : null;
    }
}
