using System.Globalization;
using System.Text.Json;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Node.Documents;

namespace Growr.Features.Documents;

/// <summary>
/// What a borrower signs before the payout. Here are the first three versions of its text, which signed papers keep; new loans
/// have <see cref="PlainLoanAgreement"/>. It names the borrower by the DID of this project alone, so who finds the paper learns no person.
/// Made again from a loan that was not rescheduled it has the same bytes.
/// </summary>
internal static class LoanAgreement
{
    /// <summary>The text's version, which is in it: other words get another number, as the bytes of old ones must not change.</summary>
    public const string Template = "growr-loan-agreement/1";

    /// <summary>The same words, where a name has letters beyond Latin-1: they are in the document with their font.</summary>
    public const string TemplateOfAllLetters = "growr-loan-agreement/2";

    /// <summary>With due dates that were chosen or move from days off, in whatever letters.</summary>
    public const string DatedTemplate = "growr-loan-agreement/3";

    /// <param name="lender">The organization.</param>
    /// <param name="lenderDid">What it signs with.</param>
    /// <param name="project">Name of the project.</param>
    /// <param name="loan">Approved.</param>
    public static SignableDocument Of(Organization lender, string lenderDid, string project, LoanView loan)
    {
        if (loan.AgreementVersion is { } version) return PlainLoanAgreement.Of(version, lender, lenderDid, project, loan);
        var contract = ContractOf(loan);
        var plan = RepaymentSchedule.Of(contract, TableDayOf(loan));
        var isLatin = PdfDocument.IsLatin($"{lender.LegalName}{lender.Name}{project}");
        var pdf = new PdfDocument(isLatin ? null : new PdfLetters()) { IsSandbox = lender.IsSandbox };
        pdf.Title("Loan agreement");
        pdf.Paragraph($"Between {lender.LegalName} (the lender) and the holder of the borrower's key below (the borrower).");
        Parties(pdf, lender, lenderDid, project, loan);
        pdf.Row("Text", loan.DueDates is not null ? DatedTemplate : isLatin ? Template : TemplateOfAllLetters);
        Terms(pdf, contract);
        if (loan.DueDates is { } dates) Dates(pdf, dates);
        Cost(pdf, plan);
        Plan(pdf, plan, TableDayOf(loan));
        Duties(pdf, loan.Terms, loan.ContractAmount.Currency);
        var title = $"Loan agreement {loan.Key}";
        return new SignableDocument(title, pdf.Write(title, new DateTimeOffset(loan.AppliedOn, TimeOnly.MinValue, TimeSpan.Zero)));
    }

    /// <summary>What the agreement's table is computed from.</summary>
    public static LoanContract ContractOf(LoanView loan) => new(loan.Terms, loan.ContractAmount, loan.Duration)
    {
        DueDates = loan.DueDates,
        HasEarlierRules = loan.AgreementVersion is null or < PlainLoanAgreement.CappedVersion,
        HasEarlierCashBack = loan.AgreementVersion is null or < PlainLoanAgreement.LimitedVersion,
    };

    /// <summary>The day of the payout that the table is for.</summary>
    public static DateOnly TableDayOf(LoanView loan) => loan.PlannedOn ?? loan.AppliedOn;

    private static void Parties(PdfDocument pdf, Organization lender, string lenderDid, string project, LoanView loan)
    {
        pdf.Heading("Parties and loan");
        pdf.Row("Lender", $"{lender.LegalName} ({lender.Name}), {lender.Country}");
        pdf.Row("Lender's key", lenderDid);
        pdf.Row("Borrower's key", loan.UserDid);
        pdf.Row("Loan", loan.Key.Value);
        pdf.Row("Project", $"{project} ({loan.ProjectKey})");
        pdf.Row("Applied on", Day(loan.AppliedOn));
        pdf.Row("Verification", loan.VerificationResultHash);
    }

    private static void Terms(PdfDocument pdf, LoanContract contract)
    {
        var terms = contract.Terms;
        pdf.Heading("Terms");
        pdf.Row("Amount", contract.Amount.ToString());
        pdf.Row("Paid out", contract.Payout.ToString());
        pdf.Row("Kind of loan", $"{Code(terms.Type)}, {Code(terms.RepaymentModel)}");
        pdf.Row("Instalments", $"{contract.DurationPeriods.ToString(CultureInfo.InvariantCulture)}, one every {terms.PeriodEvery.ToString(CultureInfo.InvariantCulture)} {Code(terms.PeriodUnit)}");
        pdf.Row("Interest", $"{terms.InterestRate} % a year, {Code(terms.DayCount)}");
        pdf.Row("Fee for paying out", $"{contract.DisbursementFee}, {Code(terms.FeeMode)}");
        if (terms.GracePeriod > 0) pdf.Row("Grace", $"{terms.GracePeriod.ToString(CultureInfo.InvariantCulture)} instalments without principal, interest: {Code(terms.GraceMode)}");
        if (!terms.CashBackRate.IsZero) pdf.Row("Cash-back", $"{terms.CashBackRate} % of the amount, when every instalment was paid on time");
        if (contract.RiskDeposit.IsPositive) pdf.Row("Risk deposit", $"{contract.RiskDeposit}, which stays the borrower's");
    }

    private static void Dates(PdfDocument pdf, DueDates dates)
    {
        pdf.Heading("Due dates");
        if (dates.FirstOn is { } first) pdf.Row("First instalment", $"{Day(first)}; whole periods later if the money is paid out too late for it");
        if (dates.DayOfMonth is { } day) pdf.Row("Day of the month", $"{day.ToString(CultureInfo.InvariantCulture)}, in shorter months the last day");
        if (dates.WorkingDays is not { } working) return;
        pdf.Paragraph($"An instalment that would be due on a day off is due on the {(working.DueOnDayOff == DueOnDayOff.Next ? "next working day" : "last working day before")}. It costs the same.");
        if (!working.DaysOff.IsEmpty) pdf.Row("Off every week", string.Join(", ", working.DaysOff.Select(Code)));
        var dated = working.Holidays.OrderBy(one => one.On).ToLookup(one => one.IsYearly, one => one.On);
        if (dated[true].Any()) pdf.Paragraph($"Off every year (month-day): {string.Join(", ", dated[true].Select(on => on.ToString("MM-dd", CultureInfo.InvariantCulture)))}.");
        if (dated[false].Any()) pdf.Paragraph($"Off once: {string.Join(", ", dated[false].Select(Day))}.");
    }

    private static void Cost(PdfDocument pdf, RepaymentSchedule plan)
    {
        var cost = CostDisclosure.Of(plan, deposit: plan.Contract.RiskDeposit);
        pdf.Heading("What it costs");
        pdf.Row("Interest and fees", (plan.Interest + plan.Contract.DisbursementFee).ToString());
        pdf.Row("To be repaid", plan.Total.ToString());
        if ((cost.EffectiveYearlyRate ?? cost.EffectiveYearlyRateByDate) is { } rate) pdf.Row("Effective rate", $"{rate} % a year");
    }

    private static void Plan(PdfDocument pdf, RepaymentSchedule plan, DateOnly on)
    {
        pdf.Heading("Plan");
        pdf.Paragraph($"If the money is paid out on {Day(on)}. On another day the dates move with it, and interest with the days between them.");
        pdf.Cells(isHead: true, "Due", "Principal", "Interest", "Fee", "Total");
        foreach (var row in plan.Rows) pdf.Cells(isHead: false, Day(row.PayBy), row.Principal.ToDecimalString(), row.Interest.ToDecimalString(), row.Fee.ToDecimalString(), row.Total.ToDecimalString());
    }

    private static void Duties(PdfDocument pdf, LoanTerms terms, Currency currency)
    {
        pdf.Heading("When it goes otherwise");
        var late = terms.Penalty;
        pdf.Paragraph(late.LateFee is null && late.InterestRate.IsZero
            ? "Being late costs nothing beyond the interest agreed."
            : $"An instalment late by more than {late.AfterDays.ToString(CultureInfo.InvariantCulture)} days costs {(late.LateFee ?? Money.Zero(currency))} once and {late.InterestRate} % a year on overdue principal; all of this together at most {late.Cap} % of the amount.");
        pdf.Paragraph($"Interest and penalties together never exceed {terms.TotalCostCap} % of the amount. The borrower may repay early at any time ({Code(terms.PrepaymentMode)}, rebate {Code(terms.EarlySettlementRebate)}).");
        pdf.Paragraph("Before the payout the borrower may cancel without cost.");
        pdf.Heading("Signatures");
        pdf.Paragraph("Each party signs these bytes with its key, apart from this file (JWS, RFC 7515, appendix F). Their SHA-256 stands in the lender's loan book. To check: growr document verify FILE --signature FILE.");
    }

    internal static string Code<T>(T value) where T : struct, Enum => JsonSerializer.SerializeToElement(value, Names).GetString()!;

    internal static string Day(DateOnly day) => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    private static readonly JsonSerializerOptions Names = WireTypes.JsonOptions();
}
