using System.Text;
using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Ledgers;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Reports;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Node.Running;
using static Growr.Actors.Funding.FundingRowStatus;
using static Growr.Host.Tests.Features.Rails.ArrivalTests;

namespace Growr.Host.Tests.Features.Investing;

/// <summary>What one admin can do to an investor's claim: 100,000 of senior capital beside 50,000 of junior.</summary>
[Slow]
public sealed class ClaimTests(WalletHouse house) : IClassFixture<WalletHouse>
{
    private WalletOffice _office = null!;
    private Caller _investor = null!;
    private IntentId _intent;
    private DateOnly _today;

    [Fact]
    public async Task A_refund_that_names_no_contract_shows_in_all_lists_of_the_investor_until_it_is_reversed()
    {
        await SignAsync();
        await FundAsync();
        var unnamed = Refund(one => one with { IntentId = null }).Funding;
        var refund = await _office.DoAsync(new ProposeRefund(_office.Project, unnamed, "It has left."));
        await _office.DoAsync(new ConfirmRefund(_office.Project, refund.Row.Key), _office.Lender.SecondAdmin);

        Assert.Equal((Kes(100_000), Kes(0)), ((await ReturnAsync()).Received, (await ReturnAsync()).Owed));
        Assert.Equal(Kes(100_000), (await SeenAsync(new ListPortfolio()))[0].Returned);
        Assert.Equal(refund.Row.Key, (await SeenAsync(new ListFundingEntries(_office.Project)))[^1].Row.Key);
        Assert.Equal(Kes(100_000), (await IntentAsync()).Capital!.RepaidPrincipal);

        await _office.PostAsync(
            new RevertFunding(_office.Project, refund.Row.Key, "Never sent.", EnteredWrongly: true));
        Assert.Equal((Kes(100_000), IntentStatus.Funded), ((await ReturnAsync()).Owed, (await IntentAsync()).Status));
    }

    [Fact]
    public async Task Under_STRICT_one_admin_lowers_a_claim_only_by_a_recent_refund_with_contract_and_proof()
    {
        await SignAsync(ApprovalPolicy.Strict);
        var reversal = new RevertFunding(_office.Project, (await FundAsync()).Row.Key, "Mine.", EnteredWrongly: true);
        await RefusesAsync(Codes.Validation, _office.DoAsync(Refund(one => one with { IntentId = null })));
        await RefusesAsync(Codes.Validation, _office.DoAsync(Refund(one => one with { Proof = null })));
        var old = Refund(one => one with { ValueDate = _today.AddDays(-36) });
        foreach (var entry in (Command<FundingRowView>[])[reversal, old])
        {
            var id = Ids.NewRandom();
            var proposed = await _office.Gate.DoAsync(_office.Lender.Admin, id, entry);
            Assert.Equal(proposed, await _office.Gate.DoAsync(_office.Lender.Admin, id, entry));
            Assert.Equal((FundingRowStatus.Proposed, Kes(100_000)), (proposed.Status, (await ReturnAsync()).Owed));
            await _office.DoAsync(new RejectFunding(_office.Project, proposed.Row.Key));
            await RefusesAsync(Codes.NotFound, ConfirmAsync(proposed));
        }
        await RefusesAsync(Codes.Duplicate, FundAsync());
        Assert.Equal(Confirmed, (await _office.DoAsync(Refund(one => one))).Status);
    }

    [Fact]
    public async Task Nothing_earns_before_its_contract()
    {
        await SignAsync();
        var entry = await FundAsync(daysAgo: 730);
        Assert.Equal(FundingRowStatus.Proposed, entry.Status);
        Assert.NotNull((await ConfirmAsync(entry)).Receipt);
        Assert.Equal(Kes(100_000), (await ReturnAsync()).Owed);
    }

    [Fact]
    public async Task A_wrong_entry_is_reversed_on_its_day_a_bounce_on_that_of_the_bank_and_the_investor_sees_both()
    {
        await SignAsync();
        var wrong = await FundAsync(daysAgo: 20);
        await _office.PostAsync(new RevertFunding(_office.Project, wrong.Row.Key, "Mistyped.", EnteredWrongly: true));
        var bounce = new RevertFunding(
            _office.Project, (await FundAsync(daysAgo: 20, 10_000)).Row.Key, "Bounced.", EnteredWrongly: false);
        await RefusesAsync(Codes.Validation, _office.DoAsync(bounce with { ValueDate = _today.AddDays(-21) }));
        await _office.PostAsync(bounce with { ValueDate = _today.AddDays(-3) });

        Assert.Equal([(_today.AddDays(-20), Kes(10_000)), (_today.AddDays(-3), Kes(-10_000))],
            from posting in await _office.Lender.JournalAsync()
            from line in posting.Lines
            where line.Account == LedgerAccount.Bank && posting.On < _today
            group line.Amount by posting.On into day
            select (day.Key, day.Aggregate((sum, one) => sum + one)));
        Assert.Equal(2, (await SeenAsync(new ListCashFlows(Reversed: true))).Count);
        var statement = await _office.AskAsync(new GetInvestorStatement(_today.Year), _investor);
        Assert.Contains("has reversed", Encoding.Latin1.GetString(Convert.FromBase64String(statement.Content)));
    }

    [Theory]
    [InlineData(null, 0)]
    [InlineData(3, 9)]
    public async Task Junior_profit_goes_by_time_unless_an_older_contract_says_otherwise(int? version, int share)
    {
        await SignAsync();
        var terms = new LoanTerms { Type = LoanType.Flat, InterestRate = RateE4.FromPercent(24) };
        _office = _office with { Project = await _office.Lender.ProjectAsync("Flat", _ => terms) };
        await _office.DoAsync(new Fund(_office.Project,
            new() { SourceId = "own", Amount = Kes(49_550_000), Proof = "RF18 OWN", ValueDate = _today.AddDays(-1) }));
        var (loan, _) = await _office.LoanAsync(50_000);
        var source = await _office.SourceAsync(FundingNetwork.Bank, "KES");
        (_intent, _investor) = await _office.IntentAsync(source, 450_000, "7788");
        await _office.IntentAsync(source, 1_000, "7788", version);
        await FundAsync(amount: 450_000, source: source);
        Assert.Equal(Kes(450_000), (await ReturnAsync()).Owed);

        await _office.DoAsync(new AddRepayment(loan, Kes(53_000), PaymentRail.Bank, "RF18 FORGOTTEN"));
        Assert.Equal(Kes(450_000 + share), (await ReturnAsync()).Owed);
        Assert.Equal(16, (await IntentAsync()).Contract!.Commitment.TextVersion);
    }

    [Fact]
    public async Task A_junior_contract_from_before_sharing_by_time_rules_out_new_junior_contracts_but_not_senior_ones()
    {
        await SignAsync();
        var source = await _office.SourceAsync(FundingNetwork.Bank, "KES");
        await _office.IntentAsync(source, 1_000, "7788", textVersion: 3);

        await RefusesAsync(Codes.IllegalState, _office.IntentAsync(source, 1_000, "7788"));
        await _office.IntentAsync("senior", 1_000, "7788");
    }

    [Fact]
    public async Task Under_STRICT_an_earlier_refund_of_own_capital_cannot_push_a_later_one_onto_a_contract()
    {
        var own = await BesideJuniorContractAsync(daysAgo: 9);
        await _office.DoAsync(own);
        var refund = new OutgoingFunding
        {
            Kind = FundingKind.Principal,
            SourceId = own.Funding.SourceId!,
            Amount = Kes(1_000),
            ValueDate = _today,
        };
        await _office.PostAsync(new Refund(_office.Project, refund));
        await RefusesAsync(Codes.Validation,
            _office.PostAsync(new Refund(_office.Project, refund with { ValueDate = _today.AddDays(-1) })));
        Assert.Equal(Kes(1_000), (await ReturnAsync()).Owed);
    }

    [Fact]
    public async Task Under_STRICT_own_capital_is_dated_far_back_beside_a_junior_contract_only_with_approval()
    {
        var own = await BesideJuniorContractAsync(daysAgo: 36);
        var again = await _office.DoAsync(own);
        Assert.Equal(FundingRowStatus.Proposed, again.Status);
        Assert.Equal(Confirmed, (await ConfirmAsync(again)).Status);
        var back = await _office.DoAsync(new Refund(_office.Project,
            new()
            {
                Kind = FundingKind.Principal,
                SourceId = own.Funding.SourceId!,
                Amount = Kes(500),
                ValueDate = own.Funding.ValueDate,
            }));
        Assert.Equal(FundingRowStatus.Proposed, back.Status);
    }

    [Fact]
    public async Task The_reasons_of_reversals_are_shown_to_admins_and_stored_sealed()
    {
        const string reason = "Ines Weber has paid twice.";
        await SignAsync(ApprovalPolicy.Strict);
        var reversal = await _office.DoAsync(
            new RevertFunding(_office.Project, (await FundAsync()).Row.Key, reason, EnteredWrongly: false));
        Assert.Equal(reason, (await _office.AskAsync(new ListProposedFunding())).Edges[0].Node.Note.Reason);
        await ConfirmAsync(reversal);
        await _office.DoAsync(new WithdrawCash(Kes(700), "CHQ 1"));
        Assert.Equal(
            reason, (await _office.DoAsync(new ReverseCashEntry((await SlipAsync()).Key, reason))).Proposal!.Reason);
        Assert.Equal(reason, (await SlipAsync()).Proposal!.Reason);

        var events = _office.Gate.Node.Journal.Read(_office.Tenant, 0, 1_000).Select(one => $"{one.Event}").ToList();
        Assert.DoesNotContain(events, one => one.Contains(reason));
        Assert.Equal(3, events.Count(one => one.Contains("sealed:reason:")));

        async Task<CashEntry> SlipAsync() => (await _office.AskAsync(new ListCashEntries())).Edges[0].Node;
    }

    [Fact]
    public async Task A_junior_contract_ends_its_day_while_requests_wait_for_missed_days()
    {
        await BesideJuniorContractAsync(daysAgo: 0);
        var node = _office.Gate.Node;
        node.Dates.FallBehind(_office.Tenant);
        var ended = await IntentMoney
            .EndDayAsync(node, IntentGateway.IdOf(_office.Tenant, _intent), new("end"), _today)
            .WaitAsync(TimeSpan.FromSeconds(90), TestContext.Current.CancellationToken);
        node.Dates.CaughtUp(_office.Tenant);
        Assert.IsType<Replies.Done>(ended);
    }

    [Fact]
    public async Task An_investor_cannot_name_the_source_of_the_organizations_own_money()
    {
        await SignAsync();
        var offer = (await _office.AskAsync(new GetProject(_office.Project)))!.Offer;
        await _office.DoAsync(new AddProjectFunding(_office.Project, OwnSource.For(offer)));
        await RefusesAsync(Codes.NotFound, _office.IntentAsync(OwnSource.Id, 1_000, "7788"));
    }

    [Fact]
    public async Task Cash_back_that_is_set_aside_is_not_lent_even_by_two_approvals_at_once()
    {
        _office = await house.OfficeAsync("KES");
        _office = _office with { Project = _office.Lender.Project };
        await _office.PostAsync(new Refund(_office.Project,
            new()
            {
                Kind = FundingKind.Principal,
                SourceId = "own",
                Amount = Kes(99_988_000),
                ValueDate = await _office.TodayAsync(),
            }));
        await _office.LoanAsync(6_000);
        await RefusesAsync(Codes.InsufficientFunds, _office.SignedAsync(5_941));

        var capital = _office.Gate.Get<FreeCapital>();
        using var first = await capital.BeginAsync(_office.Tenant, _office.Project, Kes(3_000));
        var second = capital.BeginAsync(_office.Tenant, _office.Project, Kes(3_000));
        Assert.IsType<Replies.Done>(await _office.Gate.Node.Funding.Send(new FundingCommands.ReserveForLoan(
            FundingGateway.IdOf(_office.Tenant, _office.Project), new("first"), ActorId.System, new("l"), Kes(3_000))));
        first.Dispose();
        Assert.Null(first.FreeIfShort);
        using (var waited = await second)
            Assert.Equal(Kes(2_940), waited.FreeIfShort);
        await _office.SignedAsync(2_940);
    }

    [Fact]
    public async Task Own_capital_is_equity_and_a_closed_month_keeps_the_yield_of_an_entry_that_is_reversed_later()
    {
        await SignAsync();
        var (lender, end) = (_office.Lender, _today.AddDays(-_today.Day));
        var entry = await _office.DoAsync(new Fund(_office.Project,
            new() { SourceId = "senior", Amount = Kes(36_000), Proof = "RF18 OLD", ValueDate = end.AddDays(-10) }));
        await _office.DoAsync(new Fund(_office.Project, new()
        {
            SourceId = (await _office.AccountAsync()).Rows[0].Row.FundingId,
            Amount = Kes(9_000),
            Proof = "RF18 OWN",
            ValueDate = end,
        }));
        await _office.DoAsync(new ProposeMonthClosing(end));
        await _office.PostAsync(new RevertFunding(_office.Project, entry.Row.Key, "Mistyped.", EnteredWrongly: true));

        var lines = (await lender.JournalAsync()).Where(one => one.ProjectKey == _office.Project)
            .SelectMany(one => one.Lines, (one, line) => (one.On, line))
            .ToLookup(one => one.line.Account, one => (one.On, one.line.Amount));
        Assert.Equal([(end, Kes(100)), (_today, Kes(-100))], lines[LedgerAccount.Yield]);
        Assert.Equal([(end, Kes(-9_000)), (_today, Kes(-50_000))], lines[LedgerAccount.OwnCapital]);
    }

    private async Task SignAsync(ApprovalPolicy policy = ApprovalPolicy.Strict)
    {
        _office = await (await house.OfficeAsync()).WithProjectAsync("KES", funds: 50_000);
        await _office.DoAsync(new AddProjectFunding(_office.Project,
            (await _office.AccountAsync()).Sources[0].Source with
            {
                Id = "senior",
                Tranche = Tranche.Senior,
                InterestRate = RateE4.FromPercent(10),
                LeverageFactor = FactorE4.Parse("4"),
            }));
        (_intent, _investor) = await _office.IntentAsync("senior", 100_000, "7788");
        _today = await _office.TodayAsync();
        await _office.Lender.ChooseAsync(policy);
    }

    /// <returns>The command that adds as much own capital to the investor's source.</returns>
    private async Task<Fund> BesideJuniorContractAsync(int daysAgo)
    {
        await SignAsync(ApprovalPolicy.Strict);
        var source = await _office.SourceAsync(FundingNetwork.Bank, "KES");
        (_intent, _investor) = await _office.IntentAsync(source, 1_000, "7788");
        await FundAsync(amount: 1_000, source: source);
        return new(_office.Project,
            new() { SourceId = source, Amount = Kes(1_000), Proof = "RF18 OWN", ValueDate = _today.AddDays(-daysAgo) });
    }

    private Task<FundingRowView> FundAsync(int daysAgo = 0, long amount = 100_000, string source = "senior") =>
        _office.DoAsync(new Fund(_office.Project, new()
        {
            SourceId = source,
            IntentId = _intent.Value,
            Amount = Kes(amount),
            Proof = "RF18 IN",
            ValueDate = _today.AddDays(-daysAgo),
        }));

    private Refund Refund(Func<OutgoingFunding, OutgoingFunding> changed) => new(_office.Project, changed(new()
    {
        Kind = FundingKind.Principal,
        SourceId = "senior",
        IntentId = _intent.Value,
        Amount = Kes(100_000),
        Proof = "RF18 OUT",
        ValueDate = _today,
    }));

    private Task<FundingRowView> ConfirmAsync(FundingRowView entry) =>
        _office.DoAsync(new ConfirmFunding(_office.Project, entry.Row.Key), _office.Lender.SecondAdmin);

    private async Task<Intent> IntentAsync() => (await _office.Gate.Node.Intents.Find(_office.Tenant, _intent))!;

    private async Task<ProjectReturn> ReturnAsync() => Assert.Single(await SeenAsync(new ListReturns()));

    private async Task<List<T>> SeenAsync<T>(Query<Page<T>> list) where T : class =>
        [.. (await _office.AskAsync(list, _investor)).Edges.Select(edge => edge.Node)];

    private Money Kes(long shillings) => _office.Of(shillings);
}
