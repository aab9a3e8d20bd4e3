using System.Diagnostics.CodeAnalysis;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Marketplace;

/// <summary>
/// Records as nodes exchange them. Unknown fields are ignored and keys are z-base-32. A field may be missing only if
/// its parameter has a default. No text contains NUL, which no database stores, and no list contains null.
/// </summary>
public static class PeerJson
{
    public static JsonSerializerOptions Options { get; } = new(WireTypes.JsonOptions())
    {
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Skip,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        MaxDepth = StrictJson.DepthMax,
        Converters =
        {
            new Texts(),
            new Lists(),
            new Keys<CoreKey>(key => key, key => key),
            new Keys<PublicKey>(key => new PublicKey(key.Span), key => new CoreKey(key.Span)),
        },
    };

    /// <summary>For requests and signed forms, which leave out what they do not have.</summary>
    public static JsonSerializerOptions WithoutNulls { get; } =
        new(Options) { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    /// <summary>Reads what <see cref="StrictJson"/> has parsed.</summary>
    public static bool TryRead<T>(JsonElement json, [NotNullWhen(true)] out T? value) where T : class
    {
        try { value = json.Deserialize<T>(Options); }
        catch (JsonException) { value = null; }
        return value is not null;
    }

    /// <summary>
    /// For an optional field that a later release has added: a malformed value counts as missing. Earlier releases
    /// have ignored the field, so texts that they have stored can contain anything under its name.
    /// </summary>
    public sealed class NullIfMalformed<T> : JsonConverter<T>
    {
        public override T? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            var json = JsonElement.ParseValue(ref reader);
            try { return json.Deserialize<T>(Options); }
            catch (JsonException) { return default; }
        }

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            JsonSerializer.Serialize(writer, value, options);
    }

    private sealed class Texts : JsonConverter<string>
    {
        public override string Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            reader.GetString() is { } text && !text.Contains('\0') ? text : throw new JsonException();

        public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value);
    }

    private sealed class Keys<T>(Func<CoreKey, T> read, Func<T, CoreKey> write) : JsonConverter<T>
    {
        public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            reader.GetString() is var text && CoreKey.TryParse(text, out var key) && key.ToId() == text
                ? read(key)
                : throw new JsonException();

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            writer.WriteStringValue(write(value).ToId());
    }

    /// <summary>Checks lists that are declared as <see cref="IReadOnlyList{T}"/>.</summary>
    private sealed class Lists : JsonConverterFactory
    {
        public override bool CanConvert(Type typeToConvert) =>
            typeToConvert.IsGenericType && typeToConvert.GetGenericTypeDefinition() == typeof(IReadOnlyList<>);

        public override JsonConverter CreateConverter(Type typeToConvert, JsonSerializerOptions options) =>
            (JsonConverter)Activator.CreateInstance(
                typeof(ListOf<>).MakeGenericType(typeToConvert.GenericTypeArguments))!;
    }

    private sealed class ListOf<T> : JsonConverter<IReadOnlyList<T>>
    {
        public override IReadOnlyList<T> Read(
            ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            T[]? items;
            // The inner reading does not know the name of this field, so its fault is replaced by one that will.
            try { items = JsonSerializer.Deserialize<T[]>(ref reader, options); }
            catch (JsonException wrong) { throw new JsonException(null, wrong); }
            return items?.All(item => item is not null) == true ? items : throw new JsonException();
        }

        public override void Write(Utf8JsonWriter writer, IReadOnlyList<T> value, JsonSerializerOptions options) =>
            JsonSerializer.Serialize<IEnumerable<T>>(writer, value, options);
    }
}
