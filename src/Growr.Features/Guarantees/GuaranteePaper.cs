using Growr.Actors.Identity.Jose;
using Growr.Features.Accounts;
using Growr.Features.Documents;
using Growr.Features.Loans;
using Growr.Hypercore.Crypto;
using Growr.Node.Documents;

namespace Growr.Features.Guarantees;

/// <summary>What a guarantor signs. It names nobody. Its bytes are signed, so other words get another number.</summary>
internal static class GuaranteePaper
{
    public const string Template = "growr-guarantee/1";

    /// <summary>The caller's key for this loan alone, to be disposed. It does not lead to her own loans.</summary>
    public static async Task<KeyPair> KeysAsync(Call call, LoanKey loan)
    {
        using var names = await call.OwnNamesAsync() ?? throw Borrowers.Erased;
        return names.KeysIn(new($"guarantee:{loan}"));
    }

    public static SignableDocument Of(Call call, User person, ISigner signer, GivenGuarantee given)
    {
        var lender = call.Organization;
        var (loan, guarantee) = given;
        var plan = guarantee.ToSign!;
        var code = AgreementLanguage.Catalog.In(person.Locale).Code;
        var language = new AgreementLanguage(
            code != "en" && lender.AgreementLanguages?.Contains(code) == true ? code : null);
        var most = language.Text(guarantee.Figures.Amount);
        var letters = PdfDocument.IsLatin(lender.LegalName) ? null : new PdfLetters();
        var pdf = new PdfDocument(letters) { IsSandbox = lender.IsSandbox };
        pdf.Title(language.Say("Guarantee"));
        pdf.Paragraph(language.Say($"{lender.LegalName} (\"we\") lends money to another member. If the borrower does "
            + $"not pay, you pay a part. You never pay more than {most} in all, with interest and charges."));
        if (plan.Proposal is not null)
            pdf.Paragraph(language.Say("The loan gets a new plan, which can last longer or cost more. If you sign, "
                + "your guarantee holds for that plan too."));
        pdf.Heading(language.Say("The main facts"));
        pdf.Row(language.Say("You pay at most"), most);
        pdf.Row(language.Say("Amount of the loan"), language.Text(plan.LoanAmount));
        pdf.Row(language.Say("Last payment of the loan"), plan.Proposal is null
            ? language.Say($"{language.Day(plan.EndsOn)}, or later if it is paid out later")
            : language.Day(plan.EndsOn));
        pdf.Section(language.Say("When you pay"),
            language.Say("We can ask you to pay when the loan is 30 days late, and 14 days after we have told you. You "
                + "pay the same share of what is late as you guarantee of the loan, or less. If we write the loan "
                + "off, all of it counts as late."),
            language.Say("If you have not paid 30 days after we asked, you get no new loan from us until you pay."));
        pdf.Section(language.Say("What you get back"),
            language.Say("The borrower owes you what you have paid, without interest. Once our loan is paid, we pass "
                + "on to you what the borrower pays us. We do not owe it ourselves."));
        pdf.Section(language.Say("When it ends"),
            language.Say("You can withdraw until we order the payout. After that, the guarantee ends when the loan is "
                + "paid. It runs again if a payment is reversed within 30 days, or if one of yours is reversed."),
            language.Say("A new plan that lasts longer or can cost more needs your signature."));
        pdf.Keep(lines: 8);
        pdf.Heading(language.Say("Details and signatures"));
        pdf.Row(language.Say("Our key"), call.Node.Verifiers.SignerOf(call.Tenant).Did());
        pdf.Row(language.Say("Your key"), signer.Did());
        pdf.Row(language.Say("Loan number"), $"{loan.Key} / {guarantee.Number} / {plan.Proposal ?? 0}");
        pdf.Row(language.Say("Text of this paper"), Template + language.Suffix);
        var title = language.Say("Guarantee");
        return new(title, pdf.Write(title, new DateTimeOffset(loan.AppliedOn, TimeOnly.MinValue, TimeSpan.Zero)));
    }
}
