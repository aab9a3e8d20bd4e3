using System.Globalization;
using System.Text.Json;

namespace Growr.Features.Rates;

/// <summary>A service that publishes the price of a bitcoin in many currencies.</summary>
internal sealed record RateSource(string Name, Uri Url)
{
    private const string Coinbase = "coinbase", Yadio = "yadio";

    public static IReadOnlyList<RateSource> All { get; } =
    [
        new(Coinbase, new("https://api.coinbase.com/v2/exchange-rates?currency=BTC")),
        new(Yadio, new("https://api.yadio.io/exrates/BTC")),
        new("bitpay", new("https://bitpay.com/rates")),
    ];

    /// <summary>Reads an answer, and leaves out single prices that are broken; null if it has no price.</summary>
    /// <param name="json">The body.</param>
    /// <param name="at">When it was sent. An older time in the body counts instead.</param>
    public PriceList? Read(ReadOnlyMemory<byte> json, DateTimeOffset at)
    {
        try
        {
            using var answer = JsonDocument.Parse(json);
            var prices = new Dictionary<string, Rational>();
            foreach (var (code, value) in EntriesOf(answer.RootElement))
                if (decimal.TryParse($"{value}", NumberStyles.Float, CultureInfo.InvariantCulture, out var price)
                    && price > 0)
                    prices[code] = ExchangeRate.PriceOf(price.ToString(CultureInfo.InvariantCulture));
            if (Name == Yadio && answer.RootElement.TryGetProperty("timestamp", out var stamp))
                at = DateTimeOffset.FromUnixTimeMilliseconds(
                    Math.Clamp(stamp.GetInt64(), 0, at.ToUnixTimeMilliseconds()));
            return prices.Count > 0 ? new(Name, at, prices) : null;
        }
        catch (Exception wrong)
            when (wrong is JsonException or KeyNotFoundException or InvalidOperationException or FormatException)
        {
            return null;
        }
    }

    private IEnumerable<(string Code, JsonElement Price)> EntriesOf(JsonElement answer) => Name switch
    {
        Coinbase when !answer.GetProperty("data").GetProperty("currency").ValueEquals("BTC") => [],
        Coinbase => Fields(answer.GetProperty("data").GetProperty("rates")),
        Yadio => Fields(answer.GetProperty("BTC")),
        _ => answer.GetProperty("data").EnumerateArray()
            .Select(one => ($"{one.GetProperty("code")}", one.TryGetProperty("rate", out var rate) ? rate : default)),
    };

    private static IEnumerable<(string, JsonElement)> Fields(JsonElement prices) =>
        prices.EnumerateObject().Select(one => (one.Name, one.Value));
}
