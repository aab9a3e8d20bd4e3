using Growr.Actors.Statements;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>Reads a list with one guarantor of one loan in each row.</summary>
internal sealed class GuarantorList(ListedLoans loans, RowRemarks remarks) : SecurityList(loans, remarks)
{
    public static readonly ListForm Form = FormOf(
        [
            new("amount", ListValue.Amount,
                "amount guaranteed, guaranteed amount, amount, guaranteed, guarantee, montant, importe, monto, kiasi",
                "The most that the guarantor has to pay."),
            new("guarantorNumber", ListValue.Text,
                "guarantor number, guarantor no, guarantor s number, guarantor s no, numero de la caution, numero del "
                + "avalista, namba ya mdhamini",
                "The member number of the guarantor."),
            new("guarantorPhone", ListValue.Text, "=guarantor phone", "The phone or card number of the guarantor."),
            new("guarantor", ListValue.Text, "guarantor, surety, caution, garant, avalista, fiador, mdhamini",
                "The name of the guarantor."),
        ],
        ["guarantorNumber", "guarantorPhone", "guarantor"],
        "Loan number, Guarantor number, Amount") with
    {
        Review = (found, currency) => Review(Array.ConvertAll(found, OfGuarantor), currency),
    };

    private readonly BorrowerSearch _members = loans.Members;

    protected override string[] OwnColumns { get; } = ["guarantor", "guarantorNumber", "guarantorPhone"];

    protected override string NameOf(SecurityImportRow row) => row.Guarantor!.Id.Value;

    protected override SecurityImportRow ReadOwn(ListRow row, SecurityImportRow read, NamedLoan loan)
    {
        var (guarantor, nobody) = Find(row);
        if (guarantor is null)
            return read.Refused(nobody! with { Field = "guarantor" });
        read = read with { Guarantor = BorrowerName.Of(guarantor) };
        return guarantor.Id == loan.Borrower.Id
            ? read.Refused(ImportFault.Invalid("guarantor", guarantor.Name, "Nobody can guarantee their own loan."))
            : read.Amount > loan.Amount
            ? read.Refused(Cell.Of(row, "amount").Fault($"Give an amount above zero, up to {loan.Amount}."))
            : read;
    }

    /// <summary>What the row can mean by its guarantor. A plain "Guarantor" can have either kind of number.</summary>
    public static Mention[] MentionsIn(ListRow row)
    {
        var number = Given("guarantorNumber");
        var phone = Given("guarantorPhone");
        var name = Given("guarantor");
        var bare = NumberIn(row).BareNumber;
        return number is not "" || phone is not "" || !name.Any(char.IsDigit)
            ? [new(number, MemberList.Plain(phone), name) { BareNumber = bare }]
            : [new(name, "", "") { BareNumber = bare }, new("", name, "")];

        string Given(string column) => MemberList.Given(row, column) ?? "";
    }

    private (PersonEntry? Guarantor, ImportFault? Fault) Find(ListRow row)
    {
        var cell = NumberIn(row);
        var found = Array.ConvertAll(
            MentionsIn(row), one => _members.Find(cell with { Value = one.Number }, one.Phone, one.Name));
        return found.FirstOrDefault(one => one.Borrower is not null, found[0]);
    }

    private static Cell NumberIn(ListRow row) =>
        Cell.Of(row, MemberList.Given(row, "guarantorNumber") is null ? "guarantor" : "guarantorNumber");

    // "Member number of the guarantor" is not the borrower's.
    private static ListHeading OfGuarantor(ListHeading one) =>
        one.Contains switch { "member" => "guarantorNumber", "phone" => "guarantorPhone", _ => null } is { } own
        && ListedGuarantors.IsAbout(one.Heading)
            ? one with { Contains = own, Meaning = Form.Columns.First(column => column.Name == own).Meaning }
            : one;
}
