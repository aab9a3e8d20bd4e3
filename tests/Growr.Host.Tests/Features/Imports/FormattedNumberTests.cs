using System.IO.Compression;
using System.Text;
using System.Text.Json.Nodes;
using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Imports;
using Growr.Host.Tests.Features.Accounting;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Imports;

/// <summary>Cells that show something else than the number that they store.</summary>
[Collection(nameof(LedgerHouse))]
public sealed class FormattedNumberTests(LedgerHouse house)
{
    private const string Styles = "xl/styles.xml";

    [Fact]
    public async Task Members_and_loans_that_are_here_by_their_bare_numbers_are_not_imported_again()
    {
        var lender = await house.FoundAsync();
        await lender.SendMembersAsync(
            "Member number,Name,Phone,Member since|105,Amina Otieno,0722000105,2021-05-20|"
                + "109,Esther Njeri,0722000109,2024-02-29",
            SentLists.Real);
        var form = ImportForm.Of(_ => null) with
        {
            IsDryRun = false,
            WithoutPhone = true,
            Hidden = new() { Rows = HiddenAnswer.LeaveOut },
            ProjectKey = await lender.ProjectAsync("Earlier"),
            On = new(2026, 1, 2),
        };
        await Assert.ThrowsAsync<RefusedError>(() => SendLoansAsync(BareLoans(), lender.SecondAdmin));
        var bare = await SendLoansAsync(BareLoans(), lender.Admin);

        var members = await SendAsync(
            WithLetter(LibreOfficeTests.Saved("members-1900.xlsx")),
            file => lender.Gate.Get<MemberImport>().RunAsync(lender.Admin, Scope.UsersOfOwnOrganization, file, form));
        var loans = await SendLoansAsync(WithLetter(Loans()), lender.Admin);

        Assert.Equal("NEW", bare[..1].Outcomes());
        Assert.Equal("KNOWN KNOWN", members.Outcomes());
        Assert.Equal("KNOWN", loans[..1].Outcomes());

        Task<List<JsonNode>> SendLoansAsync(Stream book, Caller by) =>
            SendAsync(book, file => lender.Gate.Get<LoanImport>().RunAsync(by, file, form));

        async Task<List<JsonNode>> SendAsync(Stream book, Func<SentFile, Task<ImportAnswer>> import) =>
            await (await lender.Gate.Get<FileTurns>().WorkAsync(lender.Tenant, book, import, default))
                .WrittenRowsAsync();
    }

    [Fact]
    public void A_total_without_a_word_below_rounded_rows_is_not_taken_for_a_payment()
    {
        var list = ListFile.Read(LibreOfficeTests.Saved("repayments-1900.xlsx"), RepaymentList.Form, Hints);
        var sum = new ColumnSum("amount");
        foreach (var row in list.Rows)
            sum.Add(row);
        Assert.True(sum.MayBeSum(Kes("1800.01")));
        Assert.False(sum.MayBeSum(Kes("1700")));
    }

    [Fact]
    public void A_calculated_amount_without_a_format_is_told_to_get_one() => Assert.Contains(
        "Format the column", new Cell("amount", "Amount", "1083.333333").FractionFault!.Message);

    private StatementHints Hints =>
        new(Kes("0").Currency, house.Today) { Hidden = new() { Rows = HiddenAnswer.LeaveOut } };

    // Counted from 1900, its days are in this house's past.
    private static MemoryStream Loans() => Changed(
        LibreOfficeTests.Saved("loans-1904.xlsx"), "xl/workbook.xml", "date1904=\"true\"", "date1904=\"false\"");

    private static MemoryStream BareLoans() => Changed(Loans(), Styles, "&quot;L-&quot;0000", "0");

    private static MemoryStream WithLetter(MemoryStream book) =>
        Changed(book, Styles, "]00000\"", "]&quot;M-&quot;0000\"");

    private static MemoryStream Changed(MemoryStream book, string part, string text, string replacement)
    {
        var copy = new MemoryStream();
        book.WriteTo(copy);
        using (var parts = new ZipArchive(copy, ZipArchiveMode.Update, leaveOpen: true))
        {
            using var content = parts.GetEntry(part)!.Open();
            var before = new StreamReader(content).ReadToEnd();
            Assert.Contains(text, before, StringComparison.Ordinal);
            content.SetLength(0);
            content.Write(Encoding.UTF8.GetBytes(before.Replace(text, replacement, StringComparison.Ordinal)));
        }
        copy.Position = 0;
        return copy;
    }
}
