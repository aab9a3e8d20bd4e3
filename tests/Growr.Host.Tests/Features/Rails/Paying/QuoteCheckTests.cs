using Growr.Actors.Common;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Projects;
using Growr.Features.Documents;
using Growr.Features.Network.Remote;
using Growr.Features.Rates;

namespace Growr.Host.Tests.Features.Rails.Paying;

public sealed class QuoteCheckTests
{
    [Theory]
    [InlineData("BTC", "SAT", "BTC", "50000", 8, null, true)]
    [InlineData("BTC", "SAT", "BTC", "500000", 8, "10000000", false)]
    [InlineData("BTC", "SAT", "BTC", "1", 0, null, false)]
    [InlineData("BTC", "SAT", "SAT", "50000", 0, null, false)]
    [InlineData("BTC", "KES", "BTC", "5000", 8, "10000000", true)]
    [InlineData("BTC", "KES", "BTC", "5001", 8, "10000000", false)]
    [InlineData("BTC", "KES", "BTC", "5000", 8, "0", false)]
    [InlineData("BTC", "KES", "BTC", "5000", 8, "1e7", false)]
    [InlineData("USDT0", "KES", "USDT0", "3872217", 6, "129.125", true)]
    [InlineData("USDT0", "KES", "RBTC", "50000000000000", 18, "10000000", false)]
    public void A_quote_must_be_in_the_agreed_token_and_worth_its_amount(
        string agreed, string currency, string token, string units, int digits, string? rate, bool isShown)
    {
        var quote = new StatedQuote(new(50_000, Currency.Parse(currency)), new(token, units, digits), default, rate);
        var network = agreed == "BTC" ? FundingNetwork.Bitcoin : FundingNetwork.Rootstock;

        Assert.Equal(isShown, QuoteCheck.Read(quote, new(network, agreed, null, "bc1q"), "main") is not null);
        Assert.Null(QuoteCheck.Read(quote, new(network, agreed, null, "bc1q?lightning=x"), "main"));
    }

    [Theory]
    [InlineData("105 105", 0, false)]
    [InlineData("106 106 1", 0, true)]
    [InlineData("50 50", 0, false)]
    [InlineData("106", 0, true)]
    [InlineData("100 200", 0, false)]
    [InlineData("200 200", 10, null)]
    public void A_price_of_100_is_poor_if_recent_sources_give_over_105(string prices, int minutesLater, bool? isPoor)
    {
        var at = DateTimeOffset.UnixEpoch;
        var own = prices.Split(' ')
            .Select((price, n) => new ExchangeRate("BTC", Currency.Parse("KES"), price, $"{n}", at));

        Assert.Equal(isPoor, RateRules.IsPoor(100, [.. own], at.AddMinutes(minutesLater)));
    }

    [Fact]
    public void A_contract_names_only_its_whole_address_with_its_network_and_token()
    {
        var (pdf, address) = (new PdfDocument(new()), $"bc1p{new string('m', 58)}");
        pdf.Row("Address", address);
        pdf.Row("Network", "Bitcoin. Send only BTC, and only over this network.");
        var contract = new ContractText(pdf.Write("Contract", default));

        Assert.True(contract.Names(new(FundingNetwork.Bitcoin, "BTC", null, address)));
        Assert.DoesNotContain((StatedPayTo[])
        [
            new(FundingNetwork.Bitcoin, "BTC", null, address[..42]), new(FundingNetwork.Bitcoin, "DOC", null, address),
            new(FundingNetwork.Lightning, "BTC"), new(FundingNetwork.Bank, "KES", new("Other", "666")),
        ], contract.Names);
    }
}
