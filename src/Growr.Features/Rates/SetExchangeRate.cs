using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;

namespace Growr.Features.Rates;

/// <summary>
/// Proposes a rate, or confirms it if another admin has proposed the same value. It then counts for 24 hours, instead
/// of the sources. Another value replaces the proposal. Both admins must be two persons: see `confirmAdmin`.
/// </summary>
/// <param name="Token">BTC, which also prices RBTC; or USD, which prices all dollar tokens.</param>
/// <param name="Currency">The currency of the price.</param>
/// <param name="Value">The price of one whole token, such as "11000000.50".</param>
/// <param name="IsUnusual">Both admins must give true for a value over three times, or under a third of, what the
/// sources say; without sources, of the last rate that was set.</param>
[Needs(Act.MoveLoans), Essential]
internal sealed record SetExchangeRate(string Token, Currency Currency, string Value, bool IsUnusual = false)
    : Command<RateStanding>
{
    protected override async Task<RateStanding> RunAsync(Call call)
    {
        var (rates, tenant, typed) = (call.Get<ExchangeRates>(), call.OwnTenant, Checked(call));
        call.Node.Release.Require(Releases.Third);
        var before = await rates.RowAsync(tenant, Token, Currency);
        var known = await call.Get<PriceCache>().RatesAsync(Token, Currency);
        if (known is [] && before?.Last() is { } last)
            known.Add(last);
        var first = before?.Proposal(call.Now)?.By;
        var apart = first is { } one && await call.Get<AdminAccounts>().AreApartAsync(one, call.User) ? first : null;
        var isGone = first is { } proposer && await call.Get<UserAccounts>().IsGoneAsync(proposer);
        await call.Get<AccountsStore>().DoAsync(async db =>
        {
            if ((await call.Get<DoneCommands>()
                .TakeAsync(db, call.Command, "set rate", typed.Token, Currency.Code, typed.Value)).OrThrow())
                return true;
            if (!IsUnusual && RateRules.IsUnusual(typed.Price(), known))
                throw RefusedError.Invalid("value", "This price is far from the last known one. Count its digits. "
                    + "If it is right, mark it as unusual.");
            var row = await db.FindAsync<RateRow>(tenant.Value, typed.Token, Currency.Code) ?? db.Add(
                new RateRow { TenantId = tenant.Value, Token = typed.Token, CurrencyCode = Currency.Code }).Entity;
            if (isGone)
                row.ProposedValue = null;
            Enter(row, typed, call.User, apart);
            return true;
        });
        return await rates.StandingAsync(tenant, typed.Token, Currency);
    }

    private ExchangeRate Checked(Call call)
    {
        var token = ExchangeRate.BaseOf(call.Get<RateSettings>().Known(Token));
        if (ExchangeRate.Fixed(token, Currency, call.Now) is not null)
            throw RefusedError.Invalid("currency", "Token and currency are the same money, and need no rate.");
        return ExchangeRate.Typed(token, Currency, Value, call.Now) ?? throw RefusedError.Invalid("value",
            "Write a price above zero, such as 129.50. After exactly three decimals, add a zero.");
    }

    private static void Enter(RateRow row, ExchangeRate typed, ActorId by, ActorId? apartFrom)
    {
        if (row.Proposal(typed.At) is not { } proposal || proposal.Rate.Value != typed.Value || proposal.By == by)
            (row.ProposedValue, row.ProposedBy, row.ProposedAt) = (typed.Value, by.Value, typed.At);
        else if (proposal.By == apartFrom)
            (row.Value, row.SetAt, row.ProposedValue, row.ProposedBy) = (typed.Value, typed.At, null, null);
        else
            throw new RefusedError(Codes.Forbidden, "One person may be behind your account and the one that proposed "
                + "this rate. Ask another admin to enter it.");
        row.Version++;
    }
}
