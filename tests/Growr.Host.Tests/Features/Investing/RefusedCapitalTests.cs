using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Payments;
using Growr.Actors.Statements;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Ledgers;
using Growr.Features.Payments;
using Growr.Features.Statements;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Lending;
using static Growr.Host.Tests.Features.Accounting.LedgerHouse;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Investing;

[Slow]
public sealed class RefusedCapitalTests : IAsyncLifetime
{
    private PortalNode _node = null!;
    private SeniorProject _project = null!;

    private Lender Lender => _project.Lender;

    [Fact]
    public async Task An_entry_with_a_used_reference_stores_nothing_and_is_not_even_proposed()
    {
        var (before, version) = (await SeenAsync(), (await Lender.AskAsync(new GetFunding(_project.Key)))!.Version);
        var refund = _project.PayBack(FundingKind.Principal, "75000", "IN-1");

        await RefusesAsync(Codes.Duplicate, Lender.DoAsync(_project.PayIn("9000", "IN-1")));
        await RefusesAsync(Codes.Duplicate, Lender.DoAsync(refund));
        await RefusesAsync(Codes.Duplicate, Lender.DoAsync(new ProposeRefund(_project.Key, refund.Funding, "Left")));

        Assert.Equal(before, await SeenAsync());
        Assert.Equal(version, (await Lender.AskAsync(new GetFunding(_project.Key)))!.Version);
    }

    [Fact]
    public async Task An_entry_that_loses_the_race_for_its_reference_shows_nowhere()
    {
        var before = await SeenAsync();
        var late = new FundingCommands.Fund(
            FundingGateway.IdOf(Lender.Tenant, _project.Key), new("late"), ActorId.System, new("late"), "senior",
            Kes("9000"), FundingKind.Principal, _project.Investor.User.Value, _project.Intent.Value, "IN-1",
            _project.Scene.Today);

        var reply = await _node.Node.Funding.Send(late);

        Assert.Equal(Codes.Duplicate, Assert.IsType<Replies.Refused>(reply).Refusal.Code);
        Assert.Equal(before, await SeenAsync());
    }

    [Fact]
    public async Task The_other_part_of_a_bounced_transfer_of_yield_and_principal_is_a_task()
    {
        await _node.PassAsync(14);
        await Lender.PostAsync(_project.PayBack(FundingKind.Yield, "1550", "SWIFT-7"));
        await Lender.PostAsync(_project.PayBack(FundingKind.Principal, "75000", "SWIFT-7"));
        var admin = await _project.Scene.BrowserAsync();

        await ReverseAsync("75000");
        (await admin.GetAsync("office/inbox")).Says("SWIFT-7 has bounced. Reverse the KES 1,550.00 of Kofi");

        await ReverseAsync("1550");
        (await admin.GetAsync("office/inbox")).Omits("has bounced");

        async Task ReverseAsync(string amount)
        {
            var rows = (await _node.Node.Funding.Find(Lender.Tenant, _project.Key))!.Rows;
            var key = rows.First(one => one.Row.Amount == Kes(amount)).Row.Key;
            var proposed = await Lender.DoAsync(new RevertFunding(_project.Key, key, "Bounced", EnteredWrongly: false));
            await Lender.DoAsync(new ConfirmFunding(_project.Key, proposed.Row.Key), Lender.SecondAdmin);
        }
    }

    [Fact]
    public async Task One_transfer_pays_yield_and_principal_and_is_one_line_of_the_statement()
    {
        await _node.PassAsync(14);

        await Lender.PostAsync(_project.PayBack(FundingKind.Yield, "1550", "SWIFT-7"));
        await Lender.PostAsync(_project.PayBack(FundingKind.Principal, "75000", "SWIFT-7"));

        await RefusesAsync(Codes.Duplicate, Lender.PostAsync(_project.PayBack(FundingKind.Principal, "7", "SWIFT-7")));
        Assert.Equal([ItemState.Booked, ItemState.Stated, ItemState.Stated],
            (await LedgerAsync()).Items.Select(item => item.State));
        var found = await Lender.AskAsync(new Reconcile(
            $"Date,Amount,Reference\n{_project.Scene.Today:O},-76550.00,SWIFT-7", Account: PaymentRail.Bank));
        Assert.Equal(ReconciledAs.Matched, Assert.Single(found.Entries).Outcome);
        Assert.Empty(found.Missing);
    }

    [Fact]
    public async Task An_entry_that_is_refused_after_it_has_shared_a_reference_does_not_keep_it()
    {
        var tooMuch = _project.PayBack(FundingKind.Principal, "400001", "FT-9");

        await RefusesAsync(Codes.LimitExceeded,
            Lender.DoAsync(tooMuch with { Funding = tooMuch.Funding with { ReusesReference = true } }));

        var right = await Lender.PostAsync(_project.PayBack(FundingKind.Principal, "40000", "FT-9"));
        Assert.Equal(FundingRowStatus.Confirmed, right.Status);
    }

    [Fact]
    public async Task A_rejected_proposal_does_not_keep_the_reference_that_it_has_shared()
    {
        var refund = _project.PayBack(FundingKind.Principal, "40000", "FT-9");
        var shared = refund with { Funding = refund.Funding with { ReusesReference = true } };
        var outOfOrder = await Lender.DoAsync(new ProposeRefund(_project.Key, shared.Funding, "Left"));
        await Lender.DoAsync(new RejectRefund(_project.Key, outOfOrder.Row.Key));
        await Lender.DoAsync(new RejectFunding(_project.Key, (await Lender.DoAsync(shared)).Row.Key));

        Assert.Equal(FundingRowStatus.Confirmed, (await Lender.PostAsync(refund)).Status);
    }

    [Fact]
    public async Task What_an_earlier_release_has_stated_is_still_stated_and_marked_as_refused()
    {
        var account = (await _node.Node.Funding.Find(Lender.Tenant, _project.Key))!;
        var paid = account.Rows[^1] with { Status = FundingRowStatus.Reverted };
        var old = account with
        {
            Rows = account.Rows.SetItem(account.Rows.Length - 1, paid),
            Refused = [paid with { Row = paid.Row with { Key = new("twice") } }],
        };

        Assert.Equal([false, true],
            LocalLedgers.StatedTo(old, _project.Investor.User).Select(entry => entry.WasRefused));
    }

    [Fact]
    public async Task A_repayment_that_its_loan_has_refused_does_not_keep_its_reference()
    {
        var loan = await Lender.LendAsync(await Lender.BorrowerAsync());
        var ofNobody = new PaymentCommands.AddRepayment(
            PaymentGateway.IdOf(Lender.Tenant, new PaymentKey("first")), new("first"), ActorId.System, loan,
            _project.Key, PaymentRail.Bank, Kes("700"), _project.Scene.Today, "FT-10");
        Assert.IsType<Replies.Refused>(await _node.Node.Entities.Send(ofNobody with { Guarantee = 1 }));

        await Lender.DoAsync(new AddRepayment(loan, Kes("700"), PaymentRail.Bank, "FT-10"));

        Assert.Equal(Kes("700"), (await Lender.LoanAsync(loan)).RepaidAmount);
    }

    [Fact]
    public async Task A_refused_invitation_does_not_rename_the_investor()
    {
        var invite = new InviteInvestor(_project.Key, Email: "heron@refused.example", Name: "Heron Fund");
        var investor = (await Lender.DoAsync(invite)).Intent.InvestorId;

        await RefusesAsync(Codes.Duplicate, Lender.DoAsync(invite with { Name = "Crane Fund" }));

        Assert.Equal("Heron Fund", await Lender.Gate.Get<Invitees>().FindAsync(Lender.Tenant, investor));
    }

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _project = await SeniorProject.OpenAsync(_node);
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    private async Task<(int Entries, ulong Blocks, ItemState State)> SeenAsync()
    {
        var books = _node.Node.BooksOf(Lender.Tenant);
        var account = (await _node.Node.Funding.Find(Lender.Tenant, _project.Key))!;
        await books.ShowAsync(FundingGateway.IdOf(Lender.Tenant, _project.Key), account.Version);
        var entries = await Lender.AskAsync(new ListFundingEntries(_project.Key));
        return (entries.Edges.Length, books.Read("funding").LengthBlocks, (await LedgerAsync()).Items.Single().State);
    }

    private async Task<Ledger> LedgerAsync() =>
        (await Lender.AskAsync(new ListLedgers(), _project.Investor)).Edges.Single().Node.Ledger;
}
