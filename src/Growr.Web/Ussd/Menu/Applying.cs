using Growr.Actors.Identity;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Features.Accounts;
using Growr.Features.Credentials;
using Growr.Features.Loans;
using Growr.Features.Notifications;
using Growr.Features.Origination;
using Growr.Features.Projects;
using Growr.Features.Rails;
using Growr.Features.Registers;
using Growr.Features.Tenancy;
using Growr.Features.Texts;
using Growr.Web.Portals;

namespace Growr.Web.Ussd.Menu;

/// <summary>"Apply for loan". Whoever is cut off and dials again goes on with what they had chosen.</summary>
internal static class Applying
{
    public static async Task<Step> OffersAsync(this Dialogue d)
    {
        d.Forget();
        var offers = (await d.AskAsync(new ListOffersForMe { First = Paging.SizeMax })).Items();
        if (offers.MinBy(one => one.Missing.Length) is { Missing: [_, ..] missing })
        {
            if (await d.InWalletAsync() is { } moved)
                return moved;
            var types = missing.Select(one => one.Type).Distinct().ToList();
            var needsCard = missing.Any(one => one.IsIssuedHere && one.Type == CredentialCategory.VctOf("kyc"));
            return d.No(needsCard ? "apply.none.id" : "apply.none",
                ("miss", string.Join(", ", types.Select(d.Texts.Credential))), types);
        }
        var lines = offers.Where(one => one.Missing.IsEmpty).OrderBy(one => one.Project.Offer.Name)
            .Select(one => d.LineOf(one.Project.Key, one.Project.Offer, one.Example)).ToList();
        return await d.ListAsync("apply", "list5", () => Task.FromResult(lines), d.MainAsync);
    }

    private static Line LineOf(this Dialogue d, ProjectKey project, ProjectOffer offer, LoanQuote example) =>
        new(d.Texts.Offer(offer.Name, example, offer.LoanTerms), () => d.BeginAsync(project));

    /// <summary>Says before the first question if other loans rule out a new one. The menu has no top-up.</summary>
    private static async Task<Step> BeginAsync(this Dialogue d, ProjectKey project)
    {
        var loans = await d.AskAsync(
            new ListLoans(OrderBy: LoanOrder.AppliedOn, Descending: true) { First = Paging.SizeMax });
        var next = NextLoan.After(loans.Items(), await d.OfferAsync(project));
        if (next.IsPossible && !next.NeedsTopUp)
            return await d.AmountAsync(project);
        if (next.Loans.Defaulted + next.Loans.WrittenOff > 0)
            return Explain("apply.overdue");
        if (next.Loans.Applications > 0)
            return Explain("apply.open");
        var today = (await d.AskAsync(new GetOrganization(d.Organization.Id)))!.BusinessDate;
        return next.FreeOn >= today
            ? Explain("apply.running.until", ("due", next.FreeOn))
            : Explain("apply.running");

        Step Explain(string id, params (string, object?)[] values) =>
            d.Ask(id, values, choice => choice == "0" ? d.OffersAsync() : Step.NotUnderstood);
    }

    private static async Task<Step> AmountAsync(this Dialogue d, ProjectKey project)
    {
        d.Leave(project, AmountAsync);
        var offer = await d.OfferAsync(project);
        return d.Amount("apply.amt", [("project", Gsm.Plain(offer.Name, PhoneTexts.ProjectMax))], offer.LoanMinAmount,
            offer.LoanMaxAmount, amount => d.DurationAsync(project, amount), d.OffersAsync);
    }

    private static async Task<Step> DurationAsync(this Dialogue d, ProjectKey project, Money amount)
    {
        d.Leave((project, amount), static (again, chosen) => again.DurationAsync(chosen.project, chosen.amount));
        var offer = await d.OfferAsync(project);
        var (min, max, rhythm) = (offer.LoanMinDuration, offer.LoanMaxDuration, d.Texts.Rhythm(offer.LoanTerms));
        return min == max ? await d.TermsAsync(new(project, amount, min))
            : Ask(offer.LoanTerms.PeriodEvery == 1 ? "apply.dur" : "apply.dur.every");

        Step Ask(string id) => d.Ask(id, [("from", min), ("n", max), .. rhythm], typed =>
            Questions.NumberIn(typed) switch
            {
                0 => d.AmountAsync(project),
                { } count when count >= min && count <= max => d.TermsAsync(new(project, amount, count)),
                _ => Ask("apply.dur.bad"),
            });
    }

    private static async Task<Step> TermsAsync(this Dialogue d, QuoteLoan wish)
    {
        d.Leave(wish, TermsAsync);
        LoanQuote quote;
        try
        {
            quote = await d.AskAsync(wish);
        }
        catch (RefusedError refused) when (refused.Refusal is { Code: Codes.LimitExceeded, Field: "duration" })
        {
            return d.TooDear("apply.cost", wish.ProjectKey);
        }
        if (quote.IsAboveCap)
            return d.TooDear("apply.cap", wish.ProjectKey);
        // The limits may have changed since: what is shown is what is applied for.
        var shown = new QuoteLoan(wish.ProjectKey, quote.Amount, quote.Duration);
        var terms = (await d.OfferAsync(wish.ProjectKey)).LoanTerms;
        return d.Charges(quote, () => d.Ask("apply.terms", d.TermsOf(quote, terms), choice => choice switch
        {
            "1" => d.WhereToAsync(shown),
            "2" => d.AmountAsync(wish.ProjectKey),
            "0" => d.GiveUpAsync(),
            _ => Step.NotUnderstood,
        }));
    }

    private static Step TooDear(this Dialogue d, string screen, ProjectKey project) => d.Ask(screen, [], choice =>
        choice == "2" ? d.AmountAsync(project) : choice == "0" ? d.GiveUpAsync() : Step.NotUnderstood);

    private static async Task<Step> WhereToAsync(this Dialogue d, QuoteLoan wish) =>
        !(await d.AskAsync(new ListPaymentWays())).Any(way => way.HasPayouts)
            ? await d.ConsentAsync(wish, PaymentRail.Cash)
            : d.Ask("apply.to", [], choice => choice switch
            {
                "1" => d.ConsentAsync(wish, PaymentRail.MobileMoney),
                "2" => d.ConsentAsync(wish, PaymentRail.Cash),
                "0" => d.GiveUpAsync(),
                _ => Step.NotUnderstood,
            });

    private static async Task<Step> ConsentAsync(this Dialogue d, QuoteLoan wish, PaymentRail rail)
    {
        var criteria = Presenting.CriteriaOf((await d.OfferAsync(wish.ProjectKey)).EligibilityCriteria);
        var types = criteria.Credentials.Select(one => one.Types[0]).ToList();
        var pinText = criteria.DebtsElsewhere ? "apply.pin.debts" : "apply.pin";
        var kinds = types.Select(d.Texts.Credential).Distinct();
        return d.Ask("apply.consent", [("kinds", string.Join(", ", kinds))], choice =>
            choice == "1" ? d.Pin(pinText, [], pin => d.ApplyAsync(wish, rail, types, pin), d.GiveUpAsync)
            : choice == "0" ? d.GiveUpAsync()
            : Step.NotUnderstood);
    }

    private static async Task<Step> ApplyAsync(
        this Dialogue d, QuoteLoan wish, PaymentRail rail, List<string> types, string pin)
    {
        var me = await d.AskAsync(new ProvePin(pin));
        d.Forget();
        PresentationRequestView? request = null;
        try
        {
            request = await d.DoAsync(new CreatePresentationRequest(wish.ProjectKey));
            var loan = await d.DoAsync(new ApplyForLoan(new LoanForm
            {
                ProjectKey = wish.ProjectKey,
                Amount = wish.Amount,
                Duration = wish.Duration,
                RequestId = new(request.Id),
                Presentations = (await d.DoAsync(new CreateVCPresentation(request.Id))).Presentations,
                PayoutTo = new(rail, rail == PaymentRail.Cash ? null : me.Phone),
            }));
            return loan.Status != LoanStatus.Approved ? d.End(d.SendsNews ? "apply.wait" : "apply.wait.plain")
                : d.End("apply.yes", ("amt", loan.PayoutAmount),
                    ("project", Gsm.Plain((await d.OfferAsync(wish.ProjectKey)).Name, PhoneTexts.ProjectMax)),
                    ("loan", ShortNumber.Of(loan.Key.Value)));
        }
        catch (RefusedError refused) when (!refused.Refusal.Retryable)
        {
            if (GuarantorTexts.ReasonOf(refused.Refusal) is { } owed)
                return d.Ask("apply.no", [("reason", d.Texts.Say(owed))], choice =>
                    choice == "1" ? d.PayAsync() : choice == "0" ? d.MainAsync() : Step.NotUnderstood);
            if (refused.Checks is [.., { CredentialId: PartnerDebts.Name, Code: Codes.NotEligible } debt]
                && await d.DeclinedWithDebtAsync(request?.Id, debt.Check == Checks.Affordable) is { } named)
                return named;
            return d.No("apply.no", ("reason", d.Texts.Reason(refused.Refusal.Code)), types);
        }
    }

    private static Step No(this Dialogue d, string id, (string, object?) why, List<string> types) =>
        d.Ask(id, [why], choice =>
            choice == "1" ? d.GetCredentialAsync(types) : choice == "0" ? d.MainAsync() : Step.NotUnderstood);

    private static async Task<ProjectOffer> OfferAsync(this Dialogue d, ProjectKey project) =>
        (await d.AskAsync(new GetProject(project)))?.Offer ?? throw RefusedError.NotFound("No such project.");
}
