using Growr.Actors.Statements;

namespace Growr.Web.Portals.Operating;

/// <summary>A country, with what it suggests for a new organization.</summary>
/// <param name="Code">Of ISO 3166-1.</param>
/// <param name="Currency">Its usual one.</param>
/// <param name="Zones">One time zone for each of its times.</param>
internal sealed record Country(string Code, Currency Currency, IReadOnlyList<string> Zones)
{
    public static IReadOnlyList<Country> All { get; } = [.. Read()];

    public static Country? Find(string? code) =>
        All.FirstOrDefault(one => one.Code.Equals(code, StringComparison.OrdinalIgnoreCase));

    /// <summary>What people here mean by a name such as Ksh; null if it is no currency.</summary>
    public Currency? CurrencyOf(string? typed) =>
        typed is null ? Currency : CurrencyNames.TryParse(typed, Currency, out var named) ? named : null;

    /// <summary>The exact name of a zone; null if it is unknown, or if the country has several and none was typed.
    /// </summary>
    public string? ZoneOf(string? typed) => typed?.Replace(' ', '_') is not { } name
        ? Zones is [var only] ? only : null
        : Zones.Concat(TimeZoneInfo.GetSystemTimeZones().Select(zone => zone.Id))
            .FirstOrDefault(zone => $"/{zone}".EndsWith($"/{name}", StringComparison.OrdinalIgnoreCase));

    private static IEnumerable<Country> Read()
    {
        using var file = new StreamReader(typeof(Country).Assembly.GetManifestResourceStream("countries.txt")!);
        while (file.ReadLine() is { } line)
            if (line.Split(' ') is [not "#" and var code, var currency, .. var zones])
                yield return new(code, Currency.Parse(currency), zones);
    }
}
