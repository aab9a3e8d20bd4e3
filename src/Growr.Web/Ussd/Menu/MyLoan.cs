using Growr.Actors.Lending;
using Growr.Features.Accounts;
using Growr.Features.Help;
using Growr.Features.Loans;
using Growr.Features.Notifications;
using Growr.Features.Projects;
using Growr.Features.Rails;
using Growr.Features.Texts;
using Growr.Web.Portals;

namespace Growr.Web.Ussd.Menu;

/// <summary>"My loan": signing it, what is owed, the plan and the payments.</summary>
internal static class MyLoan
{
    /// <summary>The open loans of the caller, or for an agent those of a borrower.</summary>
    public static async Task<List<LoanView>> LoansAsync(this Dialogue d, ActorId? borrower = null) =>
        (await d.AskAsync(new ListLoans(BorrowerId: borrower) { First = Paging.SizeMax })).Items()
            .FindAll(loan => LoanLookup.IsOpen(loan) || LoanFinder.IsBeingRepaid(loan));

    public static async Task<LoanView> LoanAsync(this Dialogue d, LoanKey key) =>
        await d.AskAsync(new GetLoan(key)) ?? throw RefusedError.NotFound("No such loan.");

    /// <summary>Goes on with the only loan, or asks which one is meant.</summary>
    public static async Task<Step> WhichAsync(this Dialogue d, List<LoanView> loans, Func<LoanView, Task<Step>> next)
    {
        if (loans is [var only])
            return await next(only);
        var lines = new List<Line>();
        foreach (var (key, project) in loans.Select(loan => (loan.Key, loan.ProjectKey)))
            lines.Add(new(await d.ProjectAsync(project), async () => await next(await d.LoanAsync(key))));
        return await d.ListAsync("loans", "list5", () => Task.FromResult(lines), d.MainAsync);
    }

    public static Step NoLoan(this Dialogue d) =>
        d.Ask("loan.none", [], key => key == "3" ? d.OffersAsync() : key == "0" ? d.MainAsync() : Step.NotUnderstood);

    public static async Task<Step> MyLoanAsync(this Dialogue d) => await d.LoansAsync() is [_, ..] loans
        ? await d.WhichAsync(loans, loan =>
            loan.PlanOffer is { AwaitsGuarantors: false }
                ? d.OfferPlanAsync(loan, () => d.ShowAsync(loan))
                : d.ShowAsync(loan))
        : d.NoLoan();

    /// <summary>What is to be paid next: what is due, or else the next instalment.</summary>
    public static Money NextPayment(this LoanView loan) =>
        loan.AmountDue is { IsPositive: true } due ? due
        : loan.NextDue?.Amount ?? loan.OutstandingAmount + loan.OwedToGuarantors();

    public static (string, object?)[] TermsOf(
        this Dialogue d, LoanQuote quote, LoanTerms terms, TopUp? topUp = null) =>
        [.. BorrowerNews.TermsOf(quote, topUp), ("pays", d.Texts.Payments(quote, terms))];

    public static async Task<Step> SignAsync(this Dialogue d, LoanView loan)
    {
        var key = loan.Key;
        var topUp = await d.AskAsync(new GetTopUp(loan.Key));
        var hash = (await d.AskAsync(new GetLoanAgreement(key)))!.Hash;
        var (fee, rate) = (loan.Terms.Penalty.LateFee, loan.Terms.Penalty.InterestRate);
        var asking = fee is { IsPositive: true }
            ? rate.IsZero ? "sign.pin.fee" : "sign.pin.both"
            : rate.IsZero ? "sign.pin" : "sign.pin.rate";
        var terms = d.TermsOf(BorrowerNews.QuoteOf(loan), loan.Terms, topUp);
        return loan.Asked is { } asked ? Offer(asked) : TopUp();

        Step Offer(LoanSize size) => d.Read("sign.offer",
        [
            ("asked", size.Amount), ("was", Gsm.Plain(d.Texts.Words.Time(size.Duration, loan.Terms))),
            ("offer", loan.ContractAmount), ("term", Gsm.Plain(d.Texts.Words.Time(loan.Duration, loan.Terms))),
        ], TopUp);

        Step TopUp() => topUp is null ? Charges() : d.Read("sign.topup", terms, Charges);

        Step Charges() => d.Charges(BorrowerNews.QuoteOf(loan), Fees);

        Step Fees() => loan.Terms.Penalty.BounceFee is { IsPositive: true } bounceFee
            ? d.Read("sign.bounce", [("fee", bounceFee)], Sign)
            : Sign();

        Step Sign() => d.Ask("sign", terms, choice => choice switch
        {
            "1" => d.Pin(asking, [("fee", fee), ("apr", rate)], async pin =>
            {
                await d.DoAsync(new SignLoan(key, hash, pin));
                return d.End(topUp is null ? "sign.ok" : "sign.ok.topup", terms);
            }, d.MainAsync),
            "2" => d.Cancel(key),
            "0" => d.MainAsync(),
            _ => Step.NotUnderstood,
        });
    }

    /// <summary>Shows the tax and insurance of a loan first, if it has any.</summary>
    public static Step Charges(this Dialogue d, LoanQuote quote, Func<Step> next)
    {
        var tax = quote.Charges.SumOf(quote.Amount.Currency, ChargeKind.Tax);
        var premium = quote.Charges.SumOf(quote.Amount.Currency, ChargeKind.Insurance);
        var id = premium.IsZero ? "charges.tax" : tax.IsZero ? "charges.insurance" : "charges.both";
        return quote.Charges.IsEmpty
            ? next()
            : d.Read(id, [("amt", quote.Amount), ("fee", tax), ("inst", premium)], next);
    }

    /// <summary>Takes the code for a delivery that waits, from its borrower or their agent.</summary>
    public static Step? ServiceCode(this Dialogue d, LoanView loan)
    {
        if (loan.Services.LastOrDefault(one => one.Status == ServiceStatus.Waiting) is not { } waiting)
            return null;
        var (key, service, item) = (loan.Key, waiting.Key, Gsm.Plain(waiting.Service, PhoneTexts.ItemMax));
        return d.Code("svc.otp", [("item", item)], async code =>
        {
            await d.DoAsync(new ConfirmService(key, service, code));
            return d.End("svc.ok", ("item", item));
        }, d.MainAsync);
    }

    private static async Task<Step> ShowAsync(this Dialogue d, LoanView loan, bool wantsDetails = false)
    {
        if (loan is { Status: LoanStatus.Approved, Signature: null })
            return await d.SignAsync(loan);
        var (key, due) = (loan.Key, loan.NextPayment());
        if (loan.Status == LoanStatus.Repaid)
            return d.Ask("loan.backed", [("bal", due)], choice =>
                choice == "1" ? d.PayAsync(key) : choice == "0" ? d.MainAsync() : Step.NotUnderstood);
        var hasService = loan.Services.Any(one => one.Status == ServiceStatus.Waiting);
        var fees = loan.Schedule
            .Aggregate(Money.Zero(due.Currency), (sum, line) => sum + line.Penalty - line.PaidPenalty);
        (string, object?)[] values =
        [
            ("project", await d.ProjectAsync(loan.ProjectKey)), ("bal", loan.OutstandingAmount), ("inst", due),
            ("due", loan.NextDue?.On), ("fee", fees),
            ("count", d.Texts.Payments(loan.Schedule.Count(line => line.DaysPastDue > 0 && line.Unpaid().IsPositive))),
            ("amt", loan.Status == LoanStatus.Draft ? loan.AmountWanted() : loan.PayoutAmount),
        ];
        var topUp = loan.Status == LoanStatus.Approved ? await d.AskAsync(new GetTopUp(key)) : null;
        var waiting = loan.Status == LoanStatus.Draft ? "loan.asked"
            : topUp is null ? "loan.signed" : "loan.signed.topup";
        if (loan.Status is LoanStatus.Draft or LoanStatus.Approved)
            return d.Ask(waiting, topUp is null ? values : BorrowerNews.SplitOf(topUp), choice =>
                choice == "2" ? d.Cancel(key) : choice == "4" ? ServiceAsync()
                : choice == "5" && loan.Security is not null ? d.NameGuarantor(loan)
                : choice == "0" ? d.MainAsync() : Step.NotUnderstood)
                .Offering(4, hasService).Offering(5, loan.Security is not null);
        if (loan.DaysPastDue > 0 && !wantsDetails)
            return d.Ask(fees.IsPositive ? "loan.late.fees" : "loan.late", values, choice => choice switch
            {
                "1" => d.PayAsync(key),
                "2" => d.CallMeAsync(HelpKind.CannotPay),
                "3" => BackAsync(),
                "0" => d.MainAsync(),
                _ => Step.NotUnderstood,
            });
        return d.Ask("loan", values, choice => choice switch
        {
            "1" => d.ListAsync("loan.sch", "paylist", async () => d.Lines((await d.LoanAsync(key)).Schedule
                .Where(line => line.Unpaid().IsPositive).Select(line => (line.Due, line.Unpaid()))), BackAsync),
            "2" => d.ListAsync("loan.pays", "paylist", async () => d.Lines((await d.LoanAsync(key)).Payments.Reverse()
                .Where(paid => !paid.IsReversed).Select(paid => (paid.On, paid.Amount))), BackAsync),
            "3" => d.PayOffAsync(key, BackAsync),
            "4" => ServiceAsync(),
            "0" => d.MainAsync(),
            _ => Step.NotUnderstood,
        }).Offering(4, hasService);

        async Task<Step> BackAsync() => await d.ShowAsync(await d.LoanAsync(key), wantsDetails: true);

        async Task<Step> ServiceAsync() => d.ServiceCode(await d.LoanAsync(key)) ?? d.Empty(BackAsync);
    }

    /// <summary>Something that the borrower must read before signing.</summary>
    private static Step Read(this Dialogue d, string id, (string, object?)[] values, Func<Step> next) =>
        d.Ask(id, values, choice => choice == "1" ? next() : choice == "0" ? d.MainAsync() : Step.NotUnderstood);

    private static Step Cancel(this Dialogue d, LoanKey key) => d.Pin("sign.cancel", [], async pin =>
    {
        await d.AskAsync(new ProvePin(pin));
        var loan = await d.DoAsync(new CancelLoan(key, "Cancelled by the borrower on the phone."));
        return d.End(loan.Status == LoanStatus.Cancelled ? "sign.cancelled" : "sign.cancel.waits");
    }, d.MainAsync);

    private static List<Line> Lines(this Dialogue d, IEnumerable<(DateOnly On, Money Amount)> rows) =>
        [.. rows.Select(row => new Line($"{d.Texts.Of(row.On)} {d.Texts.Of(row.Amount)}"))];

    private static async Task<string> ProjectAsync(this Dialogue d, ProjectKey key) =>
        Gsm.Plain((await d.AskAsync(new GetProject(key)))?.Offer.Name ?? d.Organization.Name, PhoneTexts.ProjectMax);
}
