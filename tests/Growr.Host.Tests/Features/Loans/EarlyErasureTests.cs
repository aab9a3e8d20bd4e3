using Growr.Actors.Common;
using Growr.Features.Erasures;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>A borrower who pays a loan off by cheque, and asks to be erased before it can bounce.</summary>
public sealed class EarlyErasureTests(LendingHouse house)
{
    [Fact]
    public async Task Only_the_office_erases_a_borrower_whose_repayment_can_still_bounce()
    {
        var lender = await Lender.FoundAsync(house.Gate, number: Lender.NextNumber(), hasProject: false);
        var project = await lender.ProjectAsync("No cash-back", terms => terms with { CashBackRate = RateE4.Zero });
        var member = await lender.BorrowerAsync();
        var loan = await lender.LendAsync(member, project);
        var payoff = (await lender.AskAsync(new GetPayoff(loan)))!.Amount;
        await lender.DoAsync(new AddRepayment(loan, payoff, PaymentRail.Bank, "CHEQUE 7"));
        await lender.DoAsync(lender.Safeguards(isOn: true));

        var ofRecord = await lender.RefusalAsync(new EraseRecord(), member.Caller);
        var ofAccount = await lender.RefusalAsync(new EraseUser(Secret: Lender.Pin), member.Caller);

        Assert.Contains("could still bounce", ofRecord.Message, StringComparison.Ordinal);
        Assert.Contains("could still bounce", ofAccount.Message, StringComparison.Ordinal);
        await lender.DoAsync(new EraseUser(member.Id));
    }
}
