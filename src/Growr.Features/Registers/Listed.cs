using System.Buffers.Text;
using System.Globalization;
using System.Text;

namespace Growr.Features.Registers;

/// <summary>Something on a list that has an order of its own.</summary>
/// <param name="Place">Where it stands: a text that sorts, byte by byte, as the order goes.</param>
/// <param name="Key">Tells apart what stands in one place; it stays.</param>
/// <param name="Item">Itself.</param>
internal readonly record struct Listed<T>(string Place, string Key, T Item)
{
    /// <summary>
    /// One page. A cursor says where the one before ended, so that nobody is shown twice or left out who stays in his
    /// place, whatever comes and goes meanwhile.
    /// </summary>
    /// <param name="paging">Which page.</param>
    /// <param name="order">Name of the order; a cursor is good for its own.</param>
    /// <param name="isDown">Whether the order is reversed.</param>
    /// <param name="all">Everything on the list.</param>
    /// <param name="shown">What the items of the page are shown as; null for what is gone by now.</param>
    /// <exception cref="RefusedError">VALIDATION: not a page of this list.</exception>
    public static async Task<Page<TShown>> PageAsync<TShown>(
        IPaging paging,
        string order,
        bool isDown,
        IReadOnlyCollection<Listed<T>> all,
        Func<T, Task<TShown?>> shown
    )
        where TShown : class
    {
        var (first, name, sign) = (paging.Size(), $"{order}{(isDown ? "-" : "+")}", isDown ? -1 : 1);
        var after = After(paging, name);
        var rest = all.Where(one => after is not var (place, key) || sign * Compare(one.Place, one.Key, place, key) > 0)
            .ToList();
        rest.Sort((one, other) => sign * Compare(one.Place, one.Key, other.Place, other.Key));
        var items = await Task.WhenAll(
            rest.Take(first).Select(async one =>
                await shown(one.Item) is { } item ? new Edge<TShown>(CursorOf(name, one), item) : null)
        );
        return paging.PageOf(items.OfType<Edge<TShown>>(), rest.Count > first);
    }

    private static int Compare(string place, string key, string otherPlace, string otherKey) =>
        string.CompareOrdinal(place, otherPlace) is not 0 and var sign ? sign : string.CompareOrdinal(key, otherKey);

    private static string CursorOf(string name, Listed<T> one) =>
        Base64Url.EncodeToString(Encoding.UTF8.GetBytes($"{name}\0{one.Place}\0{one.Key}"));

    private static (string Place, string Key)? After(IPaging paging, string name)
    {
        if (paging.After is not { } text)
            return null;
        return
            text.Length <= CursorLengthMax
            && Base64Url.IsValid(text)
            && Encoding.UTF8.GetString(Base64Url.DecodeFromChars(text)).Split('\0') is [var order, var place, var key]
            && order == name
            ? (place, key)
            : throw RefusedError.Invalid(
                "after",
                "This is not a cursor of this list in this order. Use `endCursor` of the page before."
            );
    }

    // A name of 120 characters, with up to four bytes each, and an id or two.
    private const int CursorLengthMax = 1_024;
}

/// <summary>Makes texts that sort as what they stand for.</summary>
internal static class Place
{
    public static string Of(long number) =>
        unchecked((ulong)number ^ 1UL << 63).ToString("D20", CultureInfo.InvariantCulture);

    public static string Of(Money amount) => $"{amount.Currency.Code} {Of(amount.MinorUnits)}";

    /// <summary>What has no day comes last.</summary>
    public static string Of(DateOnly? day) => day?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture) ?? "~";
}
