using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Live;

public sealed class LoanSubscriptionTests(LendingHouse house)
{
    private const string Changed = "subscription($key: ID) { loanChanged(key: $key) { key status } }";

    [Fact]
    public async Task A_loan_is_told_to_its_borrower_and_its_lender_and_to_nobody_else()
    {
        var (borrower, person) = await house.BorrowerAsync("+254777000011");
        var (other, otherPerson) = await house.BorrowerAsync("+254777000012");
        using var all = await EventStream.OpenAsync(other, Changed);
        var loan = await house.AppliedAsync(borrower, person);
        using var own = await EventStream.OpenAsync(borrower, Changed, new { key = loan });
        using var lender = await EventStream.OpenAsync(house.Admin, Changed, new { key = loan });
        foreach (var events in (EventStream[])[own, lender]) Assert.Equal("DRAFT", await StatusAsync(events, loan));
        await house.SignedAsync(borrower, loan);
        foreach (var events in (EventStream[])[own, lender]) while (await StatusAsync(events, loan) != "APPROVED") { }
        foreach (var stranger in (ApiClient[])[other, house.Stranger, await house.MemberAsync("ORIGINATOR_AGENT", "+254777000013"), house.Investor, house.Operator])
        {
            using var refused = await EventStream.OpenAsync(stranger, Changed, new { key = loan });
            Assert.Contains(await refused.LastCodeAsync(), (string[])["NOT_FOUND", "FORBIDDEN"]);
        }
        // The first thing the other borrower hears of is her own loan.
        Assert.Equal("DRAFT", await StatusAsync(all, await house.AppliedAsync(other, otherPerson)));
    }

    private static async Task<string> StatusAsync(EventStream events, string loan)
    {
        var told = (await events.DataAsync()).GetProperty("loanChanged");
        Assert.Equal(loan, told.GetProperty("key").GetString());
        return told.GetProperty("status").GetString()!;
    }
}
