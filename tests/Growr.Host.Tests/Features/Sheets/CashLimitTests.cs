using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Sheets;

/// <summary>The agent's limit is 5,000.</summary>
[Slow]
public sealed class CashLimitTests(CashPhoneHouse house) : SheetStory(house), IClassFixture<CashPhoneHouse>
{
    [Fact]
    public async Task An_agent_above_the_limit_gets_no_code_until_the_office_has_received_the_cash()
    {
        await GatherAsync(members: 2);
        await Lender.ChooseAsync(ApprovalPolicy.Strict);
        var early = await Lender.Gate.DoAsync(Meeting.Agent, "early", Request("300"));
        await PayByCodeAsync(0, "6000");

        Assert.Equal(early.Key, (await Lender.Gate.DoAsync(Meeting.Agent, "early", Request("300"))).Key);
        Assert.Equal(Codes.LimitExceeded, await CodeOfAsync(Lender.DoAsync(Request("550"), Meeting.Agent)));
        Assert.Equal(Codes.LimitExceeded, await CodeOfAsync(Meeting.OpenAsync()));
        var phone = await House.DialAsync(Lender.Agent, "1", Meeting.Members[1].Phone, "550", "1");
        Assert.Contains("You hold too much cash", phone.Screen);
        var code = (await Lender.AskAsync(new ListMyCodes(), Meeting.Members[1].Caller))[0].Code;
        await Lender.DoAsync(new ConfirmRepayment(early.Key, code), Meeting.Agent);
        Assert.Equal(Kes("6300"), (await Meeting.CashAsync()).Held);
        Assert.Equal(PaymentStatus.Pending, (await Lender.DoAsync(Request("550"))).Status);

        await Lender.DoAsync(new ReceiveCash(Meeting.Agent.User, Kes("1300")));
        await PayByCodeAsync(0, "550");
        Assert.Equal(Kes("5550"), (await Meeting.CashAsync()).Held);
    }

    private RequestPaymentCode Request(string amount) => new(Meeting.Loans[1], Kes(amount));
}
