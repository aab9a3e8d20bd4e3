using Growr.Actors.Common;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Network.Guests;

/// <summary>A loan of 20,000 that was paid out.</summary>
internal sealed record RunningLoan(LendingHouse House, ApiClient Borrower, string Key, string LoanRef)
{
    private static int _phones;

    public static async Task<RunningLoan> InAsync(LendingHouse house, string project)
    {
        var number = Interlocked.Increment(ref _phones);
        var borrower = await house.KeptBorrowerAsync($"+2547661{number:D5}", "Akinyi" + new string('a', number));
        var application = await house.KeptApplicationAsync(borrower, project);
        var loan = (await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application }))
            .GetProperty("applyForLoan");
        await house.PaidOutAsync(borrower, loan.Text("key")!);
        return new(house, borrower, loan.Text("key")!, loan.Text("loanRef")!);
    }

    public async Task RepayAsync(string amount)
    {
        var cash = $$"""loanKey: "{{Key}}", amount: { amount: "{{amount}}", currency: "KES" }, isUnusual: true""";
        var payment = LendingHouse.TextOf(
            await House.Agent.DataAsync(TestGuest.Mutation("requestPaymentCode", cash, "key")),
            "requestPaymentCode", "key");
        var code = await LendingHouse.CodeAsync(Borrower, payment);
        await House.Agent.DataAsync(TestGuest.Mutation("confirmRepayment", $"key: \"{payment}\", code: \"{code}\""));
    }
}
