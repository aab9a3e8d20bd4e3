using System.Text;
using System.Text.RegularExpressions;
using Growr.Actors.Identity.Jose;
using Growr.Features.Documents;
using static Growr.Host.Tests.Features.Documents.DocumentSamples;

namespace Growr.Host.Tests.Features.Documents;

/// <summary>Papers of a sandbox say on each page that nothing in them is real.</summary>
public sealed partial class SandboxPaperTests
{
    [Fact]
    public void Each_page_of_a_sandboxs_papers_is_marked_and_no_page_of_others()
    {
        var (sandbox, plain) = (Organization with { IsSandbox = true }, Loan(60) with { AgreementVersion = 4 });
        foreach (var (made, real) in new[]
        {
            (LoanAgreement.Of(sandbox, Lender.Did(), "Irrigation", Loan(60)), Agreement(months: 60)),
            (LoanAgreement.Of(sandbox, Lender.Did(), "Irrigation", plain),
                LoanAgreement.Of(Organization, Lender.Did(), "Irrigation", plain)),
            (Contract(to: sandbox), Contract()),
            (Contract(version: 3, to: sandbox), Contract(version: 3)),
            (LoanAgreement.Of(sandbox, Lender.Did(), "\u1218\u1235\u1296", Loan(12)), Agreement("\u1218\u1235\u1296")),
            (Statement(Loan(12), [], lender: sandbox), Statement(Loan(12), [])),
        })
        {
            var (text, pages) = (Encoding.Latin1.GetString(made.Content),
                Page().Count(Encoding.Latin1.GetString(made.Content)));
            Assert.Equal(pages, Mark().Count(text));
            Assert.DoesNotMatch(Mark(), Encoding.Latin1.GetString(real.Content));
        }
        Assert.True(Page().Count(Encoding.Latin1.GetString(Agreement(months: 60).Content)) > 1);
    }

    [GeneratedRegex("/Type /Page ")]
    private static partial Regex Page();

    [GeneratedRegex(@"\(TEST: made in a sandbox\.")]
    private static partial Regex Mark();
}
