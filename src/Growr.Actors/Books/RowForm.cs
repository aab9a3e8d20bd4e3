using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace Growr.Actors.Books;

/// <summary>Writes records straight as <see cref="CanonicalJson"/>, for rows that are long and frequent.</summary>
/// <param name="shape">Changes the members of each type in a row.</param>
internal sealed class RowForm(Action<JsonTypeInfo> shape)
{
    public JsonSerializerOptions Options { get; } = new(Rows.Options)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { shape, Sort } },
    };

    public BookRow Row<T>(string key, T record) =>
        new(key, null) { Bytes = JsonSerializer.SerializeToUtf8Bytes(record, Options) };

    public static void Leave(JsonTypeInfo form, params string[] names)
    {
        foreach (var member in form.Properties.Where(one => names.Contains(one.Name)).ToList())
            form.Properties.Remove(member);
    }

    /// <summary>Adds or replaces a member. It is left out where it is null.</summary>
    public static void Set<TRecord, T>(JsonTypeInfo form, string name, Func<TRecord, T> value)
    {
        Leave(form, name);
        var member = form.CreateJsonPropertyInfo(typeof(T), name);
        (member.Get, member.ShouldSerialize) = (record => value((TRecord)record), (_, found) => found is not null);
        form.Properties.Add(member);
    }

    private static void Sort(JsonTypeInfo form)
    {
        if (form.Kind == JsonTypeInfoKind.Dictionary || form.PolymorphismOptions is not null
            || form.Type == typeof(JsonElement) || form.Type.IsAssignableTo(typeof(JsonNode)))
            throw new NotSupportedException($"The members of {form.Type} have no fixed order.");
        foreach (var (place, member) in form.Properties.OrderBy(one => one.Name, StringComparer.Ordinal).Index())
            member.Order = place;
    }
}
