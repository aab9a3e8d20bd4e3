using System.Text.Json;
using System.Text.Json.Serialization;

namespace Growr.Features.Core;

/// <summary>
/// How records are read that clients send: as from the wire, but amounts, rates and dates as people type them. What they mean is
/// decided here once for the whole API; what cannot be read is refused with an example.
/// </summary>
internal static class TypedJson
{
    public static JsonSerializerOptions Options()
    {
        var options = WireTypes.JsonOptions();
        foreach (
            var converter in (JsonConverter[])
                [
                    new Typed<RateE4>(TypedRate.TryRead),
                    new Typed<FactorE4>(TypedRate.TryRead),
                    new Typed<DateOnly>(TypedDate.TryRead),
                    new Typed<DateTimeOffset>(TypedDate.TryRead),
                    new Typed<Currency>(TryReadCurrency),
                    new TypedMoney(),
                    new TypedIds(),
                ]
        )
            options.Converters.Add(converter);
        return options;
    }

    private static bool TryReadCurrency(string text, out Currency currency, out string problem)
    {
        problem = Currency.TryParse(TypedText.Visible(text).Trim().ToUpperInvariant(), out currency)
            ? ""
            : $"{TypedText.Quoted(text)} is not a currency. Write its ISO 4217 code, such as KES.";
        return problem.Length == 0;
    }

    private delegate bool Reader<T>(string text, out T value, out string problem);

    private sealed class Typed<T>(Reader<T> reader) : JsonConverter<T>
    {
        public override T? Read(ref Utf8JsonReader json, Type typeToConvert, JsonSerializerOptions options)
        {
            if (json.TokenType != JsonTokenType.String)
                throw new JsonException();
            return reader(json.GetString()!, out var value, out var problem)
                ? value
                : throw new TypedException(problem);
        }

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            throw new NotSupportedException("Records are written as on the wire.");
    }

    private sealed class TypedIds : JsonConverterFactory
    {
        public override bool CanConvert(Type typeToConvert) => IdAttribute.IsTyped(typeToConvert);

        public override JsonConverter CreateConverter(Type typeToConvert, JsonSerializerOptions options) =>
            (JsonConverter)Activator.CreateInstance(typeof(TypedId<>).MakeGenericType(typeToConvert))!;
    }

    private sealed class TypedId<TId> : JsonConverter<TId> where TId : struct, ITextId<TId>
    {
        public override TId Read(ref Utf8JsonReader json, Type typeToConvert, JsonSerializerOptions options) =>
            json.GetString() is var text && Ids.IsValid(text)
                ? TId.From(text!)
                : throw new TypedException(Input.NotAnId(text ?? ""));

        public override void Write(Utf8JsonWriter writer, TId value, JsonSerializerOptions options) =>
            throw new NotSupportedException("Records are written as on the wire.");
    }

    private sealed class TypedMoney : JsonConverter<Money>
    {
        public override Money Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            // Not read as a record: what fails in there would be named without the field that it belongs to.
            var parts = JsonElement.ParseValue(ref reader);
            if (
                parts.ValueKind != JsonValueKind.Object
                || parts.GetPropertyCount() != 2
                || parts.Text("amount") is not { } amount
                || parts.Text("currency") is not { } code
            )
                throw new JsonException();
            if (!TryReadCurrency(code, out var currency, out var problem))
                throw new TypedException(problem);
            return TypedAmount.TryRead(amount, currency, out var money, out problem)
                ? money
                : throw new TypedException(problem);
        }

        public override void Write(Utf8JsonWriter writer, Money value, JsonSerializerOptions options) =>
            throw new NotSupportedException("Records are written as on the wire.");
    }
}

/// <summary>Somebody typed a value that cannot be read; the message is for that person.</summary>
internal sealed class TypedException(string message) : JsonException(message);
