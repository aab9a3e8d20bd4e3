namespace Growr.Features.Rates;

/// <summary>The rate that two admins last set for a pair.</summary>
internal sealed class RateRow
{
    public static readonly TimeSpan Lasts = TimeSpan.FromDays(1);

    public required string TenantId { get; init; }

    /// <summary>BTC or USD.</summary>
    public required string Token { get; init; }

    public required string CurrencyCode { get; init; }
    public string? Value { get; set; }
    public DateTimeOffset SetAt { get; set; }
    public long Version { get; set; }

    /// <summary>The rate, also when its day is over.</summary>
    public ExchangeRate? Last() =>
        Value is null ? null : new(Token, Currency.Parse(CurrencyCode), Value, ExchangeRate.ByAdmins, SetAt);

    public ExchangeRate? InForce(DateTimeOffset now) => now < SetAt + Lasts ? Last() : null;
}
