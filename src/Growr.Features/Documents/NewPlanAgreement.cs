using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Node.Documents;
using static Growr.Features.Documents.LoanInWords;

namespace Growr.Features.Documents;

/// <summary>
/// What a borrower signs before a new plan counts that can cost more. Its bytes are signed: other words get another
/// number.
/// </summary>
internal static class NewPlanAgreement
{
    public const string Template = "growr-new-plan/1";

    /// <param name="lender">The organization.</param>
    /// <param name="lenderDid">What it signs with.</param>
    /// <param name="loan">As it stands.</param>
    /// <param name="offer">The plan that waits.</param>
    public static SignableDocument Of(Organization lender, string lenderDid, LoanView loan, PlanOffer offer)
    {
        var contract = LoanAgreement.ContractOf(loan);
        var letters = PdfDocument.IsLatin(lender.LegalName) ? null : new PdfLetters();
        var pdf = new PdfDocument(letters) { IsSandbox = lender.IsSandbox };
        pdf.Title("New plan for your loan");
        pdf.Paragraph($"{lender.LegalName} (\"we\") offers you a new plan for your loan of "
            + $"{Text(loan.ContractAmount)}. It can cost you more than your present plan. If you do not sign, your "
            + "present plan stays.");
        pdf.Heading("The main facts");
        pdf.Row("Left to pay", $"{Text(offer.OutstandingAmount)}, instead of {Text(loan.OutstandingAmount)}");
        pdf.Row("To pay all today", $"{Text(offer.Payoff)}, instead of {Text(offer.PayoffBefore)}");
        pdf.Row("The plan begins", Day(offer.On));
        if (InterestBasis(offer.Terms) is { } basis)
            pdf.Paragraph(basis);
        if (offer.EndsCashBack)
            pdf.Paragraph("With a new plan you no longer get money back for paying on time.");
        pdf.Keep(lines: 8);
        pdf.Heading($"When to pay, and how much ({loan.ContractAmount.Currency.Code})");
        pdf.Table(["Pay by", "You pay", "Loan", "Interest", "Fees"], Rows(offer));
        pdf.Section("If you pay late",
        [
            .. LateCosts(contract, offer.Terms.Penalty),
            $"Interest and late charges of all plans together are never more than {Text(contract.CostMax)}.",
        ]);
        pdf.Section("If you pay early",
            $"You can pay early at any time, everything or a part, without a fee. {Saving(offer.Terms)}".TrimEnd());
        pdf.Keep(lines: 10);
        pdf.Heading("Details and signatures");
        pdf.Paragraph("Everything else in your loan agreement stays as it is.");
        pdf.Row("Our key", lenderDid);
        pdf.Row("Your key", loan.UserDid);
        pdf.Row("Loan number", loan.Key.Value);
        pdf.Row("Text of this paper", Template);
        var title = $"New plan {loan.Key}";
        return new SignableDocument(
            title, pdf.Write(title, new DateTimeOffset(offer.On, TimeOnly.MinValue, TimeSpan.Zero)));
    }

    private static List<IReadOnlyList<string>> Rows(PlanOffer offer) =>
    [
        .. from line in offer.Schedule
           where line.Total().IsPositive
           select (IReadOnlyList<string>)
           [
               Day(line.Due, "d MMM yyyy"), Number(line.Total()), Number(line.Principal), Number(line.Interest),
               Number(line.Fee + line.Penalty),
           ],
        ["Total", Number(offer.Schedule.Select(line => line.Total()).Aggregate((sum, one) => sum + one)), "", "", ""],
    ];
}
