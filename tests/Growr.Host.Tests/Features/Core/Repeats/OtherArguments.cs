using System.Collections.Immutable;
using System.Reflection;
using Growr.Actors.Common;
using Growr.Features.Core;
using Growr.Features.Core.Repeats;

namespace Growr.Host.Tests.Features.Core.Repeats;

/// <summary>Changes one argument of a command slightly, so that the command is likely to stay valid.</summary>
internal static class OtherArguments
{
    /// <returns>Null if the command was sent without arguments.</returns>
    public static UseCase? For(UseCase command) => (UseCase?)Altered(command);

    private static object? Altered(object? value) => value switch
    {
        null => null,
        bool flag => !flag,
        int number => number + 1,
        string text => text is "" ? "1" : text[..^1] + (text[^1] == '1' ? '2' : '1'),
        Money amount => amount with { MinorUnits = amount.MinorUnits + amount.Currency.MinorUnitsPerUnit },
        DateOnly day => day.AddDays(-1),
        DateTimeOffset instant => instant.AddMinutes(1),
        Enum choice => Enum.GetValues(choice.GetType()).Cast<Enum>().First(other => !other.Equals(choice)),
        _ when IdAttribute.IsTyped(value.GetType()) => Activator.CreateInstance(value.GetType(), Altered($"{value}")),
        System.Collections.IList { Count: > 0 } list when list.GetType().Name == typeof(ImmutableArray<>).Name =>
            list.GetType().GetMethod("RemoveAt")!.Invoke(list, [list.Count - 1]),
        _ => WithAlteredField(value),
    };

    // Another ID names no record, which is refused anyway. So IDs come last.
    private static object? WithAlteredField(object record)
    {
        if (record.GetType().GetMethod("<Clone>$")?.Invoke(record, null) is not { } copy)
            return null;
        foreach (var field in record.GetType().GetProperties().Where(IsArgument).Reverse().OrderBy(IdAttribute.IsId))
            if (Altered(field.GetValue(record)) is { } other)
            {
                field.SetValue(copy, other);
                return copy;
            }
        return null;
    }

    // IsUnusual only spares an approval, so a usual amount is the same payment with and without it.
    private static bool IsArgument(PropertyInfo field) =>
        field is { CanWrite: true, Name: not "IsUnusual" } && !CommandReceipts.IsProofOfSender(field.Name);
}
