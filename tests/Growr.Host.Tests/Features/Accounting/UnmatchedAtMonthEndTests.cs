using Growr.Actors.Accounting;
using Growr.Actors.Rails;
using Growr.Features.Accounting;
using Growr.Features.Reports;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Accounting;

public sealed class UnmatchedAtMonthEndTests
{
    [Fact, Slow, Requires(Need.Node)]
    public async Task Mobile_money_that_waited_at_the_closing_reaches_its_loan_on_the_day_it_is_assigned()
    {
        await using var house = await PhoneHouse.StartAsync();
        var (lender, cameOn) = (house.Lender, house.Portal.Clock.Today);
        var loan = await lender.LendAsync(await lender.BorrowerAsync());
        var proof = await house.PayAsync(new { amount = 700, msisdn = "254799000001" });
        await house.UntilAsync(async () => await lender.JournalAsync(), all => all.Exists(IsOfMoney));
        await house.Portal.PassAsync(25);
        var month = await lender.DoAsync(new ProposeMonthClosing(cameOn));
        await lender.DoAsync(new ConfirmMonthClosing(month.Id), lender.SecondAdmin);
        await lender.AssignAsync((await house.ArrivalAsync(proof, ArrivalStatus.Unmatched)).Key, loan);
        var today = house.Portal.Clock.Today;
        Assert.Equal(
            [(cameOn, 1010, 700), (cameOn, 2020, -700), (today, 1010, 700), (today, 1010, -700), (today, 2020, 700)],
            from posting in (await lender.JournalAsync()).Where(IsOfMoney)
            from line in posting.Lines
            where line.Account.Number is 1010 or 2020
            select (posting.On, line.Account.Number, (int)line.Amount.MinorUnits / 100));

        bool IsOfMoney(Posting posting) => posting.Reference == proof;
    }
}
