using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Accounts.Approving;

/// <summary>The workflow of proposals, with a kind whose change can be made to fail.</summary>
[Slow]
public sealed class InboxProposalTests(WalletHouse house) : IClassFixture<WalletHouse>
{
    private static readonly GiveGift Small = new(Lender.Kes("100"));
    private static readonly GiveGift Large = new(Lender.Kes("900"));

    private Lender _lender = null!;

    private GivenGifts Gifts => _lender.Gate.Get<GivenGifts>();

    [Fact]
    public async Task A_repeat_finishes_an_interrupted_change_once_and_leaves_a_newer_proposal_alone()
    {
        var id = await ProposeAsync();
        var confirming = new SentCommand(_lender.SecondAdmin, new ConfirmProposal(id));
        Gifts.Faults.Enqueue(new IOException("The node has stopped."));
        await Assert.ThrowsAsync<IOException>(() => confirming.SendAsync(_lender.Gate));
        await ConflictsAsync(_lender.DoAsync(new RejectProposal(id)));
        await ConflictsAsync(_lender.DoAsync(new ConfirmProposal(id), _lender.SecondAdmin));
        await _lender.DoAsync(Large);
        var newer = Assert.Single(await WaitingAsync());
        await ConflictsAsync((confirming with { Command = new ConfirmProposal(newer) }).SendAsync(_lender.Gate));

        await confirming.SendAsync(_lender.Gate);
        await confirming.SendAsync(_lender.Gate);

        var given = Assert.Single(Gifts.Given);
        Assert.Equal((Small.Amount, _lender.Admin.User), (given.Change.Amount, given.ProposedBy));
        Assert.Equal([newer], await WaitingAsync());
    }

    [Fact]
    public async Task A_refused_change_leaves_its_proposal_open()
    {
        var id = await ProposeAsync();
        var confirming = new SentCommand(_lender.SecondAdmin, Small);
        Gifts.Faults.Enqueue(RefusedError.NotFound("No box."));
        await Assert.ThrowsAsync<RefusedError>(() => confirming.SendAsync(_lender.Gate));
        Assert.Equal([id], await WaitingAsync());

        await confirming.SendAsync(_lender.Gate);
        Assert.Single(Gifts.Given);
    }

    [Fact]
    public async Task Confirmations_at_the_same_time_make_the_change_once()
    {
        var confirm = new ConfirmProposal(await ProposeAsync());
        var faults = await Task.WhenAll(Enumerable.Range(0, 6).Select(async _ =>
            await Record.ExceptionAsync(() => _lender.DoAsync(confirm, _lender.SecondAdmin))));
        Assert.Equal(5, faults.Count(fault => fault is RefusedError { Refusal.Code: Codes.Conflict }));
        Assert.Single(Gifts.Given);
    }

    [Fact]
    public async Task A_proposal_that_is_replaced_foreign_or_expired_cannot_be_decided()
    {
        var replaced = await ProposeAsync();
        Assert.False(await _lender.DoAsync(Large, _lender.SecondAdmin));
        var id = Assert.Single(await WaitingAsync());
        await CannotDecideAsync(_lender, replaced);
        await CannotDecideAsync(_lender, "unknown");
        await CannotDecideAsync((await house.OfficeAsync("KES")).Lender, id);

        house.Portal.Clock.Advance(TimeSpan.FromDays(14));
        Assert.Empty(await WaitingAsync());
        await CannotDecideAsync(_lender, id);
        Assert.False(await _lender.DoAsync(Large));
    }

    [Fact]
    public async Task The_inbox_rejects_a_proposal_and_confirms_one_alone()
    {
        await ProposeAsync();
        await _lender.ChooseAsync(ApprovalPolicy.Sole);
        var scene = await new Scene(new(), house.Portal, _lender).OpenAsync();
        var browser = await scene.BrowserAsync();
        await scene.SeeAsync("office/inbox");
        (await browser.DoAsync("office/inbox", "reject:")).Says("The proposal is rejected.");
        Assert.Empty(await WaitingAsync());

        await _lender.DoAsync(Large, scene.Admin);
        (await browser.GetAsync("office/inbox")).Says("For the school");
        var password = $"password={WalletOffice.Password}";
        await browser.DoAsync("office/inbox", "confirm:", "approval.reason=Checked", password);
        Assert.True(Assert.Single(Gifts.Given).IsAlone);
        Assert.Empty(scene.Walk.Faults);
    }

    private async Task<string> ProposeAsync()
    {
        _lender = (await house.OfficeAsync("KES")).Lender;
        Gifts.Given.Clear();
        Assert.False(await _lender.DoAsync(Small));
        return Assert.Single(await WaitingAsync());
    }

    private async Task<List<string>> WaitingAsync() =>
        [.. (await _lender.AskAsync(new ListProposals())).Edges.Select(edge => edge.Node.Id)];

    private static async Task CannotDecideAsync(Lender lender, string id)
    {
        await ConflictsAsync(lender.DoAsync(new ConfirmProposal(id)));
        await ConflictsAsync(lender.DoAsync(new RejectProposal(id)));
    }

    private static async Task ConflictsAsync(Task command)
    {
        var refused = await Assert.ThrowsAsync<RefusedError>(() => command.WaitAsync(CancellationToken.None));
        Assert.Equal(Codes.Conflict, refused.Refusal.Code);
    }
}
