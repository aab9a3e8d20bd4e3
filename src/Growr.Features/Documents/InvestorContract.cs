using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Node.Documents;

namespace Growr.Features.Documents;

/// <summary>
/// What an investor and the originator sign before capital comes in. Here are the first two versions of its text, which
/// contracts keep that were offered with them; new ones have <see cref="PlainInvestorContract"/>. It names the investor by
/// a DID, and only a company also by its name.
/// </summary>
/// <param name="IntentId">The investor's intent, as funding rows refer to it.</param>
/// <param name="InvestorDid">What the investor signs with.</param>
/// <param name="Amount">What the investor undertakes to pay in.</param>
/// <param name="On">Business date; part of the bytes.</param>
internal sealed record InvestorContract(string IntentId, string InvestorDid, Money Amount, DateOnly On)
{
    /// <summary>See <see cref="LoanAgreement.Template"/>.</summary>
    public const string Template = "growr-investor-contract/1";

    /// <summary>See <see cref="LoanAgreement.TemplateOfAllLetters"/>.</summary>
    public const string TemplateOfAllLetters = "growr-investor-contract/2";

    /// <summary>As in <see cref="Commitment.TextVersion"/>.</summary>
    public int? TextVersion { get; init; }

    /// <summary>As in <see cref="Commitment.Terms"/>.</summary>
    public SeniorTerms? Terms { get; init; }

    /// <summary>The company that invests; null for a person. Only versions from 8 on can name one.</summary>
    public Creditor? Creditor { get; init; }

    /// <param name="originator">The organization.</param>
    /// <param name="originatorDid">What it signs with.</param>
    /// <param name="project">What is funded.</param>
    /// <param name="source">How the capital comes in.</param>
    public SignableDocument Write(Organization originator, string originatorDid, ProjectView project, FundingSource source)
    {
        if (TextVersion is { } version)
            return PlainInvestorContract.Of(version, this, originator, originatorDid, project, source);
        var isLatin = PdfDocument.IsLatin($"{originator.LegalName}{originator.Name}{project.Offer.Name}{source.Terms}");
        var pdf = new PdfDocument(isLatin ? null : new PdfLetters()) { IsSandbox = originator.IsSandbox };
        pdf.Title("Investor contract");
        pdf.Paragraph($"Between {originator.LegalName} (the originator) and the holder of the investor's key below (the investor).");
        pdf.Heading("Parties and project");
        pdf.Row("Originator", $"{originator.LegalName} ({originator.Name}), {originator.Country}");
        pdf.Row("Originator's key", originatorDid);
        pdf.Row("Investor's key", InvestorDid);
        pdf.Row("Intent", IntentId);
        pdf.Row("Project", $"{project.Offer.Name} ({project.Key})");
        pdf.Row("Runs", $"{LoanAgreement.Day(project.Offer.StartDate)} to {LoanAgreement.Day(project.Offer.EndDate)}");
        pdf.Row("Made on", LoanAgreement.Day(On));
        pdf.Row("Text", isLatin ? Template : TemplateOfAllLetters);
        pdf.Heading("Capital");
        pdf.Row("Amount", Amount.ToString());
        pdf.Row("Comes through", $"{source.Id}: {LoanAgreement.Code(source.Type)}, {LoanAgreement.Code(source.NetworkName)}, {source.TokenName}");
        pdf.Row("Tranche", source.Tranche == Tranche.Junior ? "JUNIOR: it bears losses first" : "SENIOR: it bears losses after junior capital");
        if (source.Tranche == Tranche.Senior) pdf.Row("Yield", $"{source.InterestRate} % a year, out of what borrowers pay");
        if (source.Terms.Length > 0) pdf.Row("Further terms", source.Terms);
        pdf.Heading("What both undertake");
        pdf.Paragraph("The investor pays the amount in after both have signed. The originator lends it within the project, by the project's published criteria, and pays back what comes in by rank of the tranches.");
        pdf.Paragraph("What borrowers do not repay is lost, junior capital first. Neither the amount nor the yield is guaranteed by anybody.");
        pdf.Paragraph("The originator keeps signed books of the project. The investor learns from them how each loan stands, and no borrower's person.");
        pdf.Heading("Signatures");
        pdf.Paragraph("Each party signs these bytes with its key, apart from this file (JWS, RFC 7515, appendix F). Their SHA-256 stands with the payment in the originator's funding book. To check: growr document verify FILE --signature FILE.");
        var title = $"Investor contract {IntentId}";
        return new SignableDocument(title, pdf.Write(title, new DateTimeOffset(On, TimeOnly.MinValue, TimeSpan.Zero)));
    }
}

/// <summary>A company as its contract names it, with the account for its repayments.</summary>
internal sealed record Creditor(string LegalName, string? RegistrationNumber, string Country, string Account)
{
    public override string ToString() => "company that invests";
}
