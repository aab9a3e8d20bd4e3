using Growr.Actors.Funding;
using static Growr.Features.Documents.AgreementLanguage;

namespace Growr.Features.Documents;

/// <summary>The sections of <see cref="PlainInvestorContract"/> for senior terms. Their text never changes.</summary>
internal static class ContractDays
{
    /// <summary>Of all contracts with terms, only revised ones have this heading. A fund's node knows them by it.
    /// </summary>
    public const string RevisedHeading = "If cash is lost or spent";

    public static void Write(PdfDocument pdf, SeniorTerms terms, Money amount, string payingBack, int version)
    {
        var isRevised = version >= PlainInvestorContract.RevisedVersion;
        pdf.Keep(lines: 10);
        pdf.Heading("When and how you get money back");
        pdf.Paragraph("On each of these days, we owe you this part of what you paid in, and the yield that your money "
            + "has earned since the day before it in this list. All senior capital of the project has the same days. "
            + "We may pay earlier.");
        pdf.Cells(isHead: true, "Day", "Part", "If you pay in everything");
        foreach (var (day, principal) in terms.Days.Zip(CapitalDues.Principals(terms, amount)))
            pdf.Cells(isHead: false, English.Day(day.On), $"{day.PrincipalPercent} %", English.Text(principal));
        pdf.Paragraph("We pay only from the money of this project, so a day can be missed. If there is not enough for "
            + "all senior capital, each gets the same share. Money that we pay late earns until we pay it.");
        pdf.Paragraph("We keep cash back for these days. We lend money for longer than until 30 days before such a day "
            + "only if, by the plans of our loans, that day does not need it.");
        pdf.Paragraph($"{payingBack} If "
            + "our payment comes back from there, it stays due, but we have not missed its day while the project has "
            + "the cash for it."
            + (isRevised ? $" This holds only for {terms.CureDays} days after that day." : ""));
        pdf.Paragraph("We cannot change these days and limits while this contract holds.");
        if (Limits(terms).ToList() is [_, ..] limits)
            pdf.Section("The limits that we keep", limits);
        if (isRevised && terms.CoverMin is not null)
            pdf.Section("When we can take income", Income);
        if (isRevised && version < PlainInvestorContract.CostsVersion)
            pdf.Section(RevisedHeading, "If money is stolen, lost or spent on our costs, and the money that we keep "
                + "outside our projects does not cover it, the projects share the rest by their cash. This lowers "
                + "the cover, and junior capital loses first.");
        pdf.Section("If we miss a day or break a limit", Breach(terms));
        pdf.Section("Audit", "Once a year you can draw a sample of the project's loans, and have them checked by an "
            + "auditor whom you and we accept. The auditor reports by the loans' references, and does not tell you who "
            + "the borrowers are.");
    }

    private static IReadOnlyList<string> Income =>
    [
        "We can take income out of the project before you are paid back, for example to pay our staff. This is the "
            + "interest and the charges that borrowers have paid, less losses, what we set aside for losses, and all "
            + "yield that senior capital has earned so far.",
        "We do this only while we keep all days and limits, and only as far as the cover and the cash for the days "
            + "above allow it.",
    ];

    private static IEnumerable<string> Limits(SeniorTerms terms)
    {
        if (terms.AtRiskMax is { } most)
            yield return $"The share at risk is at most {most} %. It is rounded up to a whole percent.";
        if (terms.CoverMin is { } least)
            yield return $"The cover is at least {least} %. This is the project's cash and what its loans still owe "
                + "without being at risk, divided by all senior capital. It is rounded down to a whole percent.";
        if ((terms.AtRiskMax ?? terms.CoverMin) is not null)
            yield return "A loan is at risk if it is over 30 days late, counting pauses, or has a new plan that was "
                + "not kept yet. What we wrote off in this and the eleven months before counts in the share, too.";
    }

    private static IReadOnlyList<string> Breach(SeniorTerms terms) =>
    [
        "We check this at the end of each day, and you can see the result. Until all is kept again, we pay nothing to "
            + "junior capital and offer no new senior contract. If two of our admins pay junior capital all the same, "
            + "that is recorded, and what we owe you stays due.",
        $"If a payment is overdue or the cover is too low for more than {terms.CureDays} days, the project approves no "
            + "new loans until that is over. The days are counted from zero only after 30 days without it. The share at "
            + "risk alone does not stop lending. Our other projects go on.",
        "Investors who hold more than half of the senior capital can let lending go on, for at most 90 days at a time. "
            + "Only capital counts that was in place under a contract when the breach began. This moves no day, and "
            + "cannot be taken back.",
    ];
}
