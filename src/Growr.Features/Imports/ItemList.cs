using System.Text.RegularExpressions;
using Growr.Actors.Lending;
using Growr.Actors.Statements;
using Growr.Features.Accounts;

namespace Growr.Features.Imports;

/// <summary>Reads a list with one item of one loan in each row.</summary>
internal sealed partial class ItemList(ListedLoans loans, RowRemarks remarks, DateOnly today)
    : SecurityList(loans, remarks)
{
    public static readonly ListForm Form = FormOf(
        [
            new("cover", ListValue.Text, "cover, coverage, couverture, cobertura",
                "The percentage of the value that counts as cover. Otherwise all of it counts."),
            new("valuedOn", ListValue.PastDay,
                "valued on, valuation date, date of valuation, date valued, day of the valuation, =date",
                "The day of the valuation. Otherwise it is that of the payout."),
            new("amount", ListValue.Amount, "value, valuation, worth, =amount, valeur, valor, thamani",
                "What the item is worth."),
            new("kind", ListValue.Text, "kind, type, category, genre, tipo, aina", "The kind of the item."),
            new("identifier", ListValue.Text,
                "identifier, registration no, registration number, reg no, plate, title no, title number, title deed, "
                + "logbook, parcel, plot, immatriculation, placa",
                "The title, plate or other number of the item."),
            new("description", ListValue.Text,
                "description, details, particulars, =item, =collateral, =security, =asset, descripcion, maelezo",
                "What the item is, if it has no number."),
        ],
        ["identifier", "description", "kind"],
        "Loan number, Kind, Identifier, Value");

    /// <summary>Many members pledge "Furniture" or "2 cows", so the borrower's number must tell those apart.</summary>
    public static bool IsDescription(string identifier) => Description().IsMatch(identifier);

    protected override string[] OwnColumns { get; } = ["identifier", "description", "kind"];

    protected override string NameOf(SecurityImportRow row) => row.Item!.Identifier;

    protected override SecurityImportRow ReadOwn(ListRow row, SecurityImportRow read, NamedLoan loan)
    {
        var name = Cell.Of(row, OwnColumns.First(column => MemberList.IsGiven(row[column])));
        if ((name.DecimalsFault ?? NameFault(name)) is { } spoilt)
            return read.Refused(spoilt);
        var (valuedOn, day) = (loan.On, Cell.Of(row, "valuedOn"));
        if (MemberList.IsGiven(day.Value) && (!row.TryDay("valuedOn", out valuedOn) || valuedOn > today))
            return read.Refused(day.Fault($"{day.QuotedValue} is not a day up to today. Write it like 2021-05-20, or "
                + $"leave it out."));
        var (cover, share) = (RateE4.OneHundredPercent, Cell.Of(row, "cover"));
        // A spreadsheet saves 60% as 0.6, and 100% as 1.
        if (share.Value.Any(char.IsLetterOrDigit) && (!TypedRate.TryRead(share.Value, out cover, out _)
            || cover < RateE4.Zero || cover > RateE4.OneHundredPercent
            || (cover > RateE4.Zero && cover <= RateE4.FromPercent(1) && !share.Value.Contains('%'))))
            return read.Refused(share.Fault($"{share.QuotedValue} is not a share of the value. Write it like 60%."));
        var kind = KindOf(row["kind"]) ?? KindOf(row["description"]);
        var identifier = TypedText.OneLine(name.Value);
        return read with
        {
            Item = new(kind ?? CollateralKind.Other, identifier, read.Amount!.Value, valuedOn, cover),
            Listed = row,
            Warning = kind is null && MemberList.IsGiven(row["kind"])
                ? $"The kind {TypedText.Quoted(row["kind"])} is not known, so the item counts as something else."
                : null,
        };
    }

    private static ImportFault? NameFault(Cell name) => name.Value.Length > LengthMax || Shortened().IsMatch(name.Value)
        ? name.Fault($"{name.QuotedValue} is too long, or a spreadsheet has shortened it. Give the item's number as "
            + $"text.")
        : null;

    private static CollateralKind? KindOf(string text) =>
        MemberImports.Words(text).SelectMany(word => Kinds[word]).Cast<CollateralKind?>().FirstOrDefault();

    private static readonly ILookup<string, CollateralKind> Kinds = (
        from known in ((CollateralKind Kind, string Words)[])
        [
            (CollateralKind.Land, "land building house plot title terrain maison terreno casa ardhi shamba nyumba"),
            (CollateralKind.Vehicle,
                "vehicle car motorbike motorcycle lorry truck boat logbook vehicule moto vehiculo gari pikipiki"),
            (CollateralKind.Goods, "goods machinery equipment tools stock furniture chattels biens bienes mali"),
            (CollateralKind.Livestock, "livestock cattle cow cows goat goats sheep betail ganado mifugo"),
            (CollateralKind.Savings, "savings shares deposit deposits epargne ahorros akiba hisa"),
            (CollateralKind.Other, "other autre otro nyingine"),
        ]
        from word in known.Words.Split(' ')
        select (word, known.Kind)).ToLookup(one => one.word, one => one.Kind);

    private const int LengthMax = 500;

    [GeneratedRegex(@"^(?:\d{1,3} )?\D+$")]
    private static partial Regex Description();

    [GeneratedRegex(@"^\d[.,]\d+[eE]\+\d+$")]
    private static partial Regex Shortened();
}
