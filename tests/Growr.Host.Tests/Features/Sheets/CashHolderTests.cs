using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Payments;
using Growr.Features.Sheets;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using static Growr.Host.Tests.Features.Accounting.LedgerHouse;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Sheets;

/// <summary>Who is charged with the cash of a sheet, and who can take it off them.</summary>
[Slow]
public sealed class CashHolderTests
{
    private Meeting _meeting = null!;
    private Scene _scene = null!;
    private Caller _successor = null!;

    private Lender Lender => _meeting.Lender;

    [Fact]
    public async Task A_successor_gets_the_open_sheet_and_confirms_the_handover_of_what_an_admin_typed()
    {
        var walk = new FormWalk();
        await PlayAsync(walk);
        Assert.Empty(walk.Faults);
    }

    internal async Task PlayAsync(FormWalk walk)
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        _meeting = await Meeting.GatherAsync(await FoundAsync(node.Api.Gate), members: 2);
        _scene = await new Scene(walk, node, Lender).OpenAsync();
        _successor = (await Lender.RegisterAsync(await Lender.InviteAsync("Akinyi", UserType.OriginatorAgent))).Caller;
        await Lender.ChooseAsync(ApprovalPolicy.Strict);
        var sheet = await TransferAsync();
        await node.PassAsync(days: 7);
        await _meeting.DoAsync(_meeting.Filled(sheet, 550, 550), _scene.Admin);
        await HandOverAsync();

        await node.PassAsync(days: 1);
        await _meeting.DoAsync(_meeting.Filled(await _meeting.OpenAsync(by: _successor), 70), _successor);
        Assert.Equal(Kes("0"), (await Lender.DoAsync(new ReceiveCash(_successor.User, Kes("70")), _scene.Admin)).Held);

        await node.PassAsync(days: 1);
        sheet = await _meeting.OpenAsync(by: _successor);
        await RefusesAnotherOrganizationAsync(sheet);
        await _scene.SendAsync(_scene.Admin, $"office/sheets/{sheet.Id}", "reassign");
        await _meeting.DoAsync(_meeting.Filled(sheet, 90));
        Assert.Equal(Kes("90"), (await _meeting.CashAsync()).Held);
        await RefusesAsync(Codes.IllegalState, Lender.DoAsync(new ReassignSheet(sheet.Id, _successor.User)));
        await RefusesAnAnswerWithANewPinAsync();
    }

    private async Task RefusesAnAnswerWithANewPinAsync()
    {
        await _scene.Node.PassAsync(days: 1);
        var sheet = await _meeting.OpenAsync(by: _successor);
        await _meeting.DoAsync(_meeting.Filled(sheet, 40), _scene.Admin);
        var waiting = await Lender.DoAsync(new ReceiveCash(_successor.User, Kes("40")), _scene.Admin);
        var phone = (await Lender.AskAsync(new GetUser(_successor.User)))!.Phone!;
        var reset = await Lender.DoAsync(new ResetPIN(phone), _scene.Admin);
        await Lender.DoAsync(new SetPIN(phone, reset.Otp!, "739154"), Caller.Public);
        await RefusesAsync(Codes.Forbidden, Lender.DoAsync(new AnswerHandover(waiting.ProposalId!, true), _successor));
    }

    private async Task RefusesAnotherOrganizationAsync(ShownSheet sheet)
    {
        var stranger = await FoundAsync(Lender.Gate, number: NextNumber());
        await RefusesAsync(Codes.NotFound, stranger.DoAsync(new ReassignSheet(sheet.Id, stranger.Agent.Id)));
        await RefusesAsync(Codes.NotFound, Lender.DoAsync(new ReassignSheet(sheet.Id, stranger.Agent.Id)));
        await RefusesAsync(Codes.NotFound, stranger.DoAsync(new ProposeManualEntry(
            CashEntryKind.Surplus, PaymentRail.Cash, Kes("5"), "Count 1", sheet.On, HolderId: _successor.User)));
    }

    private async Task<ShownSheet> TransferAsync()
    {
        var sheet = await _meeting.OpenAsync(inDays: 7);
        await Lender.DoAsync(new AssignBorrower(_meeting.Members[0].Id, _successor.User));
        Assert.Empty((await Lender.AskAsync(new ListGroups(), _successor)).Edges);
        await Lender.DoAsync(new AssignBorrowers(_successor.User, FromAgentId: _meeting.Agent.User));
        Assert.Single((await Lender.AskAsync(new ListSheets(), _successor)).Edges);
        Assert.Null(await Lender.AskAsync(new GetSheet(sheet.Id), _meeting.Agent));

        await _meeting.DoAsync(new CancelSheet(sheet.Id, "The agent was transferred."));
        Assert.Equal(SheetStatus.Open, (await _meeting.OpenAsync(inDays: 7, _successor)).Status);
        return sheet;
    }

    private async Task HandOverAsync()
    {
        var handover = new ReceiveCash(_successor.User, Kes("500"));
        Assert.Equal(Kes("1000"), (await Lender.DoAsync(handover with { Amount = Kes("100") })).Held);
        var waiting = await Lender.DoAsync(handover, _scene.Admin);
        Assert.Equal(Kes("1000"), waiting.Held);
        await RefusesAsync(Codes.Forbidden, Lender.DoAsync(new ConfirmCashEntry(waiting.ProposalId!), _scene.Admin));
        foreach (var other in (Caller[])[_scene.Admin, _meeting.Agent])
            await RefusesAsync(Codes.NotFound, Lender.DoAsync(new AnswerHandover(waiting.ProposalId!, true), other));
        await Lender.DoAsync(new AnswerHandover(waiting.ProposalId!, IsCorrect: false), _successor);

        waiting = await Lender.DoAsync(handover, _scene.Admin);
        await Lender.DoAsync(new ConfirmCashEntry(waiting.ProposalId!));
        waiting = await Lender.DoAsync(handover, await Lender.AdminAsync(_scene.Admin));
        Assert.Equal(Kes("500"), waiting.Held);
        await _scene.SendAsync(_successor, $"office/money/book/{waiting.ProposalId}", "agree");
    }
}
