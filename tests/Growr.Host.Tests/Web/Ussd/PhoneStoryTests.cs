using System.Text;
using System.Text.RegularExpressions;
using Growr.Actors.Lending;
using Growr.Actors.Rails;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Host.Tests.Support;
using Growr.Web.Portals;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Web.Ussd;

/// <summary>A whole loan by <c>growr ussd</c> and M-Pesa. With SCREENSHOTS its transcript is kept in that folder.
/// </summary>
[Requires(Need.Node)]
public sealed partial class PhoneStoryTests(PhoneHouse house) : IClassFixture<PhoneHouse>
{
    private readonly StringBuilder _told = new();
    private Member _member = null!;

    private string Url => $"{house.Portal.Pages}ussd/africastalking/{Handset.Secret}";

    [Fact]
    public async Task A_borrower_registers_borrows_and_repays_without_a_browser()
    {
        var lender = house.Lender;
        (_member, var code) = await lender.InviteAsync("Halima Njeri");
        await DialAsync("Done, Halima N.", code, Pin, Pin, "1", "0");
        await lender.IssueAsync(_member);
        await ReadAsync("Membership was added to your record");
        await DialAsync("Approved: KES 6,000.00", Pin, "3", "1", "6000", "3", "1", "1", "1", Pin);
        await ReadAsync("approved");
        await DialAsync("Signed.", Pin, "1", Pin);
        var loan = Assert.Single((await lender.AskAsync(new ListLoans())).Items()).Key;
        await lender.DoAsync(new SendPayout((await lender.DoAsync(new AddDisbursement(loan))).Key), lender.SecondAdmin);
        await ReadAsync("paid out");

        await PassAsync(28, "is due on");
        await PayAsync(await DialAsync("paybill", Pin, "1", "1", "0", "0", "2", "1", "1"));
        await PassAsync(31, "is due today");
        await DialAsync("your phone asks you", Pin, "2", "1", "3");
        await house.PassAsync(TimeSpan.FromSeconds(5));
        await ReadAsync("received");
        await PassAsync(28, "is due on");
        await PayAsync(await DialAsync("paybill", Pin, "1", "3", "1", "1"));
        await ReadAsync("is fully repaid");
        await DialAsync("You have no open loan.", Pin, "1");

        var repaid = await lender.LoanAsync(loan);
        Assert.Equal((LoanStatus.Repaid, 3), (repaid.Status, repaid.Payments.Length));
        Assert.DoesNotContain($"> {Pin}\n", _told.ToString());
        Assert.Equal("", house.Portal.Log.Errors);
        if (Environment.GetEnvironmentVariable("SCREENSHOTS") is { Length: > 0 } folder)
            await File.WriteAllTextAsync(Path.Combine(folder, "ussd-story.txt"), _told.ToString());
    }

    [Fact]
    public async Task A_handset_that_others_have_written_gets_through_the_menu() => Assert.Contains(
        "Your cash: KES 0.00", await Bash.RunAsync(
            $"node tests/peers/ussd-sim.mjs {Url} {house.Lender.Agent.Phone} '*384*77#' {Pin} 6", Sources.Root));

    private async Task<string> DialAsync(string expected, params string[] answers)
    {
        var shown = await Bash.RunAsync(
            $"printf '%s\\n' {string.Join(' ', answers)} | ./growr ussd {Url} --phone {_member.Phone}",
            AppContext.BaseDirectory);
        _told.Append($"\n$ growr ussd URL --phone {_member.Phone}\n{shown}");
        Assert.True(shown.Contains(expected, StringComparison.Ordinal), shown);
        return shown;
    }

    private async Task PayAsync(string shown)
    {
        var told = HowToPay().Match(shown);
        await ReadAsync("paybill");
        var (amount, @ref) = (told.Groups[1].Value.Replace(",", ""), told.Groups[2].Value);
        _told.Append($"[M-Pesa: {amount} to account {@ref}; it is reported twice]\n");
        await house.ArrivalAsync(
            await house.PayAsync(new { @ref, amount, msisdn = _member.Phone, times = 2 }), ArrivalStatus.Booked);
        await ReadAsync("received");
    }

    private async Task PassAsync(int days, string reminder)
    {
        await house.IdleAsync();
        await house.Portal.PassAsync(days);
        // Reminders are found in the minute after the previous day has been closed.
        await house.PassAsync(TimeSpan.FromMinutes(1));
        _told.Append($"\n[{house.Portal.Clock.Today:O}]\n");
        await ReadAsync(reminder);
    }

    private async Task ReadAsync(string words) => _told.Append($"SMS: {await house.TextAsync(_member, words)}\n");

    [GeneratedRegex(@"Pay KES ([\d,.]+) to paybill 600999, account (GR\w+)")]
    private static partial Regex HowToPay();
}
