namespace Growr.Web.Portals.Impact;

/// <summary>The drawing of a sector.</summary>
/// <param name="Look">The class that gives it its colours.</param>
/// <param name="Path">A figure that stands on the origin, about 30 units wide and 24 high.</param>
/// <param name="Stems">How words for the sector begin, in the languages of the pages.</param>
internal sealed record Motif(string Look, string Path, string Stems)
{
    /// <summary>Lenders type their sectors freely, so one that no motif knows gets a village.</summary>
    public static Motif Of(string? sector)
    {
        var words = (sector ?? "").Split([' ', ',', '/', '-'], StringSplitOptions.RemoveEmptyEntries);
        return Array.Find(All, motif => motif.Stems.Split(' ').Any(stem =>
            Array.Exists(words, word => word.StartsWith(stem, StringComparison.OrdinalIgnoreCase)))) ?? Village;
    }

    private static readonly Motif Village =
        new("village", "M-11 0v-12h-3l14-11l14 11h-3V0h-8v-9h-6V0z", "");

    private static readonly Motif[] All =
    [
        new("fishing", "M-15-6h30l-5 6h-20zM0-8v-17l11 17zM-2-8v-13l-9 13z", "fish aqua pesc pêch pech uvuvi samaki"),
        new("herds",
            "M-11 0v-9l-3-7l4 2h15l2-5l-3-5l5 3l6 4l-1 2h-3l-2 7V0h-2v-7h-2V0h-2v-7h-8V0h-2v-7h-2V0z",
            "dairy livestock animal poultry goat cattle ganad lech élevage elevage lait mifugo maziwa ufugaji kuku"),
        new("crafts",
            "M-15 0v-3h21v-11h-13v5h-2v4h-1v-4h-3v-11h17v-4h3v4h5v3h3v6h-3v8h3V0z",
            "craft tailor sew textil manufact artesan artisan costur coutur ushonaji ufundi"),
        new("trade",
            "M-15-15l3-8h24l3 8q-3 4-6 0q-3 4-6 0q-3 4-6 0q-3 4-6 0q-3 4-6 0zM-12 0v-13h2v6h20v-6h2V0z",
            "trad retail shop market busines comerc tienda commerc négoce biashara duka"),
        new("crops", "M-1 0v-9q-8 0-8-8q8 0 9 6q0-10 10-10q0 9-9 10V0z",
            "crop agri agrí farm seed food horti cultiv cultur kilimo mazao"),
    ];
}
