using Growr.Features.Accounts.Delivery;
using Growr.Features.Loans;
using Growr.Features.Notifications;

namespace Growr.Features.Rails.Paying;

/// <summary>
/// Makes a page on which anybody can repay this amount from a wallet, for 7 days and without signing in. RATE_LIMITED
/// for an hour after ten. The link is secret, shows no personal data, takes one payment, and stays readable for 30
/// days.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Amount">The amount, more than zero and at most 10 % above what is owed.</param>
/// <param name="Send">True to send the borrower its address, if the node has text messages and a public URL.</param>
[ForRepaying, Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record CreatePayLink(LoanKey LoanKey, Money Amount, bool Send = false) : Command<CreatedPayLink>
{
    protected override async Task<CreatedPayLink> RunAsync(Call call)
    {
        var (loan, links, texts) = (await call.LoanAsync(LoanKey), call.Get<PayLinks>(), call.Get<TextQueue>());
        var code = await links.CreateAsync(call, loan, Amount);
        var url = links.Root is { } root ? root + code : null;
        if (!Send || url is null || !texts.AreSent
            || await call.Get<LoanLookup>().BorrowerOfAsync(call.Tenant, loan) is not { Phone: not null } to)
            return new(code, url, IsSent: false);
        await texts.AddAsync(to, $"link:{code}", MessageKind.News, new PayLinkText(code), isAwaited: true);
        return new(code, url, IsSent: true);
    }
}

/// <summary>A new link for a repayment.</summary>
/// <param name="Code">Its secret, for `payLink` and `quotePayLink`.</param>
/// <param name="Url">Its page; null if the node has no public URL.</param>
/// <param name="IsSent">True if a text message is on its way to the borrower.</param>
internal sealed record CreatedPayLink(string Code, string? Url, bool IsSent)
{
    public override string ToString() => "link for a repayment";
}
