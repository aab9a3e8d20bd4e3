using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Sheets;

/// <summary>What one person cannot do alone with the money of a group.</summary>
[Slow]
public sealed class OnePersonTests(CashPhoneHouse house) : SheetStory(house), IClassFixture<CashPhoneHouse>
{
    [Fact]
    public async Task With_the_extra_safeguards_the_rest_of_a_transfer_takes_separate_people()
    {
        await GatherAsync(members: 2);
        await Lender.DoAsync(Lender.Safeguards(isOn: true));
        var own = await Lender.AdminAsync(by: Lender.SecondAdmin);
        var part = new AddRepayment(Meeting.Loans[0], Kes("550"), PaymentRail.Bank, "FT1", await Meeting.TodayAsync(),
            TransferTotal: Kes("2000"));
        await Lender.DoAsync(part);

        var later = await Lender.DoAsync(part with { LoanKey = Meeting.Loans[1] }, Lender.SecondAdmin);

        Assert.Equal(PaymentStatus.Pending, later.Status);
        var confirm = new ConfirmRepayment(later.Key, Proof: "FT1");
        Assert.Equal(Codes.Forbidden, await CodeOfAsync(Lender.DoAsync(confirm, own)));
        Assert.Equal(PaymentStatus.Confirmed, (await Lender.DoAsync(confirm)).Status);
    }

    [Fact]
    public async Task With_the_extra_safeguards_the_agent_confirms_the_handover_of_what_an_admin_typed()
    {
        await GatherAsync(members: 2);
        await Lender.DoAsync(Lender.Safeguards(isOn: true));
        await Meeting.DoAsync(Meeting.Filled(await Meeting.OpenAsync(), 550, 550));

        var waiting = await Lender.DoAsync(new ReceiveCash(Meeting.Agent.User, Kes("1100")));

        Assert.Equal(Kes("1100"), waiting.Held);
        var answer = new AnswerHandover(waiting.ProposalId!, IsCorrect: true);
        Assert.Equal(CashEntryStatus.Posted, (await Lender.DoAsync(answer, Meeting.Agent)).Status);
    }
}
