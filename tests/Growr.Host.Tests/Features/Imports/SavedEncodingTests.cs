using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Statements;
using Growr.Features.Imports;

namespace Growr.Host.Tests.Features.Imports;

/// <summary>Detectors of encodings guess wrongly on short files, so each name also gets a file of two rows.</summary>
public sealed class SavedEncodingTests
{
    private static readonly StatementHints Hints = new(Currency.Parse("EUR"), new DateOnly(2026, 6, 1));

    private static readonly string[] Names =
    [
        "Aïssatou N’Diaye", "Hélène Kouamé", "François Traoré", "Œuvre Sœur Thérèse", "José Muñoz", "María Peña",
        "Iñaki Ibáñez", "João Conceição", "Inês Gonçalves", "Antônio Araújo", "Ng’ang’a Wanjiru", "Mwanaisha Ng'ombe",
    ];

    private static readonly string[][] Files = [Names, .. Names.Select(name => new[] { name })];
    private static readonly string[] Amounts = ["1500,50", "1\u00a0500,50\u00a0€"];
    private static readonly Money Amount = new(150_050, Hints.Currency);

    public static TheoryData<int, bool> Encodings => new()
    {
        { 65001, false }, { 65001, true }, { 1200, false }, { 1200, true }, { 1201, false }, { 1201, true },
        { 1252, false },
    };

    [Theory, MemberData(nameof(Encodings))]
    public void A_member_list_keeps_its_names(int codePage, bool hasMark) => Assert.All(Files, names =>
    {
        using var file = Save(codePage, hasMark, "Name;Phone", names.Select(name => $"{name};0711000001"));
        Assert.Equal(names, ListFile.Read(file, MemberList.Form, Hints).Rows.Select(row => row["name"]));
    });

    [Theory, MemberData(nameof(Encodings))]
    public void A_loan_list_keeps_its_names_and_amounts(int codePage, bool hasMark) =>
        Assert.All(Files, names => Assert.All(Amounts, amount =>
        {
            using var file = Save(codePage, hasMark, "Name;Loan amount;Principal owed;Paid out on;Next due date",
                names.Select(name => $"{name};{amount};{amount};2026-01-15;2026-06-15"));
            var rows = ListFile.Read(file, LoanList.Form, Hints).Rows;
            Assert.Equal(names, rows.Select(row => row["name"]));
            Assert.All(rows, row => Assert.Equal(Amount, row.TryAmount("amount", out var read) ? read : default));
        }));

    [Theory, MemberData(nameof(Encodings))]
    public void A_statement_keeps_its_names_and_amounts(int codePage, bool hasMark) =>
        Assert.All(Files, names => Assert.All(Amounts, amount =>
        {
            using var file = Save(
                codePage, hasMark, "Date;Amount;Description", names.Select(name => $"2026-01-15;{amount};{name}"));
            var entries = StatementFile.Read(file, Hints).Entries;
            Assert.Equal(names, entries.Select(entry => entry.Text));
            Assert.All(entries, entry => Assert.Equal(Amount, entry.Amount));
        }));

    private static MemoryStream Save(int codePage, bool hasMark, string headings, IEnumerable<string> rows)
    {
        var encoding = CodePagesEncodingProvider.Instance.GetEncoding(codePage) ?? Encoding.GetEncoding(codePage);
        var text = string.Concat(rows.Prepend(headings).Select(row => row + "\r\n"));
        return new(encoding.GetBytes(hasMark ? '\uFEFF' + text : text));
    }
}
