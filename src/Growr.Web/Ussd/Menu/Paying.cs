using Growr.Actors.Lending;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Paying;

namespace Growr.Web.Ussd.Menu;

/// <summary>"Pay": how much, and by which way. Nothing is booked here but cash that is confirmed by its code.</summary>
internal static class Paying
{
    public static async Task<Step> PayAsync(this Dialogue d) =>
        (await d.LoansAsync()).FindAll(LoanFinder.IsBeingRepaid) is [_, ..] loans
            ? await d.WhichAsync(loans, loan => d.HowMuch(loan))
            : await d.PayAsGuarantorAsync();

    public static async Task<Step> PayAsync(this Dialogue d, LoanKey key) => d.HowMuch(await d.LoanAsync(key));

    public static async Task<Step> PayOffAsync(this Dialogue d, LoanKey key, Func<Task<Step>> back) =>
        (await d.AskAsync(new GetPayoff(key)))?.Amount is { IsPositive: true } amount
            ? d.Ask("loan.off", [("bal", amount)], choice =>
                choice == "1" ? d.WhichWayAsync(key, amount) : choice == "0" ? back() : Step.NotUnderstood)
            : d.NoLoan();

    public static Step CashCode(this Dialogue d, LoanKey key, PaymentKey payment, Money amount) =>
        d.Code("pay.code", [("inst", amount)], async code =>
        {
            if ((await d.DoAsync(new ConfirmRepayment(payment, code))).AwaitsDate())
                return d.End("pay.stored", ("inst", amount));
            var loan = await d.LoanAsync(key);
            return d.End(loan.Status == LoanStatus.Repaid ? "pay.ok.last" : "pay.ok",
                ("inst", amount), ("bal", loan.OutstandingAmount), ("due", loan.NextDue?.On));
        }, d.MainAsync);

    public static async Task<bool> OffersLinksAsync(this Dialogue d) =>
        d.HasLinks && await d.AskAsync(new ListWalletWays()) is not [];

    private static Step HowMuch(this Dialogue d, LoanView loan)
    {
        var (key, next, all) = (loan.Key, loan.NextPayment(), loan.OutstandingAmount + loan.OwedToGuarantors());
        return d.Ask("pay", [("inst", next)], choice => choice switch
        {
            "1" => d.WhichWayAsync(key, next),
            "2" => d.Amount(
                "pay.amt", [], Questions.OneOf(all), all, amount => d.WhichWayAsync(key, amount),
                () => d.PayAsync(key)),
            "0" => d.MainAsync(),
            _ => Step.NotUnderstood,
        });
    }

    private static async Task<Step> WhichWayAsync(this Dialogue d, LoanKey key, Money amount)
    {
        var way = (await d.AskAsync(new ListPaymentWays())).FirstOrDefault(one => one.HasRepayments);
        var hasWallet = await d.OffersLinksAsync();
        if (way is null && !hasWallet)
            return d.End("pay.cash");
        var hasBoth = way is { Paybill: not null, HasPrompts: true };
        var (screen, bitcoin) = way is null ? ("pay", "1") : hasBoth ? ("pay.rail.both", "4") : ("pay.rail", "3");
        return d.Ask(hasWallet ? $"{screen}.btc" : screen, [("inst", amount)], choice => choice switch
        {
            _ when hasWallet && choice == bitcoin => d.LinkAsync(key, amount),
            "1" => d.AnnounceAsync(new(key, amount)),
            "2" => d.End("pay.cash"),
            "3" when hasBoth => d.AnnounceAsync(new(key, amount, Prompt: true)),
            "0" => d.PayAsync(key),
            _ => Step.NotUnderstood,
        });
    }

    private static async Task<Step> LinkAsync(this Dialogue d, LoanKey key, Money amount)
    {
        var link = await d.DoAsync(new CreatePayLink(key, amount, Send: true));
        return d.End(link.IsSent ? "pay.link" : "pay.link.plain", ("inst", amount), ("link", link.Url));
    }

    public static async Task<Step> AnnounceAsync(this Dialogue d, AnnouncePayment wish)
    {
        var announced = await d.DoAsync(wish);
        return d.End(announced.IsPrompted ? "pay.prompt" : d.SendsNews ? "pay.mm" : "pay.mm.plain",
            ("inst", announced.Amount), ("paybill", announced.Paybill), ("code", announced.Code));
    }
}
