using System.Text.RegularExpressions;
using Growr.Actors.Statements;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>Reads what lists of guarantors and of collateral have in common: sums, statuses, loans and amounts.
/// </summary>
internal abstract partial class SecurityList(ListedLoans loans, RowRemarks remarks)
{
    private readonly ColumnSum _sum = new("amount", groupedBy: "loan");

    /// <exception cref="StatementException">An amount or a date can mean two things.</exception>
    public List<SecurityImportRow> Read(IEnumerable<ListRow> listed)
    {
        var rows = listed.Select(Read).ToList();
        foreach (var ofLoan in rows.Index().Where(one => one.Item.Reason is null).GroupBy(one => one.Item.LoanKey)
            .ToList())
            foreach (var same in ofLoan.GroupBy(one => NameOf(one.Item), SameName))
            {
                // Of lines that differ, nobody knows which is right.
                var isAlike = same.All(one => one.Item.Amount == same.First().Item.Amount);
                foreach (var (at, row) in same.Skip(isAlike ? 1 : 0))
                    rows[at] = Twice(row, same.First(other => other.Index != at).Item);
            }
        return rows;
    }

    public static SecurityImportRow Twice(SecurityImportRow row, SecurityImportRow other) => row.Refused(
        new ImportFault(Codes.Duplicate, "row", "", $"Line {other.Line} has the same guarantor or item. Leave one "
            + $"line for it, or give numbers that tell them apart."));

    /// <summary>Compares as references are compared, but a spreadsheet may have dropped the zeros of 0012.</summary>
    public static IEqualityComparer<string> SameName { get; } = EqualityComparer<string>.Create(
        (one, other) => Reference.IsSame(WithoutZeros(one!), WithoutZeros(other!)),
        name => Reference.Canonical(WithoutZeros(name)).GetHashCode(StringComparison.Ordinal));

    /// <summary>The columns that say who the guarantor is, or what the item is.</summary>
    protected abstract string[] OwnColumns { get; }

    /// <summary>Reads those columns of a row whose loan and amount are known.</summary>
    protected abstract SecurityImportRow ReadOwn(ListRow row, SecurityImportRow read, NamedLoan loan);

    /// <summary>What a loan has only once.</summary>
    protected abstract string NameOf(SecurityImportRow row);

    protected static ListForm FormOf(ListColumn[] own, string[] needed, string example) => new(
        [
            new(null, ListValue.Text,
                "loan amount, amount of the loan, loan type, type of loan, principal, balance, outstanding, id no, "
                + "id number, national id, branch, officer, montant du pret, solde, monto del prestamo, saldo, salio"),
            new("status", ListValue.Text, "=status, =statut, =estado, =hali",
                "The status. Only what is in force is imported."),
            new("currency", ListValue.Text, "=currency, =devise, =moneda, =sarafu", "The currency of the amount."),
            .. RepaymentList.Form.Columns.Where(column => column.Name is "loan")
                .Select(column => column with { Headings = $"{column.Headings}, =loan" }),
            .. RepaymentList.Form.Columns.Where(column => column.Name is "phone"),
            .. own,
            .. RepaymentList.Form.Columns.Where(column =>
                column.Name is "member" or "firstName" or "middleName" or "lastName" or "name"),
        ],
        [["loan", "member", "phone", "name", "lastName"], [.. needed], ["amount"]],
        example,
        RowsMax: 20_000)
    {
        Review = Review,
    };

    /// <summary>The further figures of Growr's own exports need no question.</summary>
    protected static ListHeading[] Review(ListHeading[] found, Currency currency) =>
        PersonHeadings.Review(
            found.Any(one => one.Heading is "Exposure" or "Proceeds") && found.Any(one => one.Heading is "Loan number")
                ? Array.ConvertAll(found, one =>
                    one.Heading is "Loan" or "Guarantee" or "Exposure" or "Due" or "Paid" or "Claim" or "Proceeds"
                        ? ListHeading.Unused(one.Heading) with { Contains = one.Heading }
                        : one)
                : found,
            currency);

    private SecurityImportRow Read(ListRow row)
    {
        var read = new SecurityImportRow(row.Line, row.Sheet, LoanOutcomeOfImport.New);
        if (row.Problem is { } problem)
            return read.Refused(ImportFault.Invalid("row", row.Text, problem));
        var own = OwnColumns.Select(column => MemberList.Given(row, column)).OfType<string>().ToList();
        if (row.IsNote)
            return EndOfSection("This line has a single value, so it was taken for a note.");
        if (own is [] ? row.IsSum || !row.HasAny("loan", "member", "phone", "name") : own.TrueForAll(Sum().IsMatch))
            return EndOfSection("This line was taken for a sum.");
        _sum.Add(row);
        if (MemberList.Given(row, "status") is { } status && !InForce().IsMatch(TypedText.WithoutAccents(status)))
            return Ignored($"The status {TypedText.Quoted(status)} does not say that this is in force. Empty the cell "
                + $"to import it.");
        if (remarks.QuestionAbout(remarks.In(row).Where(IsOver)) is { } doubt)
            return read.Refused(doubt);
        var (loan, fault) = loans.Find(row);
        if (loan is null)
            return read.Refused(fault!);
        read = read with { LoanKey = loan.Key, Borrower = BorrowerName.Of(loan.Borrower) };
        if (own is [])
            return read.Refused(Cell.Of(row, OwnColumns[0]).Fault("This line names no guarantor or item."));
        var (cell, currency) = (Cell.Of(row, "amount"), loan.Amount.Currency);
        var text = cell.Value.Any(char.IsLetter) ? cell.Value : $"{row["currency"]} {cell.Value}".Trim();
        if (!row.TryAmount("amount", text, out var amount) || amount.Currency != currency || !amount.IsPositive
            || amount.MinorUnits > MinorUnitsMax)
            return read.Refused(cell.FractionFault ?? cell.Fault(
                $"{cell.QuotedValue} is not an amount above zero in {currency}. Write it "
                + $"like {TypedAmount.Example(currency)}."));
        return ReadOwn(row, read with { Amount = amount }, loan);

        SecurityImportRow EndOfSection(string why) =>
            _sum.EndWith(row) is { } mismatch ? read.Refused(mismatch) : Ignored(why);

        SecurityImportRow Ignored(string why) =>
            read with { Outcome = LoanOutcomeOfImport.Ignored, Reason = ImportFault.Invalid("row", row.Text, why) };
    }

    private static bool IsOver(Cell remark) => Over().IsMatch(TypedText.WithoutAccents(remark.Value));

    private static string WithoutZeros(string name) => name.All(char.IsAsciiDigit) ? name.TrimStart('0') : name;

    // All rows can be added without an overflow.
    private const long MinorUnitsMax = long.MaxValue / 20_000;

    [GeneratedRegex(@"^\W*(?:(?:sub|sous|grand)\W?)?(?:totals?|totaux|jumla)\b", RegexOptions.IgnoreCase)]
    private static partial Regex Sum();

    [GeneratedRegex(@"^(?:running|pledged|active?|actif|activ[oa]|current|open|valid|held|in force|en cours|vigente"
        + @"|hai)$", RegexOptions.IgnoreCase)]
    private static partial Regex InForce();

    [GeneratedRegex(@"\b(?:released|discharged|returned|withdrawn|replaced|cancell?ed|expired|sold|auctioned|stolen"
        + @"|deceased|declined|rejected|not signed|unsigned|liberee?|restituee?|annulee?|vendue?|liberad[oa]"
        + @"|devuelt[oa]|anulad[oa]|vendid[oa]|imerudishwa|imeuzwa|amejitoa|amefariki)\b", RegexOptions.IgnoreCase)]
    private static partial Regex Over();
}
