using Growr.Actors.Lending;
using Growr.Features.Accounts;
using Growr.Features.Guarantees;
using Growr.Features.Notifications;
using Growr.Features.Rails;
using Growr.Features.Sheets;
using Growr.Features.Texts;
using Growr.Web.Portals;

namespace Growr.Web.Ussd.Menu;

/// <summary>"Guarantees": what a member stands for, signing and paying it, and naming a guarantor.</summary>
internal static class Guarantees
{
    private static readonly Dictionary<string, string> Refusals = new()
    {
        [Codes.LimitExceeded] = "guarantee.limit",
        [Codes.NotEligible] = "guarantee.unable",
        [Codes.Forbidden] = "guarantee.reset",
    };

    /// <summary>Those that still concern the caller.</summary>
    public static async Task<List<GuaranteeShown>> GuaranteesAsync(this Dialogue d) =>
        [.. (await d.AskAsync(new ListGuarantees())).Where(given => given.IsOpen())];

    public static Task<Step> GuaranteeListAsync(this Dialogue d) => d.ListAsync("guarantees", "duelist", async () =>
    [
        // What she must pay comes first.
        .. from given in await d.GuaranteesAsync()
           orderby given.Figures.Due.IsZero, given.Figures.Claim.IsZero
           select new Line($"{PhoneTexts.ShortName(given.BorrowerName ?? "-")} {d.Texts.Of(given.Figures.Amount)}",
               () => d.ShowAsync(given)),
        .. from pledge in await d.AskAsync(new ListPledges())
           select new Line(d.Texts.Say("pledge.line"), () => d.ShowAsync(pledge)),
    ], d.MainAsync);

    /// <summary>"Pay" for somebody without a loan of her own.</summary>
    public static async Task<Step> PayAsGuarantorAsync(this Dialogue d) =>
        (await d.GuaranteesAsync()).FindAll(given => given.Figures.Due.IsPositive) switch
        {
            [] => d.NoLoan(),
            [var only] => d.Demand(only),
            _ => await d.GuaranteeListAsync(),
        };

    public static async Task<Step> SignGuaranteeAsync(this Dialogue d, GuaranteeShown given)
    {
        var plan = given.ToSign!;
        var hash = (await d.AskAsync(new GetGuaranteePaper(given.LoanKey, given.Number)))!.Hash;
        (string, object?)[] values =
            [.. ValuesOf(given), ("amt", plan.LoanAmount), ("due", plan.EndsOn), ("inst", plan.Overdue)];
        var screen = plan.Proposal is not null ? "guarantee.plan"
            : given.IsOnPaper ? "guarantee.paper"
            : plan.Overdue is not null ? "guarantee.late"
            : "guarantee.ask";
        return d.Ask(screen, values, choice => choice switch
        {
            "1" => d.Pin("guarantee.pin", values, SignAsync, d.MainAsync),
            "2" when given.CanBeWithdrawn => d.WithdrawAsync(given),
            "0" => d.MainAsync(),
            _ => Step.NotUnderstood,
        });

        Task<Step> SignAsync(string pin) =>
            d.SignedAsync(new SignGuarantee(given.LoanKey, given.Number, hash, pin), d.End("guarantee.signed", values));
    }

    public static Step NameGuarantor(this Dialogue d, LoanView loan) => d.Ask("guarantor.phone", [], phone =>
        phone == "0" ? d.MainAsync()
        : Contact.Card(phone) is null && Contact.Phone(phone, d.Organization.Country) is null ? Step.NotUnderstood
        : d.Amount("guarantor.amount", [], Questions.OneOf(loan.ContractAmount), loan.ContractAmount, async amount =>
        {
            await d.DoAsync(new NameGuarantor(loan.Key, phone, amount));
            return d.GoOn("guarantor.named", ("max", amount));
        }, d.MainAsync));

    private static async Task<Step> SignedAsync<T>(this Dialogue d, Command<T> signature, Step signed)
    {
        try
        {
            await d.DoAsync(signature);
            return signed;
        }
        catch (RefusedError refused) when (Refusals.TryGetValue(refused.Refusal.Code, out var screen))
        {
            return d.End(screen);
        }
    }

    private static async Task<Step> ShowAsync(this Dialogue d, Pledge pledge)
    {
        var hash = pledge.ToSign is null ? null : (await d.AskAsync(new GetPledgePaper()))!.Hash;
        (string, object?)[] values =
            [("max", pledge.ToSign ?? pledge.Total), ("due", pledge.Until), ("bal", pledge.Free)];
        return d.Ask(hash is null ? "pledge" : "pledge.ask", values, choice => choice switch
        {
            "1" when hash is not null => d.Pin("pledge.pin", values,
                pin => d.SignedAsync(new SignPledge(hash, pin), d.End("pledge.signed", values)), d.MainAsync),
            "2" => hash is null ? EndAsync() : DeclineAsync(),
            "0" => d.MainAsync(),
            _ => Step.NotUnderstood,
        });

        async Task<Step> DeclineAsync()
        {
            await d.DoAsync(new DeclinePledge());
            return d.End("pledge.declined");
        }

        async Task<Step> EndAsync()
        {
            await d.DoAsync(new EndPledge());
            return d.End("pledge.ended", ("max", pledge.Total));
        }
    }

    private static (string, object?)[] ValuesOf(GuaranteeShown given) =>
        GuarantorTexts.ValuesOf(given.BorrowerName, given.Figures);

    private static async Task<Step> ShowAsync(this Dialogue d, GuaranteeShown given)
    {
        // She can pay without confirming what she has signed on paper.
        if (given.ToSign is not null && !(given.IsOnPaper && given.Figures.Due.IsPositive))
            return await d.SignGuaranteeAsync(given);
        return given.Figures.Due.IsZero ? d.Details(given) : d.Demand(given);
    }

    private static Step Demand(this Dialogue d, GuaranteeShown given) => d.Ask(
        given.Figures.OwedBack == given.Figures.Due ? "guarantee.back" : "guarantee.due",
        [.. ValuesOf(given), ("inst", given.Figures.Due)], choice => choice switch
        {
            "1" => d.PayAsync(given),
            "2" => d.Details(given),
            "0" => d.MainAsync(),
            _ => Step.NotUnderstood,
        });

    private static Step Details(this Dialogue d, GuaranteeShown given)
    {
        var figures = given.Figures;
        (string, object?)[] values =
        [
            .. ValuesOf(given), ("bal", figures.Exposure), ("amt", figures.Claim), ("total", given.LoanAmount),
            ("due", given.EndsOn),
        ];
        return d.Ask(given.CanBeWithdrawn ? "guarantee.waits" : "guarantee", values, choice => choice switch
        {
            "1" when given.CanBeWithdrawn => d.Pin("guarantee.withdraw", values, async pin =>
            {
                await d.AskAsync(new ProvePin(pin));
                return await d.WithdrawAsync(given);
            }, d.MainAsync),
            "2" when given.CanBeForgiven() => d.Pin("guarantee.forgive", values, async pin =>
            {
                await d.DoAsync(new EndGuaranteeClaim(given.LoanKey, given.Number, figures.Claim, pin));
                return d.End("guarantee.forgiven", values);
            }, d.MainAsync),
            "0" => d.MainAsync(),
            _ => Step.NotUnderstood,
        }).Offering(2, given.CanBeForgiven());
    }

    private static async Task<Step> WithdrawAsync(this Dialogue d, GuaranteeShown given)
    {
        await d.DoAsync(new WithdrawGuarantee(given.LoanKey, given.Number));
        return d.GoOn("guarantee.withdrawn", ValuesOf(given));
    }

    private static async Task<Step> PayAsync(this Dialogue d, GuaranteeShown given)
    {
        var due = given.Figures.Due;
        return (await d.AskAsync(new ListPaymentWays())).Any(way => way.HasRepayments)
            ? d.Ask("pay.rail", [("inst", due)], choice => choice switch
            {
                "1" => d.AnnounceAsync(new(given.LoanKey, due, Guarantee: given.Number)),
                "2" => d.End("pay.cash"),
                "0" => d.MainAsync(),
                _ => Step.NotUnderstood,
            })
            : d.End("pay.cash");
    }
}
