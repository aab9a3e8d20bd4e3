using System.Text.Json;
using System.Text.Json.Serialization;

namespace Growr.Actors.Common;

/// <summary>A unit of account: its code and how many decimal digits its amounts may have.</summary>
[JsonConverter(typeof(CurrencyJsonConverter))]
public sealed record Currency
{
    private Currency(string code, int digits) => (Code, Digits) = (code, digits);

    /// <summary>ISO 4217 code, or the token's code.</summary>
    public string Code { get; }

    /// <summary>Decimal digits of an amount; the minor unit is 10^−Digits.</summary>
    public int Digits { get; }

    /// <summary>Minor units in one unit.</summary>
    public long MinorUnitsPerUnit => PowersOfTen[Digits];

    /// <summary>Finds a currency by its exact code.</summary>
    public static bool TryParse(string? code, out Currency currency)
    {
        currency = null!;
        return code is not null && Known.TryGetValue(code, out currency!);
    }

    /// <summary>The currency with a code.</summary>
    /// <exception cref="FormatException">No such currency.</exception>
    public static Currency Parse(string code) =>
        TryParse(code, out var currency)
            ? currency
            : throw new FormatException($"Unknown currency \"{code}\". Use a code of ISO 4217, such as "
                + "KES.");

    public override string ToString() => Code;

    private static readonly long[] PowersOfTen =
        [1, 10, 100, 1_000, 10_000, 100_000, 1_000_000, 10_000_000, 100_000_000];

    // ISO 4217, list one as published on 2026-09-17: every code that has minor units. Codes that a later list drops stay,
    // and keep their digits: amounts are stored in them.
    private static readonly (int Digits, string Codes)[] Iso4217 =
    [
        (0, "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF"),
        (2, """
        AED AFN ALL AMD AOA ARS AUD AWG AZN BAM BBD BDT BMD BND BOB BOV BRL BSD BTN BWP BYN BZD CAD CDF CHE
        CHF CHW CNY COP COU CRC CUP CVE CZK DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD GTQ GYD
        HKD HNL HTG HUF IDR ILS INR IRR JMD KES KGS KHR KPW KYD KZT LAK LBP LKR LRD LSL MAD MDL MGA MKD MMK
        MNT MOP MRU MUR MVR MWK MXN MXV MYR MZN NAD NGN NIO NOK NPR NZD PAB PEN PGK PHP PKR PLN QAR RON RSD
        RUB SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SVC SYP SZL THB TJS TMT TOP TRY TTD TWD TZS UAH
        USD USN UYU UZS VED VES WST XAD XCD XCG YER ZAR ZMW ZWG
        """),
        (3, "BHD IQD JOD KWD LYD OMR TND"),
        (4, "CLF UYW"),
    ];

    // XTS is ISO 4217's code for testing; RBTC shows 8 of its 18 digits.
    private static readonly (int Digits, string Codes)[] Others = [(0, "SAT MSAT XTS"), (2, "DOC"), (8, "BTC RBTC")];

    private static readonly Dictionary<string, Currency> Known = Iso4217.Concat(Others)
        .SelectMany(list => list.Codes.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Select(code => new Currency(code, list.Digits)))
        .ToDictionary(currency => currency.Code);
}

/// <summary>Currencies are their codes in JSON.</summary>
public sealed class CurrencyJsonConverter : JsonConverter<Currency>
{
    public override Currency Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        Currency.TryParse(reader.TokenType == JsonTokenType.String ? reader.GetString() : null, out var currency)
            ? currency
            : throw new JsonException("Unknown currency. Use a code of ISO 4217, such as KES.");

    public override void Write(Utf8JsonWriter writer, Currency value, JsonSerializerOptions options) => writer.WriteStringValue(value.Code);
}
