using Growr.Actors.Common;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Erasures;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Accounts.Approving;

public sealed class EveryDecisionTests(PayingHouse house) : IClassFixture<PayingHouse>
{
    private const string Counts = "counts", Waits = "waits";
    private static readonly SoleApproval Right = new(WalletOffice.Password, "I work alone.");

    private Lender _lender = null!;
    private Caller _first = null!;
    private Decisions _decisions = null!;
    private Confirm _confirm = null!;

    public static TheoryData<string> Names => [.. Decisions.All.Keys];

    // PolicyTests has the relaxing, which does not exist under SOLE.
    // Dismissing a payout or a prompt, and reviewing a balance, are in OneAdminTests.
    // A provider needs its simulator, and is in ProviderAccountTests and RestoredPayoutTests.
    // Imports need approval only under STRICT, and are in SecondAccountTests.
    // A backdated holiday or meeting needs days to pass, and is in CalendarTests.
    // Cancelling a paid loan is in ReentryTests, and returning or assigning mobile money in ArrivalTests.
    // A new account of an investor is in NewAccountTests. A fund's decisions need two nodes, and are in FundTests.
    // Writing off costs needs an investor, and is in CostDebtTests. A looser committee is in CommitteeTests.
    // A clock that was ahead is in ClockAheadTests.
    // An early erasure is in BouncingPaymentTests, and handing back early in CollateralStoryTests.
    // Going back needs a backup, and is in GoingBackTests.
    // Copies and moves need a bucket, and are in AutomaticCopyTests, StoppedCopyTests and LaterHostTests.
    [Fact]
    public void Every_rule_has_a_row() => Assert.Equal(
        [ApprovalRule.DismissingPayout, ApprovalRule.DismissingPrompt, ApprovalRule.ReviewingBalance,
            ApprovalRule.ConnectingProvider, ApprovalRule.ResumingWithoutProof, ApprovalRule.RefundingWithoutProof,
            ApprovalRule.EndingSafeguards, ApprovalRule.BackdatingHoliday,
            ApprovalRule.BackdatingMeeting, ApprovalRule.CancellingPaidLoan, ApprovalRule.ReturningAlikeMoney,
            ApprovalRule.RaisingGuaranteeLimit,
            ApprovalRule.ImportingLoans,
            ApprovalRule.WritingOffCosts,
            ApprovalRule.ConfirmingAccount, ApprovalRule.SendingCopies, ApprovalRule.MovingOrganization,
            ApprovalRule.GoingBack, ApprovalRule.StoppingCopies, ApprovalRule.StayingAtHost,
            ApprovalRule.SigningInvestment, ApprovalRule.ChangingAccount,
            ApprovalRule.LooseningCommittee, ApprovalRule.RelaxingPolicy, ApprovalRule.CorrectingClock,
            ApprovalRule.ErasingEarly,
            ApprovalRule.HandingBackEarly,
            ApprovalRule.AssigningMobileMoney],
        typeof(ApprovalRule).GetFields().Select(field => (ApprovalRule)field.GetValue(null)!)
            .Except(Decisions.All.Values.Select(one => one.Rule)));

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Under_STRICT_a_decision_takes_two_separate_admins(string name)
    {
        var decision = await ProposeAsync(name, ApprovalPolicy.Strict);
        Assert.Contains(await TryAsync(_first, Right), (string[])[Codes.Forbidden, Waits]);
        if (decision.Rule.IfGone is not null)
            await BlockedAdminCountsForNothingAsync();

        Assert.Equal(Codes.Forbidden, await TryAsync(await _lender.AdminAsync(by: _first), Right));
        Assert.Equal(Counts, await TryAsync(_lender.SecondAdmin));
        Assert.Empty((await _lender.AskAsync(new ListSoleDecisions())).Edges);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Under_SOLE_a_decision_takes_one_admin_her_password_and_a_reason(string name)
    {
        var decision = await ProposeAsync(name, ApprovalPolicy.Sole);
        Assert.Contains(await TryAsync(_first), (string[])[Codes.Validation, Codes.Forbidden, Waits]);
        Assert.Equal(Codes.Validation, await TryAsync(_lender.SecondAdmin));
        Assert.Equal(Codes.Validation, await TryAsync(_first, Right with { Reason = " " }));
        Assert.Equal(Codes.Unauthenticated, await TryAsync(_first, Right with { Password = "ten goats" }));

        Assert.True(await _confirm(_first, Right, "answer-lost"));
        Assert.True(await _confirm(_first, Right, "answer-lost"));

        var kept = Assert.Single((await _lender.AskAsync(new ListSoleDecisions())).Edges).Node;
        Assert.Equal(
            (decision.Rule.Name, _first.User, Right.Reason, true), (kept.Decision, kept.By, kept.Reason, kept.IsDone));
    }

    [Theory]
    [InlineData("close a month", Codes.IllegalState)]
    [InlineData("refund out of order", Codes.IllegalState)]
    [InlineData("record a payout", Counts)]
    public async Task Only_a_payout_that_was_made_is_confirmed_after_its_admin_was_removed(string name, string outcome)
    {
        await ProposeAsync(name, ApprovalPolicy.Strict);
        await _lender.DoAsync(new RemoveMember(_first.User), await _lender.AdminAsync(_lender.Operator));
        Assert.Equal(outcome, await TryAsync(_lender.SecondAdmin));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public async Task A_repeat_changes_nothing_after_a_rejection_a_replacement_or_the_approval(string name)
    {
        await ProposeAsync(name, ApprovalPolicy.Strict);
        var third = await _lender.AdminAsync(by: _lender.Operator);
        var browser = await new Scene(new(), house.House.Portal, _lender).BrowserAsync(third);
        var proposing = _decisions.Proposing.Command;
        List<SentCommand> sent = [_decisions.Proposing];
        var isSentByBoth = proposing == _decisions.Confirming;

        if (_decisions.Rejecting is { } rejecting)
        {
            var waiting = await RepeatAllAsync();
            await SendAsync(_first, rejecting);
            var rejected = await RepeatAllAsync();
            Assert.NotEqual(waiting, rejected);
            await SendAsync(_lender.SecondAdmin, proposing);
            Assert.NotEqual(rejected, await RepeatAllAsync());
        }
        else if (isSentByBoth)
        {
            // While its admin is blocked, another admin's command replaces the proposal.
            await _lender.DoAsync(new BlockUser(_first.User, "Fraud."));
            var outcome = await TryAsync(_lender.SecondAdmin);
            await _lender.DoAsync(new UnblockUser(_first.User, "Cleared."));
            Assert.NotEqual(Counts, outcome);
            await RepeatAllAsync();
        }
        // Any other confirmation names the proposal that was rejected.
        if (isSentByBoth || _decisions.Rejecting is null)
        {
            sent.Add(new(third, _decisions.Confirming));
            Assert.True(await _confirm(third, null, sent[^1].Id));
            await RepeatAllAsync();
        }

        Task SendAsync(Caller by, UseCase command)
        {
            sent.Add(new(by, command));
            return sent[^1].SendAsync(_lender.Gate);
        }

        async Task<string> RepeatAllAsync()
        {
            var before = await InboxAsync();
            foreach (var command in sent)
            {
                var fault = await Record.ExceptionAsync(() => command.SendAsync(_lender.Gate));
                // Once these are rejected, no record is left with which a repeat could be answered.
                var isGone = command == sent[0] && sent.Count > 1
                    && _decisions.Rejecting is RejectMonthClosing or RejectFunding or RejectRefund;
                Assert.True(isGone ? fault is RefusedError : fault is null, $"{command.Command}: {fault}");
                Assert.Equal(before, await InboxAsync());
            }
            return before;
        }

        async Task<string> InboxAsync()
        {
            await _lender.Gate.Node.IdleAsync();
            return (await browser.GetAsync("office/inbox")).Text;
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Neither_a_withdrawn_request_nor_its_withdrawal_decides_a_newer_reversal(bool repeatsWithdrawal)
    {
        await ProposeAsync("reverse a payment", ApprovalPolicy.Strict);
        var withdrawal = new SentCommand(_first, _decisions.Rejecting!);
        await withdrawal.SendAsync(_lender.Gate);
        Assert.Equal(Waits, await TryAsync(_lender.SecondAdmin));

        await (repeatsWithdrawal ? withdrawal : _decisions.Proposing).SendAsync(_lender.Gate);

        var request = Assert.Single((await _lender.AskAsync(new ListReversalRequests())).Edges).Node;
        Assert.Equal(_lender.SecondAdmin.User, request.By);
    }

    private async Task BlockedAdminCountsForNothingAsync()
    {
        await _lender.DoAsync(new BlockUser(_first.User, "Fraud."));
        var outcome = await TryAsync(_lender.Admin);
        Assert.Contains(outcome, (string[])[Codes.IllegalState, Codes.Forbidden, Waits]);
        await _lender.DoAsync(new UnblockUser(_first.User, "Cleared."));
        // Where both send the same command, this attempt has become the proposal.
        if (outcome == Waits)
            _first = _lender.Admin;
    }

    private async Task<Proposed> ProposeAsync(string name, ApprovalPolicy policy)
    {
        var office = await house.OfficeAsync(PayoutManner.Transfer);
        _lender = office.Office.Lender;
        _first = await _lender.AdminAsync(by: _lender.Operator);
        _decisions = new(office, _first);
        _confirm = await Decisions.All[name].ProposeAsync(_decisions);
        await _lender.ChooseAsync(policy);
        return Decisions.All[name];
    }

    private async Task<string> TryAsync(Caller by, SoleApproval? approval = null)
    {
        try
        {
            return await _confirm(by, approval, Ids.NewRandom()) ? Counts : Waits;
        }
        catch (RefusedError refused)
        {
            return refused.Refusal.Code;
        }
    }
}
