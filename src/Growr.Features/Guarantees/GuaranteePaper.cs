using Growr.Actors.Identity.Jose;
using Growr.Features.Accounts;
using Growr.Features.Documents;
using Growr.Features.Loans;
using Growr.Hypercore.Crypto;
using Growr.Node.Documents;

namespace Growr.Features.Guarantees;

/// <summary>What a guarantor signs. It names nobody. Its bytes are signed, so other words get another number.</summary>
internal sealed class GuaranteePaper
{
    public const string Template = "growr-guarantee/1", PledgeTemplate = "growr-pledge/1";

    /// <summary>With the sentences for a guarantor whom admins have proposed, or who joins a late loan.</summary>
    private const string JoiningTemplate = "growr-guarantee/2";

    private readonly AgreementLanguage _language;
    private readonly PdfDocument _pdf;

    private GuaranteePaper(Call call, User person)
    {
        var lender = call.Organization;
        var code = AgreementLanguage.Catalog.In(person.Locale).Code;
        _language = new(code != "en" && lender.AgreementLanguages?.Contains(code) == true ? code : null);
        _pdf = new(PdfDocument.IsLatin(lender.LegalName) ? null : new PdfLetters()) { IsSandbox = lender.IsSandbox };
    }

    /// <summary>The caller's key for one loan or group alone, to be disposed. It does not lead to her own loans.
    /// </summary>
    public static async Task<KeyPair> KeysAsync(Call call, string subject)
    {
        using var names = await call.OwnNamesAsync() ?? throw Borrowers.Erased;
        return names.KeysIn(new($"guarantee:{subject}"));
    }

    public static void Keep(Call call, SignableDocument paper, ISigner signer) =>
        call.Node.Documents.Keep(call.Tenant, paper, () =>
        [
            DetachedJws.Sign(paper.Content, call.Now, call.Node.Verifiers.SignerOf(call.Tenant)),
            DetachedJws.Sign(paper.Content, call.Now, signer),
        ]);

    public static SignableDocument Of(Call call, User person, ISigner signer, GivenGuarantee given)
    {
        var paper = new GuaranteePaper(call, person);
        var language = paper._language;
        var pdf = paper._pdf;
        var lender = call.Organization;
        var (loan, guarantee) = given;
        var plan = guarantee.ToSign!;
        var most = language.Text(guarantee.Figures.Amount);
        pdf.Title(language.Say("Guarantee"));
        pdf.Paragraph(language.Say($"{lender.LegalName} (\"we\") lends money to another member. If the borrower does "
            + $"not pay, you pay a part. You never pay more than {most} in all, with interest and charges."));
        if (plan.Proposal is not null)
            pdf.Paragraph(language.Say("The loan gets a new plan, which can last longer or cost more. If you sign, "
                + "your guarantee holds for that plan too."));
        else if (guarantee.IsOnPaper)
            pdf.Paragraph(language.Say("The loan is paid out, and you have guaranteed it on paper. If you sign, you "
                + "confirm that, and you cannot withdraw."));
        else if (guarantee.IsProposed)
            pdf.Paragraph(language.Say("The loan is paid out. Your guarantee begins as soon as your signature counts, "
                + "and you cannot withdraw after that."));
        else if (guarantee.Replaces is not null)
            pdf.Paragraph(language.Say("The loan is paid out, and you take the place of another guarantor. You can "
                + "withdraw until we have released that guarantor."));
        if (plan.Overdue is { } overdue)
            pdf.Paragraph(language.Say($"The borrower is late with {language.Text(overdue)} today. Your guarantee "
                + $"holds for that too."));
        pdf.Heading(language.Say("The main facts"));
        pdf.Row(language.Say("You pay at most"), most);
        pdf.Row(language.Say("Amount of the loan"), language.Text(plan.LoanAmount));
        pdf.Row(language.Say("Last payment of the loan"), loan.StartDate is null
            ? language.Say($"{language.Day(plan.EndsOn)}, or later if it is paid out later")
            : language.Day(plan.EndsOn));
        paper.AddTerms(call, signer);
        pdf.Row(language.Say("Loan number"), $"{loan.Key} / {guarantee.Number} / {plan.Proposal ?? 0}");
        var isJoining = plan.Proposal is null && (guarantee.IsProposed || plan.Overdue is not null);
        return paper.Finish(language.Say("Guarantee"), isJoining ? JoiningTemplate : Template, loan.AppliedOn);
    }

    public static SignableDocument OfPledge(
        Call call, User person, ISigner signer, Money total, DateOnly from, DateOnly until)
    {
        var paper = new GuaranteePaper(call, person);
        var language = paper._language;
        var pdf = paper._pdf;
        var most = language.Text(total);
        pdf.Title(language.Say("Pledge for your group"));
        pdf.Paragraph(language.Say($"{call.Organization.LegalName} (\"we\") lends money to members of your group. If "
            + $"one of them does not pay, you pay a part. You never pay more than {most} in all, with interest and "
            + $"charges."));
        pdf.Paragraph(language.Say("Each of these loans takes equal guarantees from the other members who have "
            + "pledged. We tell you your amount before its payout. Your group sees what you are asked to pay."));
        pdf.Paragraph(language.Say("If you end this pledge or leave the group, you guarantee no further loan. "
            + "Earlier guarantees stay, and what follows applies to each."));
        pdf.Heading(language.Say("The main facts"));
        pdf.Row(language.Say("You pay at most"), most);
        pdf.Row(language.Say("For applications until"), language.Day(until));
        paper.AddTerms(call, signer);
        return paper.Finish(language.Say("Pledge for your group"), PledgeTemplate, from);
    }

    private void AddTerms(Call call, ISigner signer)
    {
        var language = _language;
        _pdf.Section(language.Say("When you pay"),
            language.Say("We can ask you to pay when the loan is 30 days late, and 14 days after we have told you. You "
                + "pay the same share of what is late as you guarantee of the loan, or less. If we write the loan "
                + "off, all of it counts as late."),
            language.Say("If you have not paid 30 days after we asked, you get no new loan from us until you pay."));
        _pdf.Section(language.Say("What you get back"),
            language.Say("The borrower owes you what you have paid, without interest. Once our loan is paid, we pass "
                + "on to you what the borrower pays us. We do not owe it ourselves."));
        _pdf.Section(language.Say("When it ends"),
            language.Say("You can withdraw until we order the payout. After that, the guarantee ends when the loan is "
                + "paid. It runs again if a payment is reversed within 30 days, or if one of yours is reversed."),
            language.Say("A new plan that lasts longer or can cost more needs your signature."));
        _pdf.Keep(lines: 8);
        _pdf.Heading(language.Say("Details and signatures"));
        _pdf.Row(language.Say("Our key"), call.Node.Verifiers.SignerOf(call.Tenant).Did());
        _pdf.Row(language.Say("Your key"), signer.Did());
    }

    private SignableDocument Finish(string title, string template, DateOnly on)
    {
        _pdf.Row(_language.Say("Text of this paper"), template + _language.Suffix);
        return new(title, _pdf.Write(title, new DateTimeOffset(on, TimeOnly.MinValue, TimeSpan.Zero)));
    }
}
