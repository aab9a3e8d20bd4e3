using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Reports;
using Growr.Features.Sheets;
using Growr.Features.Statements;
using Growr.Host.Tests.Features.Accounting;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Support;
using Growr.Web.Portals;
using static Growr.Host.Tests.Features.Accounting.LedgerHouse;
using static Growr.Host.Tests.Features.Imports.RepaymentImportTests;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Imports;

/// <summary>One proposal reverses a list, or pauses its payer's members.</summary>
[Collection(nameof(LedgerHouse))]
public sealed class WholeListTests(LedgerHouse house)
{
    private Lender Lender => house.Lender;

    [Fact]
    public async Task A_wrong_list_is_reversed_by_two_admins_and_the_right_one_takes_its_reference()
    {
        var payroll = await OpenAsync();
        var bank = await Lender.BalanceAsync(LedgerAccount.Bank);
        await payroll.PostAsync(List.Replace("2500", "25000"));
        var byHand = await Lender.DoAsync(new ProposeManualEntry(
            CashEntryKind.Held, PaymentRail.Bank, Kes("400"), "FT1", payroll.PaidOn, HeldFor: HeldFor.UnknownPayer));

        await Lender.DoAsync(new ReverseTransfer("ft-1", payroll.PaidOn, "A zero too many", EnteredWrongly: true));
        var proposal = await ProposalAsync();
        await RefusesAsync(Codes.Forbidden, Lender.DoAsync(new ConfirmProposal(proposal.Id)));
        Assert.Equal("2000 1000 1000 0", await payroll.RepaidAsync());
        await Lender.DoAsync(new ConfirmProposal(proposal.Id), Lender.SecondAdmin);

        Assert.Contains("Repayments: 3. Entries of held money: 4.", proposal.Description, StringComparison.Ordinal);
        Assert.Equal(("0 0 0 0", bank), (await payroll.RepaidAsync(), await Lender.BalanceAsync(LedgerAccount.Bank)));
        Assert.Equal(CashEntryStatus.Rejected,
            (await Lender.AskAsync(new ListCashEntries(Key: byHand.Key))).Items().Single().Status);
        Assert.Empty((await Lender.AskAsync(new ListUndividedTransfers())).Edges);
        await payroll.PostAsync(List);
        Assert.Equal("1500 1000 1000 0", await payroll.RepaidAsync());
        Assert.Equal(bank + Kes("4400"), await Lender.BalanceAsync(LedgerAccount.Bank));
        Assert.Equal(Kes("-900"), await Lender.BalanceAsync(LedgerAccount.Held));
        Assert.Empty((await Lender.AskAsync(new ListOpenCorrections())).Edges);
    }

    [Fact]
    public async Task A_list_that_bounces_goes_back_as_one_line_and_cannot_be_posted_again()
    {
        var payroll = await OpenAsync();
        await payroll.PostAsync(List);
        await Lender.ChooseAsync(ApprovalPolicy.Sole);
        var admin = await Lender.AdminAsync(by: Lender.Operator);
        var bounce = new ReverseTransfer("FT1", payroll.PaidOn, "Recalled", EnteredWrongly: false);

        await RefusesAsync(Codes.Validation, Lender.DoAsync(bounce with { BouncedOn = house.Today.AddDays(1) }));
        await Lender.DoAsync(bounce, admin);
        var confirm = new ConfirmProposal((await ProposalAsync()).Id);
        await RefusesAsync(Codes.Validation, Lender.DoAsync(confirm, admin));
        await Lender.DoAsync(confirm with { Approval = new("nine goats under the tree", "I work alone") }, admin);

        Assert.Equal("0 0 0 0", await payroll.RepaidAsync());
        Assert.Equal(Kes("0"), await Lender.BalanceAsync(LedgerAccount.Held));
        var found = await Lender.AskAsync(new Reconcile(
            $"Date,Amount,Reference\n{payroll.PaidOn:O},4400.00,FT1\n{house.Today:O},-4400.00,FT1",
            Account: PaymentRail.Bank));
        Assert.Equal([ReconciledAs.Matched, ReconciledAs.Matched], found.Entries.Select(entry => entry.Outcome));
        Assert.Empty((await Lender.AskAsync(new ListOpenCorrections())).Edges);
        await RefusesAsync(Codes.IllegalState, Lender.DoAsync(bounce));
        await RefusesAsync(Codes.Validation, payroll.PostAsync(List));
    }

    [Fact]
    public async Task Nothing_is_reversed_once_the_transfer_has_grown_or_its_held_money_is_used()
    {
        var payroll = await OpenAsync();
        await payroll.PostAsync(List);
        var reversal = new ReverseTransfer("FT1", payroll.PaidOn, "Wrong month", EnteredWrongly: true);
        await Lender.DoAsync(reversal);
        await payroll.PostAsync(List.Replace("99,A Stranger", "14,Chebet Rono"));
        await RefusesAsync(
            Codes.Conflict, Lender.DoAsync(new ConfirmProposal((await ProposalAsync()).Id), Lender.SecondAdmin));

        var held = (await Lender.AskAsync(new ListHeldMoney())).Items().Single(one => one.Rest == Kes("200"));
        var move = await Lender.DoAsync(new MoveToLoan(payroll.Loans["L-3"], held.Rest, held.Entry.Key));
        await Lender.DoAsync(new ConfirmRepayment(move.Key, Proof: "FT1"), Lender.SecondAdmin);

        await RefusesAsync(Codes.IllegalState, Lender.DoAsync(reversal));
        Assert.Equal("1500 1000 1200 400", await payroll.RepaidAsync());
        await OpenAsync();
        await RefusesAsync(Codes.NotFound, Lender.DoAsync(reversal));
    }

    [Fact]
    public async Task One_approval_pauses_all_loans_of_a_group_and_their_share_at_risk_stays()
    {
        var stranger = await OpenAsync();
        var payroll = await OpenAsync();
        var outsider = await Lender.LendAsync(await Lender.BorrowerAsync());
        var days = new DelinquencyPause(house.Today.AddDays(-70), house.Today.AddDays(10));
        var pause = new PauseGroup(payroll.Group.Id, days.FromOn, days.UntilOn, "The estate has not paid");
        var (late, risk) = (await DaysLateAsync(), await AtRiskAsync());

        await RefusesAsync(Codes.NotFound, Lender.DoAsync(pause with { GroupId = stranger.Group.Id }));
        await RefusesAsync(Codes.Validation, Lender.DoAsync(pause with { UntilOn = days.FromOn.AddDays(367) }));
        await Lender.DoAsync(pause);
        var confirm = new ConfirmProposal((await ProposalAsync()).Id);
        await RefusesAsync(Codes.Forbidden, Lender.DoAsync(confirm));
        Assert.Equal(late, await DaysLateAsync());
        await Lender.DoAsync(confirm, Lender.SecondAdmin);
        await Lender.DoAsync(pause);
        await Lender.DoAsync(new ConfirmProposal((await ProposalAsync()).Id), Lender.SecondAdmin);

        Assert.True(late > 30 && risk > 0, $"{late} days, {risk} %");
        Assert.Equal(0, await DaysLateAsync());
        foreach (var loan in payroll.Loans.Values)
            Assert.Equal([days], await Lender.AskAsync(new ListPauses(loan)));
        Assert.Empty(await Lender.AskAsync(new ListPauses(outsider)));
        Assert.Equal(risk, await AtRiskAsync());

        async Task<int> AtRiskAsync() => (await Lender.AskAsync(new GetLendingFigures()))[0].Risk!.AtRiskPercent;

        async Task<int> DaysLateAsync() =>
            (await Task.WhenAll(payroll.Loans.Values.Select(Lender.LoanAsync))).Max(loan => loan.DaysPastDue);
    }

    private async Task<WaitingProposal> ProposalAsync() =>
        Assert.Single((await Lender.AskAsync(new ListProposals())).Items());

    private async Task<Payroll> OpenAsync() => await Payroll.OpenAsync(await house.FoundAsync(), house.Today);
}
