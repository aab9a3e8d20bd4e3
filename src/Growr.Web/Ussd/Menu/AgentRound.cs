using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Paying;
using Growr.Features.Registers;
using Growr.Features.Tenancy;
using Growr.Features.Texts;
using Growr.Web.Portals;

namespace Growr.Web.Ussd.Menu;

/// <summary>The menu of an agent.</summary>
internal static class AgentRound
{
    public static Step AgentMain(this Dialogue d) => d.Ask("agent.main", [], choice => choice switch
    {
        "1" => d.Member(LoanFinder.IsBeingRepaid, (who, loan) => d.CollectAsync(who, loan, hasCard: false)),
        "2" => d.Member(LoanLookup.IsOpen, d.WaitingCodeAsync),
        "3" => d.Member(loan => loan.Status != LoanStatus.Draft, (who, loan) => d.Service(who, loan)),
        "4" => d.ListAsync("a.due", "duelist", d.DueAsync, d.MainAsync),
        "5" => d.Invite("a.inv"),
        "6" => d.CashAsync(),
        "0" => d.End("bye"),
        _ => Step.NotUnderstood,
    });

    /// <summary>Asks for a member's number, and goes on with their short name and one of their loans.</summary>
    private static Step Member(
        this Dialogue d, Predicate<LoanView> isMeant, Func<string, LoanView, Task<Step>> next, string id = "a.col") =>
        d.Ask(id, [], async typed =>
        {
            if (typed == "0")
                return d.MainMenu();
            if (Contact.Phone(typed, d.Organization.Country) is null
                || (await d.AskAsync(new ListMembers(AgentId: d.User, Contact: typed))).Items() is not [var member]
                || (await d.LoansAsync(member.Id)).FindAll(isMeant) is not [_, ..] loans)
                return d.Member(isMeant, next, "a.col.bad");
            var who = PhoneTexts.ShortName(member.Name);
            return await d.WhichAsync(loans, loan => next(who, loan));
        });

    private static async Task<Step> CollectAsync(this Dialogue d, string who, LoanView loan, bool hasCard)
    {
        var (key, all) = (loan.Key, (await d.AskAsync(new GetPayoff(loan.Key)))?.Amount ?? loan.OutstandingAmount);
        var hasLink = !hasCard && d.SendsNews && await d.OffersLinksAsync();
        var question = hasCard ? "a.conf.nosms" : hasLink ? "a.conf.btc" : "a.conf";
        return Ask(loan.AmountDue is { IsPositive: true } || loan.NextDue is null ? "a.amt.due" : "a.amt",
            [("who", who), ("inst", loan.NextPayment()), ("due", loan.NextDue?.On), ("bal", loan.OutstandingAmount)]);

        // How far cash may be rounded up is the use case's to say.
        Step Ask(string id, (string, object?)[] values) => d.Amount(id, values, Questions.OneOf(all), all,
            amount => d.Ask(question, [("who", who), ("inst", amount)], choice =>
                choice == "1" ? CheckAsync(amount) : choice == "2" && hasLink ? LinkAsync(amount)
                : choice == "0" ? d.MainAsync() : Step.NotUnderstood),
            d.MainAsync, takesMore: true);

        async Task<Step> LinkAsync(Money amount)
        {
            var link = await d.DoAsync(new CreatePayLink(key, amount, Send: true));
            return d.End(link.IsSent ? "a.link" : "pay.link.plain", ("who", who), ("inst", amount), ("link", link.Url));
        }

        async Task<Step> CheckAsync(Money amount) => await d.AskAsync(new CheckRepayment(key, amount)) is { } unusual
            ? d.Ask(unusual.Doubt == AmountDoubt.Repeated ? "a.conf.again" : "a.conf.more",
                [("inst", amount), ("bal", unusual.Compared)], choice =>
                    choice == "1" ? RequestAsync(amount, isUnusual: true)
                    : choice == "0" ? d.MainAsync() : Step.NotUnderstood)
            : await RequestAsync(amount, isUnusual: false);

        async Task<Step> RequestAsync(Money amount, bool isUnusual)
        {
            try
            {
                return d.Code(who, await d.DoAsync(new RequestPaymentCode(key, amount, IsUnusual: isUnusual)), hasCard);
            }
            catch (RefusedError refused) when (refused.Refusal.Field == "amount")
            {
                return Ask("pay.amt.bad", []);
            }
            catch (RefusedError refused) when (refused.Refusal is { Code: Codes.LimitExceeded, Field: null })
            {
                return d.End("a.limit", ("inst", amount), ("who", who));
            }
        }
    }

    private static async Task<Step> WaitingCodeAsync(this Dialogue d, string who, LoanView loan) =>
        (await d.AskAsync(new FindByLoan(loan.Key, Waiting: true))).Items().Where(one => one.CodeExpiresAt > d.Now)
            .MaxBy(one => one.AddedAt) is { } waiting
            ? d.Code(who, waiting)
            : d.ServiceCode(loan) ?? d.Empty(d.MainAsync);

    private static Step Code(this Dialogue d, string who, PaymentView payment, bool hasCard = false)
    {
        var key = payment.Key;
        var amount = payment.Facts.Net();
        var direction = payment.Facts.Direction;
        if (direction == PaymentDirection.Repayment)
            return d.Code(hasCard ? "a.code.card" : "a.code", [("who", who)], async code =>
                await d.DoAsync(new ConfirmRepayment(key, code)) is var paid && paid.AwaitsDate()
                    ? d.End("pay.stored", ("inst", amount))
                    : d.End("a.ok", ("inst", amount), ("who", who), ("bal", paid.OutstandingAfter),
                        // An organization that is suspended takes repayments, but shows no floats.
                        ("float", d.Organization.Status == OrganizationStatus.Active
                            ? await d.HeldAsync(amount.Currency)
                            : null)), d.MainAsync);
        return d.Code("a.code.payout", [("who", who), ("amt", amount)], async code =>
        {
            await d.DoAsync<PaymentView>(direction == PaymentDirection.Disbursement
                ? new ConfirmDisbursement(key, code)
                : new ConfirmReturn(key, code));
            return d.End("a.ok.payout", ("who", who), ("amt", amount));
        }, d.MainAsync);
    }

    private static Step Service(this Dialogue d, string who, LoanView loan)
    {
        var (key, last) = (loan.Key, loan.Services.LastOrDefault()?.Service);
        var other = d.Ask("a.svc.other", [("who", who)], typed =>
            typed == "0" ? d.MainAsync()
            : typed.Length is > 0 and <= ServiceLengthMax ? GiveAsync(typed) : Step.NotUnderstood);
        return last is null ? other : d.Ask("a.svc.item", [("who", who), ("item", Gsm.Plain(last, PhoneTexts.ItemMax))],
            choice => choice == "1" ? GiveAsync(last) : choice == "2" ? other
                : choice == "0" ? d.MainAsync() : Step.NotUnderstood);

        async Task<Step> GiveAsync(string item)
        {
            await d.DoAsync(new RequestServiceOtp(key, item, Quantity: 1));
            return d.End("a.svc.ok", ("who", who));
        }
    }

    private static async Task<List<Line>> DueAsync(this Dialogue d)
    {
        var today = (await d.AskAsync(new GetOrganization(d.Organization.Id)))!.BusinessDate;
        var due = new ListLoans(DueUntil: today, OrderBy: LoanOrder.Borrower) { First = Paging.SizeMax };
        var loans = await Lists.AllAsync<LoanView>(async after => await d.AskAsync(due with { After = after }));
        var people = await d.BorrowersAsync(loans.Select(loan => loan.UserDid));
        return loans.ConvertAll(loan =>
        {
            var person = people.GetValueOrDefault(loan.UserDid);
            var (key, who) = (loan.Key, PhoneTexts.ShortName(person?.Name ?? "-"));
            return new Line($"{who} {d.Texts.Of(loan.NextPayment())}",
                async () => await d.CollectAsync(who, await d.LoanAsync(key),
                    person is not null && await d.AskAsync(new GetUser(person.Id)) is { CardNumber: not null }));
        });
    }

    private static Step Invite(this Dialogue d, string id) => d.Ask(id, [], phone =>
        phone == "0" ? d.MainMenu()
        : TypedPhone.Read(phone, d.Organization.Country) is not { } number || !TypedPhone.IsMobile(number)
            ? d.Invite("a.inv.bad")
        : d.Ask("a.inv.name", [], name =>
            name == "0" ? d.MainAsync() : name.Any(char.IsLetter) ? d.InviteAsync(phone, name) : Step.NotUnderstood));

    private static async Task<Step> InviteAsync(this Dialogue d, string phone, string name)
    {
        var invited = await d.DoAsync(new AddMember(
            new() { Type = UserType.Borrower, Name = name, Phone = phone, Locale = d.Texts.Code }));
        return d.End(invited.Otp is null ? "a.inv.ok" : "a.inv.code",
            ("who", PhoneTexts.ShortName(name)), ("otp", invited.Otp));
    }

    private static async Task<Step> CashAsync(this Dialogue d)
    {
        var held = await d.HeldAsync(d.Organization.Currency);
        return d.Ask("a.cash", [("float", held)], choice => choice switch
        {
            "1" when held.IsPositive => d.Amount("a.dep", [], Questions.OneOf(held), held, amount =>
                d.Ask("a.dep.ref", [], slip => slip == "0" ? d.MainAsync()
                    : Reference.Canonical(slip).Length > 0 ? BankAsync(amount, slip) : Step.NotUnderstood),
                d.MainAsync),
            "1" => d.Empty(d.MainAsync),
            "0" => d.MainAsync(),
            _ => Step.NotUnderstood,
        });

        Task<Step> BankAsync(Money amount, string slip) => d.Organization.BankList().Open.ToList() is [_, _, ..] open
            ? d.ListAsync("a.dep.bank", "list5", () => Task.FromResult(open.ConvertAll(account =>
                new Line(Gsm.Plain(account.Name, AccountNameMax), () => DepositAsync(amount, slip, account.Number)))),
                d.MainAsync)
            : DepositAsync(amount, slip, account: null);

        async Task<Step> DepositAsync(Money amount, string slip, int? account) => d.End("a.dep.ok", ("amt", amount),
            ("float", (await d.DoAsync(new DepositCash(amount, slip, BankAccount: account))).Held));
    }

    private const int AccountNameMax = 18;

    private static async Task<Money> HeldAsync(this Dialogue d, Currency currency) =>
        (await d.AskAsync(new ListCashFloats())).Items().Find(one => one.Held.Currency == currency)?.Held
        ?? Money.Zero(currency);

    private const int ServiceLengthMax = 60;
}
