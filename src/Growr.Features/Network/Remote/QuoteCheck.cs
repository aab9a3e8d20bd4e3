using System.Text.RegularExpressions;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Projects;
using Growr.Features.Rails.Paying;
using Growr.Features.Rails.Providers.Lightning;

namespace Growr.Features.Network.Remote;

/// <summary>Checks what a lender asks for. The link for the wallet is made here, never taken from the lender.</summary>
internal static partial class QuoteCheck
{
    /// <param name="quote">From a statement.</param>
    /// <param name="to">The place that the signed contract names.</param>
    /// <param name="network">The Bitcoin network of this node.</param>
    /// <returns>Null if it must not be paid.</returns>
    public static PayQuote? Read(StatedQuote quote, StatedPayTo to, string network)
    {
        var (asked, currency) = (quote.Token, quote.Amount.Currency);
        if (!quote.Amount.IsPositive || !IsAgreed(asked, to))
            return null;
        var rate = ExchangeRate.Fixed(asked.Token, currency, default)
            ?? (quote.Rate is { } price && Price().IsMatch(price)
                ? ExchangeRate.Of(asked.Token, currency, ExchangeRate.PriceOf(price), "lender", default)
                : null);
        if (rate is null || asked.ToDecimalString()
            != rate.TokensRoundingUp(quote.Amount, Math.Min(asked.Digits, TokenAmount.BitcoinDigits)).ToDecimalString())
            return null;
        return (to.NetworkName, to.Address?.Trim(), quote.Invoice) switch
        {
            (FundingNetwork.Bitcoin, { } address, null) when address.All(char.IsAsciiLetterOrDigit) =>
                Shown(address, null, $"bitcoin:{address}?amount={asked.ToDecimalString()}"),
            (FundingNetwork.Rootstock, { } address, null) when address.All(char.IsAsciiLetterOrDigit) =>
                Shown(address.ToLowerInvariant(), null, null),
            (FundingNetwork.Lightning, null, var text) when Bolt11.Read(text) is { Msat: { } msat } invoice
                && invoice.Network == network && msat == asked.Count() * Bolt11.MsatPerSat =>
                Shown(null, invoice, LightningTarget.Scheme + invoice.Text),
            _ => null,
        };

        PayQuote Shown(string? address, Bolt11? invoice, string? link) => new(quote.Amount, $"{to.NetworkName}", new(
            address, invoice?.Text, link, asked.Token, asked.Units, asked.Digits, rate.IsFixed() ? null : rate.Value,
            invoice?.ExpiresAt < quote.Until ? invoice.ExpiresAt : quote.Until));
    }

    // With too few digits, rounding up would ask for a whole coin.
    private static bool IsAgreed(TokenAmount asked, StatedPayTo to) =>
        (to.NetworkName, to.TokenName.Trim().ToUpperInvariant()) switch
        {
            (not FundingNetwork.Rootstock, _) =>
                asked is { Token: TokenAmount.Bitcoin, Digits: TokenAmount.BitcoinDigits },
            (_, "BTC" or "SAT" or "MSAT" or TokenAmount.RootstockBitcoin) =>
                asked is { Token: TokenAmount.RootstockBitcoin, Digits: >= TokenAmount.BitcoinDigits },
            var (_, dollar) => asked.Token.Equals(dollar, StringComparison.OrdinalIgnoreCase) && asked.Digits >= 2,
        };

    [GeneratedRegex(@"^[0-9]{1,30}(\.[0-9]{1,18})?\z")]
    private static partial Regex Price();
}
