using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;

namespace Growr.Features.Rates;

/// <summary>Sets a rate once two admins have typed the same price. Its subject is the pair, as in BTC/KES.</summary>
internal sealed class ExchangeRateProposal(ExchangeRate typed, bool isUnusual)
    : ProposalKind<string>(ApprovalRule.SettingRate)
{
    public override TimeSpan? Lifetime => RateRow.Lasts;

    // A stored digest cannot be converted, so with another form the repeat of its command would be refused.
    public override string[] ContentOf(UseCase command) => ["set rate", typed.Token, typed.Currency.Code, typed.Value];

    public override async Task CheckAsync(Call call, string change)
    {
        var row = await call.Get<ExchangeRates>().RowAsync(call.Tenant, typed.Token, typed.Currency);
        var known = await call.Get<PriceCache>().RatesAsync(typed.Token, typed.Currency);
        if (known is [] && row?.Last() is { } last)
            known.Add(last);
        if (!isUnusual && RateRules.IsUnusual(typed.Price(), known))
            throw RefusedError.Invalid("value", "This price is far from the last known one. Count its digits. "
                + "If it is right, mark it as unusual.");
    }

    public override async Task StoreAsync(AccountsDb db, Call call, Agreed<string> agreed)
    {
        var row = await db.FindAsync<RateRow>(call.Tenant.Value, typed.Token, typed.Currency.Code)
            ?? db.Set<RateRow>().Add(
                new() { TenantId = call.Tenant.Value, Token = typed.Token, CurrencyCode = typed.Currency.Code }).Entity;
        row.Value = agreed.Change;
        row.SetAt = typed.At;
        row.Version++;
    }
}
