using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Tenancy;

/// <summary>A bank account, a branch or a purpose of loans.</summary>
/// <param name="Number">By which other records name it. It never changes.</param>
/// <param name="Name">Its name, 1 to 60 characters.</param>
/// <param name="IsClosed">True if nothing new can be given to it. What it has stays.</param>
public sealed record NamedItem(int Number, string Name, bool IsClosed);

/// <summary>A new item, or what a known one is to be.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Number">Null for a new one.</param>
/// <param name="IsClosed">As in <see cref="NamedItem"/>.</param>
public sealed record ItemChange(string Name, int? Number, bool IsClosed);

/// <summary>
/// One of an organization's short lists. Items are never removed, because events keep their numbers. The first bank
/// account and the first branch exist before they are named, and hold what was entered without one.
/// </summary>
/// <param name="items">In the order of their numbers.</param>
/// <param name="numbers">Those that its items get, one after the other.</param>
public sealed class NamedList(ImmutableArray<NamedItem>? items, IReadOnlyList<int> numbers)
{
    public const int NameLengthMax = 60;

    public ImmutableArray<NamedItem> Items { get; } = items ?? [];

    /// <summary>Those that are not closed.</summary>
    public IEnumerable<NamedItem> Open => Items.Where(item => !item.IsClosed);

    public bool HasSeveral => Items.Length > 1;

    public NamedItem? Find(int? number) => Items.FirstOrDefault(item => item.Number == number);

    /// <summary>Capitals, accents and punctuation make no difference.</summary>
    public NamedItem? Find(string name) => Items.FirstOrDefault(item => KeyOf(item.Name) == KeyOf(name));

    /// <summary>Why a number cannot be given to something new; null if it can.</summary>
    public Refusal? ChoiceFault(int number, string field) => Find(number) switch
    {
        null => Unknown(field),
        { IsClosed: true } item =>
            Refusal.Invalid(field, $"{TypedText.Quoted(item.Name)} is closed. Choose another one, or open it again."),
        _ => null,
    };

    /// <summary>Why a change cannot be made; null if it can.</summary>
    public Refusal? FaultOf(ItemChange change)
    {
        if (change.Name.Length > NameLengthMax || KeyOf(change.Name) is "" || change.Name.Any(TypedText.IsControl))
            return Refusal.Invalid("name", $"Give a name of 1 to {NameLengthMax} characters.");
        if (change.Number is not null && Find(change.Number) is null)
            return Unknown("number");
        if (Find(change.Name) is { } same && same.Number != change.Number)
            return new(Codes.Duplicate, "The list has this name already.") { Field = "name" };
        return change.Number is null && Items.Length == numbers.Count
            ? new(Codes.LimitExceeded, $"The list has {numbers.Count} entries, and takes no more.")
            : null;
    }

    public ImmutableArray<NamedItem> After(ItemChange change) => Find(change.Number) is { } known
        ? Items.Replace(known, new(known.Number, change.Name, change.IsClosed))
        : Items.Add(new(numbers[Items.Length], change.Name, change.IsClosed));

    public static Refusal Unknown(string field) =>
        new(Codes.NotFound, "The list has no entry with this number.") { Field = field };

    private static string KeyOf(string name) =>
        string.Concat(TypedText.WithoutAccents(name).Where(char.IsLetterOrDigit)).ToUpperInvariant();
}
