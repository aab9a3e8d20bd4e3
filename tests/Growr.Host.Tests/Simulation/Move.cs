using System.Reflection;

namespace Growr.Host.Tests.Simulation;

/// <summary>
/// Marks a static method that takes a <see cref="Play"/> as something that can happen. It returns without calling
/// <see cref="Play.Tell"/> if it does not fit the moment.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class MoveAttribute(int weight = 1) : Attribute
{
    /// <summary>How often it is drawn, compared with the others.</summary>
    public int Weight => weight;
}

internal sealed record Move(Func<Play, Task> PlayAsync, int Weight)
{
    public static readonly IReadOnlyList<Move> All =
    [
        .. typeof(Move).Assembly.GetTypes().Where(type => type.Namespace == typeof(Move).Namespace)
            .SelectMany(type => type.GetMethods()).Where(method => method.IsDefined(typeof(MoveAttribute)))
            .Select(method => Of(method.CreateDelegate<Func<Play, Task>>()))
            .OrderBy(move => move.Name, StringComparer.Ordinal),
    ];

    public string Name => $"{PlayAsync.Method.DeclaringType!.Name}.{PlayAsync.Method.Name}";

    public bool BringsFund => PlayAsync == FundMoves.InvestAsync;

    public bool NeedsFund => PlayAsync.Method.DeclaringType == typeof(FundMoves) && !BringsFund;

    public static Move Of(Func<Play, Task> method) =>
        new(method, method.Method.GetCustomAttribute<MoveAttribute>()!.Weight);
}
