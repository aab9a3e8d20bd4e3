using System.Collections.Immutable;
using System.ComponentModel;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using GraphQL.Resolvers;
using GraphQL.Types;

namespace Growr.Web.Api.Types;

/// <summary>
/// Makes the API's types from records, so that a field of a record is a field of the API under the same name. Values
/// have the form they have on the wire: amounts as decimal strings, rates as percent, names in upper snake. A record's
/// comments are its descriptions.
/// </summary>
internal sealed class RecordTypes
{
    private readonly Dictionary<(Type Type, bool IsInput), IGraphType> _made = [];
    private readonly NullabilityInfoContext _nullability = new();

    public RecordTypes()
    {
    }

    public XmlComments Comments { get; } = new();

    /// <summary>The type of a record that clients read.</summary>
    public ObjectGraphType Object<T>() => (ObjectGraphType)Made(typeof(T), isInput: false);

    /// <summary>The type of what a method's task or stream gives.</summary>
    public IGraphType AnswerOf(MethodInfo method)
    {
        var answer = _nullability.Create(method.ReturnParameter).GenericTypeArguments[0];
        var made = TypeOf(answer.Type, isInput: false, isId: false);
        return answer.ReadState == NullabilityState.Nullable ? made : Required(made);
    }

    /// <summary>The argument for a property of a use case.</summary>
    public QueryArgument ArgumentOf(PropertyInfo property)
    {
        var argument = new QueryArgument(TypeOf(property, isInput: true, !IsRequired(property)))
        {
            Name = NameOf(property),
            Description = Comments.Of(property),
            DefaultValue = ParameterOf(property) is { HasDefaultValue: true } parameter
                ? parameter.DefaultValue
                : property.GetCustomAttribute<DefaultValueAttribute>()?.Value,
        };
        argument.Description = ArgumentWords.Of(argument);
        return argument;
    }

    public static IGraphType Required(IGraphType type) => new NonNullGraphType(type);

    public static IGraphType ListOf(IGraphType type) => Required(new ListGraphType(Required(type)));

    private IGraphType Made(Type type, bool isInput)
    {
        if (!_made.TryGetValue((type, isInput), out var made)) _made[(type, isInput)] = made = Make(type, isInput);
        return made;
    }

    private IGraphType Make(Type type, bool isInput)
    {
        if (type == typeof(string)) return new StringGraphType();
        if (type == typeof(bool)) return new BooleanGraphType();
        if (type == typeof(int)) return new IntGraphType();
        if (type == typeof(long)) return new LongScalar();
        if (type == typeof(JsonObject)) return new JsonScalar();
        if (type == typeof(DateOnly)) return TextScalar.Date;
        if (type == typeof(DateTimeOffset)) return TextScalar.Instant;
        if (type == typeof(RateE4)) return TextScalar.Rate;
        if (type == typeof(FactorE4)) return TextScalar.Factor;
        if (type == typeof(Currency)) return TextScalar.Currency;
        if (type.IsEnum) return EnumOf(type);
        if (IdAttribute.IsTyped(type)) return new IdGraphType();
        return isInput ? InputOf(type) : OutputOf(type);
    }

    private EnumerationGraphType EnumOf(Type type)
    {
        var names = new EnumerationGraphType { Name = type.Name, Description = Comments.Of(type) };
        foreach (var value in Enum.GetValues(type))
        {
            // Where a value on the wire is not a name in GraphQL, such as 30/360, the name is that of the code.
            var wire = (string)RecordValues.Shown(value)!;
            var isName = wire.All(c => char.IsAsciiLetterOrDigit(c) || c == '_') && !char.IsAsciiDigit(wire[0]);
            var name = isName ? wire : JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{value}");
            names.Add(name, wire, Comments.Of(type.GetField($"{value}")!));
        }
        // One for both directions.
        _made[(type, true)] = _made[(type, false)] = names;
        return names;
    }

    private RecordInput InputOf(Type type)
    {
        var input = new RecordInput { Name = $"{type.Name}Input", Description = Comments.Of(Written(type)) };
        _made[(type, true)] = input;
        foreach (var property in Fields(type).Where(property => property.CanWrite))
            input.AddField(FieldOf(property, TypeOf(property, isInput: true, !IsRequired(property))));
        return input;
    }

    private ObjectGraphType OutputOf(Type type)
    {
        var output = new ObjectGraphType { Name = TypeNames.Of(type), Description = Comments.Of(Written(type)) };
        _made[(type, false)] = output;
        foreach (var property in Fields(type))
            output.AddField(FieldOf(property, TypeOf(property, isInput: false, mayBeLeftOut: false))).Resolver =
                new FuncFieldResolver<object?>(context => RecordValues.Shown(property.GetValue(context.Source)));
        return output;
    }

    private FieldType FieldOf(PropertyInfo property, IGraphType type) =>
        new() { Name = NameOf(property), Description = Comments.Of(property), ResolvedType = type };

    private IGraphType TypeOf(PropertyInfo property, bool isInput, bool mayBeLeftOut)
    {
        var made = TypeOf(property.PropertyType, isInput, IdAttribute.IsId(property));
        var known = _nullability.Create(property);
        var mayBeNull = known.ReadState == NullabilityState.Nullable || known.WriteState == NullabilityState.Nullable;
        return mayBeNull || mayBeLeftOut ? made : Required(made);
    }

    private IGraphType TypeOf(Type type, bool isInput, bool isId)
    {
        var plain = Nullable.GetUnderlyingType(type) ?? type;
        return plain.IsGenericType && Lists.Contains(plain.GetGenericTypeDefinition())
            ? new ListGraphType(Required(TypeOf(plain.GenericTypeArguments[0], isInput, isId)))
            : isId ? new IdGraphType() : Made(plain, isInput);
    }

    private static Type Written(Type type) => type == typeof(Money) ? typeof(MoneyText) : type;

    private static IEnumerable<PropertyInfo> Fields(Type type) =>
        from property in Written(type).GetProperties(BindingFlags.Public | BindingFlags.Instance)
        where property.GetCustomAttribute<JsonIgnoreAttribute>() is not { Condition: JsonIgnoreCondition.Always }
            && property.GetIndexParameters().Length == 0
        select property;

    private static string NameOf(PropertyInfo property) => JsonNamingPolicy.CamelCase.ConvertName(property.Name);

    private static bool IsRequired(PropertyInfo property) =>
        property.IsDefined(typeof(RequiredMemberAttribute)) || ParameterOf(property) is { HasDefaultValue: false };

    private static ParameterInfo? ParameterOf(PropertyInfo property) => property.ReflectedType!.GetConstructors()
        .SelectMany(constructor => constructor.GetParameters()).FirstOrDefault(one => one.Name == property.Name);

    private static readonly Type[] Lists = [typeof(ImmutableArray<>), typeof(IReadOnlyList<>)];
}
