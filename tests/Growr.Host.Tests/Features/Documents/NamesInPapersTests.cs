using System.Text;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Documents;

public sealed class NamesInPapersTests(LendingHouse house)
{
    [Fact]
    public async Task The_reports_of_an_office_keep_the_letters_of_its_name()
    {
        var admin = PageClient.Of((await house.OrganizationAsync("Letters")).Admin);
        await admin.PostAsync("office/settings", "save", "name=Letters", "legalName=Ngũgĩ SACCO");
        KeepsLetters((await admin.GetAsync("office/reports?as=pdf")).Html);
    }

    [Fact]
    public async Task The_statement_of_an_investor_keeps_the_letters_of_the_name()
    {
        var investor = await house.MemberAsync("INVESTOR", "wanjiru@letters.example", "Wanjirũ Ngũgĩ");
        var statement = await investor.DataAsync("{ investorStatement(year: 2026) { content } }");
        KeepsLetters(Encoding.Latin1.GetString(
            Convert.FromBase64String(LendingHouse.TextOf(statement, "investorStatement", "content"))));
    }

    private static void KeepsLetters(string pdf)
    {
        Assert.DoesNotContain("[U+", pdf, StringComparison.Ordinal);
        Assert.Contains("<0169>", pdf, StringComparison.Ordinal);
    }
}
