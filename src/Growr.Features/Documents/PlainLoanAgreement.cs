using System.Diagnostics;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Node.Documents;

namespace Growr.Features.Documents;

/// <summary>
/// What a borrower signs before the payout, in sentences for people who have never read a contract. What does not apply
/// to a loan is left out. The text of a version never changes, because its bytes are signed: other words get another.
/// </summary>
internal static class PlainLoanAgreement
{
    /// <summary>Differs from version 4 only in that the cap also limits interest that is added to the loan.</summary>
    public const int CappedVersion = 5;

    /// <summary>Adds the limits of a cash-back, and that no two instalments share a day.</summary>
    public const int LimitedVersion = 6;

    /// <summary>Says what investors see of each loan, and has the loan's <see cref="AgreementClauses"/>.</summary>
    public const int ClausedVersion = 7;

    /// <summary>Adds the clause <see cref="AgreementClauses.ExplainsPrepayment"/>.</summary>
    public const int PrepaymentVersion = 8;

    /// <summary>Adds what a top-up keeps back, the fee for a bounced payment, and tax and insurance.</summary>
    public const int TopUpVersion = 9;

    /// <param name="version">Of the text, as the loan has it.</param>
    /// <param name="lender">The organization.</param>
    /// <param name="lenderDid">What it signs with.</param>
    /// <param name="project">Name of the project.</param>
    /// <param name="loan">Applied for or approved.</param>
    public static SignableDocument Of(int version, Organization lender, string lenderDid, string project, LoanView loan)
    {
        if (version is < 4 or > TopUpVersion)
            throw new UnreachableException($"There is no loan agreement of version {version}.");
        return Write(lender, lenderDid, project, new(loan.AgreementLanguage), new(
            version, LoanAgreement.ContractOf(loan), LoanAgreement.TableDayOf(loan), loan.AppliedOn, loan.PayoutTo,
            loan.Key.Value, loan.ProjectKey.Value, loan.UserDid, loan.VerificationResultHash, loan.AgreementClauses,
            loan.Settles)
        {
            Asked = loan.Asked,
            HasGuarantors = loan.Security is not null,
            Collateral = [.. (loan.Collateral ?? []).Where(item => item.Status == CollateralStatus.Pledged)],
        });
    }

    /// <summary>The agreement of an invented loan whose terms call for most of the sentences.</summary>
    public static SignableDocument Sample(Organization lender, AgreementLanguage language, DateOnly today)
    {
        var terms = new LoanTerms
        {
            Type = LoanType.Declining,
            InterestRate = RateE4.FromPercent(18),
            DisbursementFeeRate = RateE4.FromPercent(2),
            CashBackRate = RateE4.FromPercent(1),
            RiskDepositRate = RateE4.FromPercent(5),
            ToleranceDays = 3,
            Penalty = new() { LateFee = Money.Parse("100", lender.Currency), InterestRate = RateE4.FromPercent(6) },
        };
        var contract = new LoanContract(terms, Money.Parse("20000", lender.Currency), 6);
        return Write(lender, "-", "-", language, new(
            AgreementVersions.Newest, contract, today, today, new(PaymentRail.Cash, null), "-", "-", "-", "-",
            new(NamesAuditor: true, HasSheets: true)));
    }

    private static SignableDocument Write(
        Organization lender, string lenderDid, string project, AgreementLanguage language, Particulars loan)
    {
        var words = new LoanInWords(loan.Contract, loan.TableDay, language);
        var names = $"{lender.LegalName}{lender.Name}{project}{lender.HelpContact}{words.DaysOff}";
        var letters = PdfDocument.IsLatin(names) ? null : new PdfLetters();
        var pdf = new PdfDocument(letters) { IsSandbox = lender.IsSandbox };
        pdf.Title(language.Say("Loan agreement"));
        pdf.Paragraph(language.Say($"{lender.LegalName} (\"we\") lends money to you, the borrower. This paper says "
            + $"what you get, what you pay and when. If anything is unclear, ask us before you sign."));
        if (loan.Asked is { } asked) pdf.Section(language.Say("Our offer"), [.. Offer(asked, loan.Contract, language)]);
        pdf.Heading(language.Say("The main facts"));
        foreach (var (name, value) in words.Facts(loan.Settles)) pdf.Row(name, value);
        foreach (var line in words.Interest()) pdf.Paragraph(line);
        Payments(pdf, words, loan.TableDay, language);
        pdf.Section(language.Say("How you get the money"),
        [
            .. words.TopUp(loan.Settles, loan.AppliedOn),
            HandedOver(loan.PayoutTo, language),
            language.Say("You can cancel free of charge until we start to pay the money out."),
        ]);
        pdf.Section(language.Say("How to pay"), [.. WaysToPay(loan, language)]);
        pdf.Section(language.Say("If you pay late"), [.. words.Late()]);
        if (loan.HasGuarantors)
            pdf.Section(language.Say("Your guarantors"),
                language.Say("Your guarantors see your name, the amount and the end of this loan. We tell them when "
                    + "you are 7 days late, and can ask them to pay when you are 30 days late."),
                language.Say("You then owe them what they have paid, without interest. Pay it to us after this loan, "
                    + "and we pass it on. Until then you cannot get another loan from us."));
        Collateral(pdf, loan.Collateral, language);
        pdf.Section(language.Say("If you pay early"),
            [.. words.Early(), .. loan.Version < PrepaymentVersion ? [] : words.PrepaymentClause()]);
        pdf.Section(language.Say("Questions and complaints"),
            language.Say("You can ask us about this loan or complain at any time. ")
                + (lender.HelpContact is { } help
                    ? $"{help.TrimEnd('.')}."
                    : language.Say("Talk to the person who visits you, or come to our office.")),
            language.Say("If our answer does not help you, you can go to the authority that protects borrowers in your "
                + "country."));
        pdf.Section(language.Say("What we record about you"), [.. Privacy(loan, language)]);
        Details(pdf, lender, lenderDid, project, loan, language);
        var title = language.Say($"Loan agreement {loan.Key}");
        var at = new DateTimeOffset(loan.AppliedOn, TimeOnly.MinValue, TimeSpan.Zero);
        return new SignableDocument(title, pdf.Write(title, at));
    }

    private static IEnumerable<string> Offer(LoanSize asked, LoanContract offered, AgreementLanguage language)
    {
        if (asked.Amount != offered.Amount)
            yield return language.Say($"You applied for {language.Text(asked.Amount)}. We offer you "
                + $"{language.Text(offered.Amount)} instead.");
        if (asked.Duration != offered.DurationPeriods)
            yield return asked.Duration < offered.DurationPeriods
                ? language.Say("This loan runs longer than you asked for. The table shows all its payments.")
                : language.Say("This loan ends sooner than you asked for. The table shows all its payments.");
        yield return language.Say("If you sign, you accept this offer. If you do not sign, it costs you nothing.");
    }

    private static void Collateral(PdfDocument pdf, CollateralItem[] items, AgreementLanguage language)
    {
        if (items is [])
            return;
        pdf.Section(language.Say("Your collateral"), language.Say("You pledge this collateral, and get it back when "
            + "the loan is paid. If you do not pay, we can sell it as the law allows. The money counts as your "
            + "payment, and what is left after the loan and your guarantors is yours."));
        foreach (var item in items)
            pdf.Row(item.Kind switch
            {
                CollateralKind.Land => language.Say("Pledged land or building"),
                CollateralKind.Vehicle => language.Say("Pledged vehicle"),
                CollateralKind.Goods => language.Say("Pledged goods"),
                CollateralKind.Livestock => language.Say("Pledged livestock"),
                CollateralKind.Savings => language.Say("Pledged savings"),
                _ => language.Say("Pledged item"),
            }, language.Text(item.Value));
    }

    private static void Payments(PdfDocument pdf, LoanInWords words, DateOnly on, AgreementLanguage language)
    {
        pdf.Keep(lines: 8);
        pdf.Heading(language.Say($"When to pay, and how much ({words.CurrencyCode})"));
        pdf.Table(words.TableHead, words.TableRows());
        pdf.Paragraph(language.Say($"This table is for a payout on {language.Day(on)}. {words.OtherPayoutDay}"));
        if (words.DaysOff is { } off) pdf.Paragraph(off);
    }

    private static IEnumerable<string> WaysToPay(Particulars loan, AgreementLanguage language)
    {
        yield return language.Say("You can pay our staff in cash. They count the money first, then you get a code. "
            + "Tell them the code only if the amount in the message is right: the code confirms your payment.");
        if (loan.Clauses is { HasSheets: true })
            yield return language.Say("At a meeting of your group, you can also pay our agent in cash without a code. "
                + "The agent then signs the amount on your printed schedule. Cash that the agent has signed for is "
                + "paid, even if it does not reach our office. Keep that paper, and show it to us if a payment is "
                + "missing.");
        yield return language.Say("If you pay in another way, use only the number, account or address that we gave "
            + "you, and keep the reference of your payment.");
    }

    private static IEnumerable<string> Privacy(Particulars loan, AgreementLanguage language)
    {
        yield return language.Say("We record this loan, your payments and their dates. You can see this record, and so "
            + "can those of our staff who work on your loan.");
        if (loan.Clauses is { HasSheets: true })
            yield return language.Say("If you are in a group, its members can see at a meeting what you have to pay, "
                + "and what you pay.");
        yield return loan.Version < ClausedVersion
            ? language.Say("Investors and the public can see figures about our loans, but not who you are. Others see "
                + "your credit history only if you agree.")
            : language.Say("Investors see the amounts and repayments of each loan, and whether it is late, without a "
                + "name. The public can see less exact figures. So somebody who knows your amount, or sees you pay, "
                + "could recognise your loan. Others see your credit history only if you agree.");
        if (loan.Clauses is { NamesAuditor: true })
            yield return language.Say("Investors in this project can have loans checked by an auditor whom they and we "
                + "accept. If yours is chosen, we give the auditor your name, your contact and the record of this "
                + "loan, and the auditor may visit you. The auditor reports to the investors without your name.");
        yield return language.Say("If you ask us to delete your data after the loan, we delete your name and contact. "
            + "The record of the loan stays, without your name.");
        if (loan.Clauses is { RetentionYears: { } years })
            yield return language.Say($"But we first lock away your name, ID number, address, the scans of your "
                + $"identity documents and the numbers of all your loans. Only our admins and auditors can open them, "
                + $"and each time we record who did and why. We destroy them when this many years have passed since "
                + $"your last loan or guarantee ended: {years}.");
    }

    private static string HandedOver(PayoutTo to, AgreementLanguage language) => to switch
    {
        { Receiver: DisbursementTarget.ThirdParty } =>
            language.Say("We pay the money to the supplier of what you buy with this loan, not to you."),
        { Rail: PaymentRail.Cash } =>
            language.Say("You get the money in cash. Count it first. Then tell us the code that you got: it confirms "
                + "that you have it."),
        { Rail: PaymentRail.MobileMoney } => language.Say("You get the money by mobile money, on your phone."),
        { Rail: PaymentRail.Bank } => language.Say("You get the money in your bank account."),
        { Rail: PaymentRail.Bitcoin or PaymentRail.Lightning or PaymentRail.Rootstock } =>
            language.Say($"You get the money over {to.Rail}, at the address that you gave us."),
        _ => throw new UnreachableException(to.Rail.ToString()),
    };

    private static void Details(
        PdfDocument pdf, Organization lender, string lenderDid, string project, Particulars loan,
        AgreementLanguage language)
    {
        pdf.Keep(lines: 16);
        pdf.Heading(language.Say("Details and signatures"));
        pdf.Paragraph(language.Say("Your name is not on this paper, so that nobody who finds it learns about your "
            + "loan. You and we each have a key instead."));
        pdf.Row(language.Say("Lender"), $"{lender.LegalName} ({lender.Name}), {lender.Country}");
        pdf.Row(language.Say("Our key"), lenderDid);
        pdf.Row(language.Say("Your key"), loan.UserDid);
        pdf.Row(language.Say("Loan number"), loan.Key);
        pdf.Row(language.Say("Project"), $"{project} ({loan.ProjectKey})");
        pdf.Row(language.Say("You applied on"), language.Day(loan.AppliedOn));
        pdf.Row(language.Say("Result of our checks"), loan.ResultHash);
        pdf.Row(language.Say("Text of this paper"), $"growr-loan-agreement/{loan.Version}{language.Suffix}");
        pdf.Paragraph(language.Say("You and we sign this file with these keys. The signatures are kept beside it (JWS, "
            + "RFC 7515, appendix F), and its SHA-256 is in our loan book. Anybody can check them: growr document "
            + "verify FILE --signature FILE"));
    }

    private sealed record Particulars(
        int Version, LoanContract Contract, DateOnly TableDay, DateOnly AppliedOn, PayoutTo PayoutTo, string Key,
        string ProjectKey, string UserDid, string ResultHash, AgreementClauses? Clauses, EarlierLoan? Settles = null)
    {
        public LoanSize? Asked { get; init; }
        public bool HasGuarantors { get; init; }
        public CollateralItem[] Collateral { get; init; } = [];
    }
}
