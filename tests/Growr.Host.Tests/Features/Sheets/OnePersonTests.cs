using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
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
    public async Task The_rest_of_a_transfer_takes_separate_people()
    {
        await GatherAsync(members: 2);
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
    public async Task The_agent_confirms_the_handover_of_what_an_admin_typed()
    {
        await GatherAsync(members: 2);
        await Meeting.DoAsync(Meeting.Filled(await Meeting.OpenAsync(), 550, 550));

        var waiting = await Lender.DoAsync(new ReceiveCash(Meeting.Agent.User, Kes("1100")));

        Assert.Equal(Kes("1100"), waiting.Held);
        var answer = new AnswerHandover(waiting.ProposalId!, IsCorrect: true);
        Assert.Equal(CashEntryStatus.Posted, (await Lender.DoAsync(answer, Meeting.Agent)).Status);
    }

    [Fact]
    public async Task A_sheet_from_after_an_accounts_confirmation_hides_no_earlier_one_from_the_handover()
    {
        await GatherAsync(members: 2);
        var invited = await Lender.AdminAsync(by: Lender.Admin);
        await Lender.ChooseAsync(ApprovalPolicy.Strict);
        await Meeting.DoAsync(Meeting.Filled(await Meeting.OpenAsync(), 550, 550), invited);
        await PassAsync(1);
        await Lender.DoAsync(new ConfirmAdmin(invited.User), Lender.Operator);
        await PassAsync(6);
        await Meeting.DoAsync(Meeting.Filled(await Meeting.OpenAsync(), 550, 550), invited);

        var waiting = await Lender.DoAsync(new ReceiveCash(Meeting.Agent.User, Kes("1100")));

        Assert.Equal(Kes("2200"), waiting.Held);
        Assert.NotNull(waiting.ProposalId);
    }
}
