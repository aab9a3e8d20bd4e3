using System.Text.RegularExpressions;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Web.Portals.Lending;

/// <summary>
/// A sandbox with one loan and the browsers of its people: 20,000 over six months from 12 January 2026, with a late fee
/// of 100 after three days.
/// </summary>
internal sealed record LoanDesk(Sandbox Sandbox, ApiClient Member, ApiClient Checker, string Key, string Phone)
{
    private static int _phones;

    public PageClient Admin { get; } = PageClient.Of(Sandbox.Admin);
    public PageClient Second { get; } = PageClient.Of(Checker);
    public PageClient Agent { get; } = PageClient.Of(Sandbox.Agent);
    public PageClient Borrower { get; } = PageClient.Of(Member);

    public string Loan => $"office/loans/{Key}";

    public const string Payments = "office/money/payments/";

    /// <summary>The office's page of the payment that has this receipt.</summary>
    public static string PaymentOf(string receipt) => Payments + receipt["receipts/".Length..];

    public static string NewPhone() => $"+2547691{Interlocked.Increment(ref _phones):D5}";

    public static async Task<LoanDesk> OpenAsync(LendingHouse house)
    {
        var phone = NewPhone();
        var sandbox = await Sandbox.OpenAsync(house, $"Desk{phone[^4..]}", NewPhone());
        var member = await sandbox.BorrowerAsync(phone);
        await PageClient.Of(sandbox.Admin)
            .DoAsync($"office/people/{await member.IdAsync()}/correct", "name", "name=Chebet Koech");
        var second = await sandbox.ColleagueAsync($"{phone[1..]}@desk.example", "Baraka");
        return new(sandbox, member, second, await sandbox.LentAsync(member), phone);
    }

    public static string[] Transfer(string amount, string proof, string on = "2026-01-12") =>
        [$"amount={amount}", "rail=Bank", $"proof={proof}", $"valueDate={on}"];

    public async Task<PageClient.Shown> CollectAsync(string amount)
    {
        await Agent.DoAsync(Loan, "cash", $"amount={amount}");
        return await Agent.DoAsync(Loan, "confirm:", $"code={(await Borrower.GetAsync("my")).Code}");
    }
}

internal static class ShownPages
{
    /// <summary>Asserts that the page has these texts in this order, whatever tags and spaces are in them.</summary>
    public static void Reads(this PageClient.Shown page, params string[] texts)
    {
        var (all, at) = (Regex.Replace((page with { Html = page.Html.Replace("<", " <") }).Text, @"\s+", " "), 0);
        foreach (var text in texts)
            Assert.True((at = all.IndexOf(text, at, StringComparison.Ordinal)) >= 0, $"No \"{text}\" in {all}");
    }

    public static void Omits(this PageClient.Shown page, string text)
    {
        Assert.Equal(200, page.Status);
        Assert.DoesNotContain(text, page.Html + page.Text, StringComparison.Ordinal);
    }

    /// <summary>The first link that begins so.</summary>
    public static string LinkTo(this PageClient.Shown page, string start)
    {
        var link = Regex.Match(page.Html, $"<main.*?href=\"({Regex.Escape(start)}[^\"]*)\"", RegexOptions.Singleline);
        Assert.True(link.Success, $"No link to {start} in {page.Text}");
        return System.Net.WebUtility.HtmlDecode(link.Groups[1].Value);
    }
}
