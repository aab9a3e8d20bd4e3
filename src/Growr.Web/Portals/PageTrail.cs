using System.Globalization;

namespace Growr.Web.Portals;

/// <summary>
/// The addresses of a list's pages. A cursor only leads forward, so an address also has the cursors of the last pages
/// before it, and its number.
/// </summary>
internal sealed class PageTrail(Visit visit)
{
    private readonly string? _after = visit.Asked("after");
    private readonly string[] _before = visit.Asked("back")?.Split(' ') ?? [];

    public bool IsFirst => _after is null;

    /// <summary>From 1; null if the address has a cursor alone.</summary>
    public int? Number => IsFirst ? 1
        : int.TryParse(visit.Asked("page"), CultureInfo.InvariantCulture, out var page) && page is > 1 and < PagesMax
            ? page
            : null;

    public string First => At(null, [], null);

    /// <summary>Null if the address does not remember the page before.</summary>
    public string? Previous => Number == 2 ? First
        : !IsFirst && _before is [.. var rest, var last] ? At(Uri.UnescapeDataString(last), rest, Number - 1)
        : null;

    /// <summary>The first page of the list, with one value of the query changed.</summary>
    public static string FirstWith(Visit visit, string name, string? value) =>
        visit.With(("after", null), ("back", null), ("page", null), (name, value));

    public string Next(string cursor)
    {
        var before = _after is null ? [] : _before.Append(Uri.EscapeDataString(_after)).ToList();
        while (before.Sum(one => one.Length + 1) > TrailLengthMax)
            before.RemoveAt(0);
        return At(cursor, before, Number + 1);
    }

    private string At(string? after, IReadOnlyList<string> before, int? number) => visit.With(
        ("after", after), ("back", before.Count == 0 ? null : string.Join(' ', before)),
        ("page", number?.ToString(CultureInfo.InvariantCulture)));

    // Servers and proxies refuse addresses of more than about 8,000 characters.
    private const int TrailLengthMax = 2_000;
    private const int PagesMax = 1_000_000;
}
