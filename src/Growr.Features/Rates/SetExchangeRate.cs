using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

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
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record SetExchangeRate(string Token, Currency Currency, string Value, bool IsUnusual = false)
    : ApprovingCommand<RateStanding>
{
    protected override async Task<RateStanding> RunAsync(Call call)
    {
        var tenant = call.OwnTenant;
        var typed = Checked(call);
        await call.Get<Proposals>().SubmitAsync(
            call, new ExchangeRateProposal(typed, IsUnusual), $"{typed.Token}/{Currency.Code}", typed.Value);
        return await call.Get<ExchangeRates>().StandingAsync(tenant, typed.Token, Currency);
    }

    private ExchangeRate Checked(Call call)
    {
        var token = ExchangeRate.BaseOf(call.Get<RateSettings>().Known(Token));
        if (ExchangeRate.Fixed(token, Currency, call.Now) is not null)
            throw RefusedError.Invalid("currency", "Token and currency are the same money, and need no rate.");
        return ExchangeRate.Typed(token, Currency, Value, call.Now) ?? throw RefusedError.Invalid("value",
            "Write a price above zero, such as 129.50. After exactly three decimals, add a zero.");
    }
}
