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
        var language = new AgreementLanguage(loan.AgreementLanguage);
        var letters = PdfDocument.IsLatin(lender.LegalName) ? null : new PdfLetters();
        var pdf = new PdfDocument(letters) { IsSandbox = lender.IsSandbox };
        pdf.Title(language.Say("New plan for your loan"));
        pdf.Paragraph(language.Say($"{lender.LegalName} (\"we\") offers you a new plan for your loan of "
            + $"{language.Text(loan.ContractAmount)}. It can cost you more than your present plan. If you do not sign, "
            + $"your present plan stays."));
        pdf.Heading(language.Say("The main facts"));
        pdf.Row(language.Say("Left to pay"),
            language.Say($"{language.Text(offer.OutstandingAmount)}, instead of "
                + $"{language.Text(loan.OutstandingAmount)}"));
        pdf.Row(language.Say("To pay all today"),
            language.Say($"{language.Text(offer.Payoff)}, instead of {language.Text(offer.PayoffBefore)}"));
        pdf.Row(language.Say("The plan begins"), language.Day(offer.On));
        if (InterestBasis(offer.Terms, language) is { } basis)
            pdf.Paragraph(basis);
        if (offer.EndsCashBack)
            pdf.Paragraph(language.Say("With a new plan you no longer get money back for paying on time."));
        pdf.Keep(lines: 8);
        pdf.Heading(language.Say($"When to pay, and how much ({loan.ContractAmount.Currency.Code})"));
        pdf.Table([language.Say("Pay by"), language.Say("You pay"), language.Say("Loan"),
            language.Say("Interest"), language.Say("Fees")],
            Rows(offer, language));
        pdf.Section(language.Say("If you pay late"),
        [
            .. LateCosts(contract, offer.Terms.Penalty, language),
            language.Say($"Interest and late charges of all plans together are never more than "
                + $"{language.Text(contract.CostMax)}."),
        ]);
        pdf.Section(language.Say("If you pay early"),
            language.Say($"You can pay early at any time, everything or a part, without a fee. "
                + $"{Saving(offer.Terms, language)}").TrimEnd());
        pdf.Keep(lines: 10);
        pdf.Heading(language.Say("Details and signatures"));
        pdf.Paragraph(language.Say("Everything else in your loan agreement stays as it is."));
        pdf.Row(language.Say("Our key"), lenderDid);
        pdf.Row(language.Say("Your key"), loan.UserDid);
        pdf.Row(language.Say("Loan number"), loan.Key.Value);
        pdf.Row(language.Say("Text of this paper"), Template + language.Suffix);
        var title = language.Say($"New plan {loan.Key}");
        return new SignableDocument(
            title, pdf.Write(title, new DateTimeOffset(offer.On, TimeOnly.MinValue, TimeSpan.Zero)));
    }

    private static List<IReadOnlyList<string>> Rows(PlanOffer offer, AgreementLanguage language) =>
    [
        .. from line in offer.Schedule
           where line.Total().IsPositive
           select (IReadOnlyList<string>)
           [
               language.Day(line.Due, "d MMM yyyy"), language.Number(line.Total()),
               language.Number(line.Principal), language.Number(line.Interest),
               language.Number(line.Fee + line.Penalty),
           ],
        [
            language.Say("Total"),
            language.Number(offer.Schedule.Select(line => line.Total()).Aggregate((sum, one) => sum + one)),
            "", "", "",
        ],
    ];
}
