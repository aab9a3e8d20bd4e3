using System.Collections;
using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;

namespace Growr.Actors.Common;

/// <summary>
/// Marks a stored type, optional field or enum value that older releases cannot read. A field counts only where it has
/// a value.
/// </summary>
/// <param name="release">The first one that reads it; a constant of <see cref="Releases"/>.</param>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Property | AttributeTargets.Field)]
public sealed class SinceAttribute(string release) : Attribute
{
    private static readonly ConcurrentDictionary<Type, PropertyInfo[]> Fields = [];
    private static readonly ConcurrentDictionary<MemberInfo, Version> Marks = [];

    public Version Release { get; } = Version.Parse(release);

    /// <summary>The oldest release that reads a value with everything in it.</summary>
    public static Version Of(object value) => MarksIn(value).Append(Releases.First).Max()!;

    /// <summary>The stored fields of one of our records; none for a type with a JSON form of its own.</summary>
    public static IReadOnlyList<PropertyInfo> FieldsOf(Type record) => Fields.GetOrAdd(record, type =>
        type.Assembly != typeof(SinceAttribute).Assembly || type.IsDefined(typeof(JsonConverterAttribute))
            ? []
            : [.. type.GetProperties(BindingFlags.Public | BindingFlags.Instance).Where(IsStored)]);

    private static IEnumerable<Version> MarksIn(object? value) => value switch
    {
        null or string or byte[] => [],
        Currency currency => [currency.Since],
        Money money => MarksIn(money.Currency),
        Enum => value.GetType().GetMember($"{value}").Select(MarkOf),
        IDictionary entries => MarksIn(entries.Keys).Concat(MarksIn(entries.Values)),
        IEnumerable items => items.Cast<object?>().SelectMany(MarksIn),
        _ => FieldsOf(value.GetType()).SelectMany(field => MarksIn(field, value)).Append(MarkOf(value.GetType())),
    };

    private static IEnumerable<Version> MarksIn(PropertyInfo field, object owner) =>
        field.GetValue(owner) is { } value && !IsDefault(field.PropertyType, value)
            ? MarksIn(value).Append(MarkOf(field))
            : [];

    private static bool IsDefault(Type declared, object value) =>
        declared.IsValueType && declared == value.GetType()
        && value.Equals(RuntimeHelpers.GetUninitializedObject(declared));

    private static bool IsStored(PropertyInfo field) =>
        field.CanWrite && field.GetCustomAttribute<JsonIgnoreAttribute>()?.Condition != JsonIgnoreCondition.Always;

    private static Version MarkOf(MemberInfo member) =>
        Marks.GetOrAdd(member, marked => marked.GetCustomAttribute<SinceAttribute>()?.Release ?? Releases.First);
}
