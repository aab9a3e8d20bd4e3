using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Lending;
using Growr.Features.Documents;
using Growr.Host.Tests.Features.Loans;
using Growr.Node.Documents;
using static Growr.Host.Tests.Features.Documents.DocumentSamples;

namespace Growr.Host.Tests.Features.Documents;

/// <summary>What version 9 of the agreement says about tax and insurance, for a loan of 20,000.</summary>
public sealed class ChargedAgreementTests
{
    private static readonly LoanTerms Stamped = new()
    {
        Type = LoanType.Flat,
        InterestRate = RateE4.Zero,
        Charges = [new() { Kind = ChargeKind.Tax, Fixed = Shillings(50_00) }],
    };

    /// <summary>True for the texts that only a loan with charges has.</summary>
    internal static bool IsOfCharges(string text) => text.Contains("nsurance", StringComparison.Ordinal)
        || text is "Tax" or "{0} of tax" or "{0}, {1} % of the fee" or "{0}, {1} % of the loan" or "a fee of {0}"
            or "{0} and {1}" or "{0}: {1}" or "{0}: the loan of {1} less {2}" or "About {0}: the loan of {1} less {2}";

    [Theory]
    [InlineData("19,320.00 KES: the loan of 20,000.00 KES less a fee of 400.00 KES, 80.00 KES of tax and 200.00 KES")]
    [InlineData("80.00 KES, 20 % of the fee")]
    [InlineData("200.00 KES, 1 % of the loan")]
    [InlineData("of interest, a fee of 400.00 KES, 80.00 KES of tax and 200.00 KES for insurance")]
    [InlineData("you get back the part of 200.00 KES of insurance")]
    [InlineData("Paying early does not bring back 80.00 KES")]
    public void The_agreement_itemizes_the_charges(string words) =>
        Assert.Contains(words, TextOf(Paper(ChargeTests.Terms, null, null)));

    [Fact]
    public void The_clauses_are_whole_in_each_language_and_keep_their_bytes()
    {
        var papers = (
            from code in new[] { null, "fr", "es", "sw" }
            from terms in new[] { ChargeTests.Terms, Stamped }
            from earlier in new[] { null, new EarlierLoan(new("earlier"), Shillings(1_766_00)) }
            select Paper(terms, code, earlier)).ToList();

        Assert.Contains("About 18,184.00 KES: the loan of 20,000.00 KES less 50.00 KES of tax and 1,766.00 KES for",
            TextOf(papers[3]));
        Assert.All(papers.Skip(4), paper => Assert.DoesNotMatch(@"\b([Yy]ou|the|of|and)\b|\[U\+", TextOf(paper)));
        Assert.Equal("e611513d8aab411efd0b8e14a2806a61",
            SignableDocument.HashOf(Encoding.UTF8.GetBytes(string.Concat(papers.Select(paper => paper.Hash))))[..32]);
    }

    private static SignableDocument Paper(LoanTerms terms, string? code, EarlierLoan? earlier) => LoanAgreement.Of(
        Organization, Lender.Did(), "Maji",
        Loan(6) with { Terms = terms, AgreementVersion = 9, AgreementLanguage = code, Settles = earlier });
}
