using System.Collections.Concurrent;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Node.Hosting;

namespace Growr.Features.Core;

/// <summary>What the record of a use case says about it.</summary>
internal sealed class UseCaseInfo
{
    private static readonly ConcurrentDictionary<Type, UseCaseInfo> Known = [];

    private UseCaseInfo(Type type)
    {
        Type = type;
        Name = type.GetCustomAttribute<NamedAttribute>()?.Name ?? char.ToLowerInvariant(type.Name[0]) + type.Name[1..];
        var access = type.GetCustomAttribute<AccessAttribute>()?.Access
            ?? throw new InvalidOperationException($"{type.Name} does not say who may call it.");
        Access = access with { ForKeys = type.GetCustomAttribute<ForKeysAttribute>()?.Right };
        (IsCommand, IsWayIn, IsSubscription) = (Is(typeof(Command<>)), Is(typeof(WayIn<>)), Is(typeof(Subscription<>)));
        TakesSecret = type.IsDefined(typeof(TakesSecretAttribute));
        IsEssential = type.IsDefined(typeof(EssentialAttribute));
        IsCostly = type.IsDefined(typeof(CostlyAttribute), inherit: false);
        IsOpenAfterMove = access == Access.Anyone || type.IsDefined(typeof(OpenAfterMoveAttribute));
        GetsReceipt = IsCommand && !IsWayIn && !type.IsDefined(typeof(WithoutReceiptAttribute));
        OnRepeat = type.GetCustomAttribute<OnRepeatAttribute>();
        NeedsDate = IsCommand && !type.IsDefined(typeof(UndatedAttribute))
            && !(IsEssential && (IsWayIn || access == Access.OwnAccount));
        Arguments = [.. type.GetProperties().Where(property => property.CanWrite)];
        IdArguments = [.. Arguments.Where(IdAttribute.IsId)];

        bool Is(Type kind)
        {
            for (var above = type; above is not null; above = above.BaseType)
                if (above.IsGenericType && above.GetGenericTypeDefinition() == kind)
                    return true;
            return false;
        }
    }

    /// <summary>The use cases that are fields of the API.</summary>
    public static IEnumerable<UseCaseInfo> In(NodeFeatures features) =>
        features.Types.Where(type => type.IsSubclassOf(typeof(UseCase)))
            .Where(type => !type.IsDefined(typeof(ForDiallersAttribute)) && !type.IsDefined(typeof(ForPeersAttribute)))
            .Select(Of);

    public Type Type { get; }

    /// <summary>In the API, the audit log and traces.</summary>
    public string Name { get; }

    public Access Access { get; }

    public bool IsCommand { get; }

    public bool IsWayIn { get; }

    public bool IsSubscription { get; }

    public bool TakesSecret { get; }

    /// <inheritdoc cref="EssentialAttribute"/>
    public bool IsEssential { get; }

    /// <inheritdoc cref="CostlyAttribute"/>
    public bool IsCostly { get; }

    /// <inheritdoc cref="OpenAfterMoveAttribute"/>
    public bool IsOpenAfterMove { get; }

    /// <summary>Whether the gate recognizes its repeats, if its sender is signed in.</summary>
    public bool GetsReceipt { get; }

    public OnRepeatAttribute? OnRepeat { get; }

    /// <summary>Whether it is refused while the node's date is in doubt.</summary>
    public bool NeedsDate { get; }

    /// <summary>In the order of the record.</summary>
    public IReadOnlyList<PropertyInfo> Arguments { get; }

    public IReadOnlyList<PropertyInfo> IdArguments { get; }

    public static UseCaseInfo Of(Type type) => Known.GetOrAdd(type, type => new UseCaseInfo(type));

    /// <summary>Reads arguments as people type them. One that is null gets its default.</summary>
    /// <exception cref="RefusedError">VALIDATION: an amount, a date, a rate or an ID is not one.</exception>
    public UseCase Read(JsonObject given)
    {
        var nulls = given.Where(one => one.Value is null).Select(one => one.Key).ToList();
        foreach (var (name, value) in given.ToList())
            if (value is null)
                given.Remove(name);
            // No database can store it.
            else if (value.GetValueKind() == JsonValueKind.String && value.GetValue<string>().Contains('\0'))
                throw RefusedError.Invalid(name, $"{name} contains the character NUL (U+0000). Remove it.");
        try
        {
            var read = ((UseCase)given.Deserialize(Type, Typed)!).WithDefaults(given);
            // Where an argument that is left out keeps its value, null removes it.
            nulls.ForEach(name => given[name] = null);
            return read with { GivenFields = given };
        }
        catch (JsonException wrong)
        {
            throw RefusedError.Invalid(
                wrong.Path is { Length: > 2 } path ? path[2..] : Name,
                wrong is TypedException
                    ? wrong.Message
                    : "This value cannot be read. See the description of its type.");
        }
    }

    private static readonly JsonSerializerOptions Typed = TypedJson.Options();
}
