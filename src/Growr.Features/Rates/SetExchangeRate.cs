using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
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
    : ApprovingCommand<RateStanding>
{
    protected override async Task<RateStanding> RunAsync(Call call)
    {
        var (rates, tenant, typed) = (call.Get<ExchangeRates>(), call.OwnTenant, Checked(call));
        call.Node.Release.Require(Releases.Third);
        var before = await rates.RowAsync(tenant, Token, Currency);
        var known = await call.Get<PriceCache>().RatesAsync(Token, Currency);
        if (known is [] && before?.Last() is { } last)
            known.Add(last);
        var first = ProposerOf(before, typed);
        var isRepeat = await call.Get<AccountsStore>()
            .DoAsync(async db => await db.Commands.FindAsync(call.Command.Value) is not null);
        var approved = isRepeat
            ? Approved.NotYet
            : await call.Get<Approvals>().AgreeAsync(call, ApprovalRule.SettingRate, first);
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
            // Another admin may have replaced the proposal since it was approved.
            if (approved == Approved.Alone || (approved == Approved.ByTwo && ProposerOf(row, typed) == first))
                (row.Value, row.SetAt, row.ProposedValue, row.ProposedBy) = (typed.Value, typed.At, null, null);
            else
                (row.ProposedValue, row.ProposedBy, row.ProposedAt) = (typed.Value, call.User.Value, typed.At);
            row.Version++;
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

    private static ActorId? ProposerOf(RateRow? row, ExchangeRate typed) =>
        row?.Proposal(typed.At) is { } proposal && proposal.Rate.Value == typed.Value ? proposal.By : null;
}
