using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Rails;
using Growr.Features.Rails.Watching;
using Growr.Features.Rates;
using Growr.Host.Tests.Features.Payments;
using Microsoft.EntityFrameworkCore;
using static Growr.Actors.Rails.ArrivalStatus;
using static Growr.Host.Tests.Features.Rails.Watching.MemoryRail;

namespace Growr.Host.Tests.Features.Rails.Watching;

[Collection(nameof(WalletHouse))]
public sealed class WatchedBookingTests(WalletHouse house) : WatchedTests(house)
{
    [Fact]
    public async Task A_repayment_that_is_booked_again_after_midnight_keeps_its_day_and_its_value()
    {
        Office = await Office.WithProjectAsync("KES");
        await RateAsync("10000000");
        var ((loan, paid), day) = (await RepaymentAsync(), await Office.TodayAsync());
        Pass(16);
        var seen = await SeeAsync(paid with { Confirmations = 2 });
        Assert.Equal(
            (Confirming, 2, 3, loan), (seen.Status, seen.Confirmations, seen.ConfirmationsNeeded, seen.LoanKey));
        Assert.Equal(Office.Of(0), await Office.RepaidAsync(loan));
        Assert.Equal(await SeeAsync(paid), await SeeAsync(paid));
        await PassDaysAsync(1);
        await RateAsync("12000000");

        Assert.Equal(Confirming, (await SeeAsync(paid with { Confirmations = 0 })).Status);
        Assert.Equal(Office.Of(0), await Office.RepaidAsync(loan));
        var facts = (await Office.AskAsync(new GetPayment((await SeeAsync(paid)).PaymentKey!.Value)))!.Facts;

        Assert.Equal((day, PaymentRail.Rootstock, "1000000"), (facts.On, facts.Rail, facts.Token!.Amount.Units));
        Assert.Equal(Office.Of(100_000), await Office.RepaidAsync(loan));
        Assert.Equal(Office.Of(100_000), await InWalletAsync(day));
        Assert.Equal(Office.Of(100_000), await InWalletAsync(day.AddDays(1)));
    }

    [Fact]
    public async Task Capital_that_is_taken_back_three_times_ends_with_one_receipt_that_counts()
    {
        var ((intent, paid), day) = (await CapitalAsync(), await Office.TodayAsync());
        for (var round = 0; round < 3; round++)
        {
            Assert.True((await SeeAsync(paid)).IsCounted);
            Assert.Equal(Office.Of(1_000_000), await FundedAsync(intent));
            await PassDaysAsync(1);
            Assert.False((await SeeAsync(paid with { Confirmations = 1, IsGone = round == 1 })).IsCounted);
            Assert.Equal(Office.Of(0), await FundedAsync(intent));
        }

        await SeeAsync(paid);

        var entry = Assert.Single((await Office.AccountAsync()).Rows,
            one => one.Row.Proof == paid.Proof && one.Status == FundingRowStatus.Confirmed);
        Assert.True((await Office.AskAsync(new VerifyReceipt(entry.Receipt!))).IsValid);
        Assert.Equal(
            (day, intent.Value, paid.Place), (entry.Row.ValueDate, entry.Row.IntentId, entry.Row.Token!.Address));
        Assert.NotNull(entry.Row.ContractHash);
        Assert.Equal(Office.Of(1_000_000), await InWalletAsync(day));
    }

    [Fact]
    public async Task Capital_that_is_taken_back_after_it_was_lent_leaves_nothing_to_lend_until_it_is_back()
    {
        Office = await Office.WithProjectAsync(funds: 100);
        var (_, paid) = await CapitalAsync();
        await SeeAsync(paid);
        await Office.LoanAsync(600_000);

        Assert.Equal(Gone, (await SeeAsync(paid with { IsGone = true })).Status);
        Assert.Equal(Office.Of(0), (await Office.AccountAsync()).Available);
        await SeeAsync(paid);
        Assert.Equal(Office.Of(400_100), (await Office.AccountAsync()).Available);
    }

    [Fact]
    public async Task A_replacement_or_another_amount_under_the_same_proof_counts_instead_of_the_first()
    {
        var (loan, paid) = await RepaymentAsync();
        await SeeAsync(paid);
        await SeeAsync(paid with { Units = "70000" });
        Assert.Equal(Office.Of(70_000), await Office.RepaidAsync(loan));

        House.Rails.Chain.Tell(Payment(paid.Place, 69_000));
        await SeeAsync(paid with { IsGone = true });
        Assert.Equal(Office.Of(69_000), await Office.RepaidAsync(loan));
    }

    [Fact]
    public async Task One_satoshi_and_ten_times_the_sum_count_and_money_for_a_repaid_loan_waits()
    {
        var (loan, paid) = await RepaymentAsync();
        await SeeAsync(Payment(paid.Place, 1));
        var tenfold = Payment(paid.Place, 6_000_000);
        await SeeAsync(tenfold);
        await SeeAsync(tenfold with { Confirmations = 0 });
        Assert.Equal(Office.Of(1), await Office.RepaidAsync(loan));
        await SeeAsync(tenfold);

        Assert.Equal(ArrivalDoubt.NoOpenLoan, (await SeeAsync(paid)).Doubt);
        Assert.Equal(Office.Of(6_000_001), await Office.RepaidAsync(loan));
        Assert.Equal(Office.Of(6_100_001), await InWalletAsync(DateOnly.MaxValue));
    }

    [Fact]
    public async Task Capital_above_its_contract_or_for_a_closed_project_is_kept_and_does_not_count()
    {
        var (intent, paid) = await CapitalAsync();
        var tenfold = Payment(paid.Place, 10_000_000);
        Assert.True(await SeeAsync(tenfold) is { Status: Booked, IsCounted: false, FundingKey: not null });
        await SeeAsync(tenfold with { IsGone = true });
        await Office.DoAsync(new DeactivateProject(Office.Project, "Over."));
        await Office.DoAsync(new CloseProject(Office.Project, "Over."));

        Assert.False((await SeeAsync(paid)).IsCounted);
        Assert.Single((await Office.AccountAsync()).Rows, one => one.Status == FundingRowStatus.Unmatched);
        Assert.False((await FundedAsync(intent))?.IsPositive == true);
    }

    [Fact]
    public async Task A_quote_holds_for_what_is_first_seen_in_time_and_later_money_waits_for_a_rate()
    {
        Office = await Office.WithProjectAsync("KES");
        await RefusedAsync(Codes.RailUnavailable, RepaymentAsync());
        await RateAsync("11000000");
        var (intent, paid) = await CapitalAsync(100_000);
        var (loan, late) = await RepaymentAsync(110_000);
        await SeeAsync(paid with { Confirmations = 1 });
        await PassDaysAsync(2);

        await SeeAsync(paid);
        Assert.Equal(("909091", Office.Of(100_000)), (paid.Units, await FundedAsync(intent)));
        Assert.Equal(ArrivalDoubt.NoRate, (await SeeAsync(late)).Doubt);
        await RateAsync("9999999.9");
        Pass(1);
        Assert.Equal("9999999.9", (await FindAsync(late)).Rate!.Value);
        Assert.Equal("99999.99 KES", $"{await Office.RepaidAsync(loan)}");
    }

    [Fact]
    public async Task A_quote_covers_its_own_amount_once()
    {
        Office = await Office.WithProjectAsync("KES");
        await RateAsync("10000000");
        var (_, paid) = await RepaymentAsync(5_000);
        await RateAsync("8000000");

        Assert.Equal(Office.Of(5_000 + 12_000), (await SeeAsync(paid with { Units = "200000" })).Amount);
        Assert.Equal(Office.Of(4_000), (await SeeAsync(Payment(paid.Place, paid.Units))).Amount);
    }

    [Fact]
    public async Task Two_members_that_value_money_at_once_give_a_quote_to_one_payment()
    {
        Office = await Office.WithProjectAsync("KES");
        await RateAsync("10000000");
        var (_, paid) = await RepaymentAsync(5_000);
        await RateAsync("8000000");
        await SeeAsync(paid);
        await SeeAsync(Payment(paid.Place, paid.Units));
        var store = Office.Gate.Get<AccountsStore>();
        var places = Office.Gate.Get<PayPlaces>();
        var purpose = (await places.FirstAsync(Office.Tenant, Chain, paid.Place))!.Purpose;
        await store.ChangeAsync(db =>
            SentToPlace(db).ExecuteUpdateAsync(set => set.SetProperty(row => row.Quote, (string?)null)));
        var rows = await store.DoAsync(db => SentToPlace(db).ToListAsync());

        var values = await Task.WhenAll(rows.Select(row => Task.Run(() =>
            new QuotedValues(Office.Gate.Node, places, Office.Gate.Get<ExchangeRates>(), store)
                .OfAsync(row, purpose, Office.Of(1).Currency))));

        Assert.Equal([Office.Of(4_000), Office.Of(5_000)],
            values.Select(value => value!.Amount).OrderBy(amount => amount.MinorUnits));

        IQueryable<SightingRow> SentToPlace(AccountsDb db) =>
            db.SightingsOf(Office.Tenant).Where(row => row.Place == paid.Place);
    }

    [Fact]
    public async Task A_quote_passes_to_a_replacement_from_the_same_coins_and_ends_after_six_hours()
    {
        Office = await Office.WithProjectAsync("KES");
        await RateAsync("10000000");
        var ((_, first), (_, slow)) = (await RepaymentAsync(6_000), await CapitalAsync(5_000));
        await SeeAsync(first with { Confirmations = 0, Inputs = ["coin:0"] });
        await SeeAsync(slow with { Confirmations = 0 });
        Pass(20);
        await RateAsync("8000000");
        await SeeAsync(first with { IsGone = true });

        var other = await SeeAsync(Payment(first.Place, first.Units) with { Inputs = ["coin:1"] });
        var raised = await SeeAsync(Payment(first.Place, first.Units) with { Inputs = ["coin:2", "coin:0"] });
        Pass(6 * 60);
        Assert.Equal((Office.Of(4_800), Office.Of(6_000), Office.Of(4_000)),
            (other.Amount, raised.Amount, (await SeeAsync(slow)).Amount));
    }

    [Fact]
    public async Task A_contract_whose_text_has_no_deadline_keeps_its_quote_until_the_money_is_mined()
    {
        Office = await Office.WithProjectAsync("KES");
        await RateAsync("10000000");
        var source = await Office.SourceAsync(FundingNetwork.Rootstock);
        var (intent, investor) = await Office.IntentAsync(source, 5_000, NewAddress(), textVersion: 4);
        var paid = PaymentOf((await Office.DoAsync(new AnnounceFunding(intent), investor)).PayTo);
        await SeeAsync(paid with { Confirmations = 0 });
        Pass(7 * 60);
        await RateAsync("8000000");
        Assert.Equal(Office.Of(5_000), (await SeeAsync(paid)).Amount);
    }

    [Fact]
    public async Task Gas_to_an_address_for_dollars_waits_and_what_is_worth_nothing_is_dismissed()
    {
        Office = await Office.WithProjectAsync("DOC");
        await RateAsync("100000");
        var loan = (await Office.LoanAsync()).Key;
        var paid = PaymentOf(await Office.PayToAsync(Chain, loan, 250, "DOC"));

        Assert.Equal(ArrivalDoubt.OtherToken, (await SeeAsync(Payment(paid.Place, 5_000))).Doubt);
        Assert.Equal(Dismissed, (await SeeAsync(Payment(paid.Place, 1, "DOC"))).Status);
        Assert.Equal(Unmatched, (await SeeAsync(Payment(paid.Place, new string('9', 77), "DOC"))).Status);
        Assert.Equal("250000000000000000000", (await SeeAsync(paid)).Token!.Units);
        Assert.Equal(Office.Of(250), await Office.RepaidAsync(loan));
    }

    [Fact]
    public async Task Change_and_own_or_unsure_or_older_transfers_are_not_booked_as_capital()
    {
        var (intent, paid) = await CapitalAsync();
        var older = Payment(paid.Place, 500) with { At = Office.Gate.Node.Now.AddDays(-1) };

        Assert.Null(await SeeAsync(Payment(AddressAt(Xpub, Branch.CapitalChange, 0), 500) with { IsOwn = true }));
        var sentBack = await SeeAsync(Payment(AddressAt(Xpub, Branch.CapitalChange, 0), 300_000));
        Assert.Equal(ArrivalDoubt.UnknownPlace, sentBack?.Doubt);
        Assert.Equal(ArrivalDoubt.OwnTransfer, (await SeeAsync(paid with { IsOwn = true })).Doubt);
        Assert.Equal(ArrivalDoubt.UnknownPlace, (await SeeAsync(older)).Doubt);
        Assert.Equal(
            ArrivalDoubt.UnsurePayment, (await SeeAsync(Payment(paid.Place, 500) with { IsUnsure = true })).Doubt);
        Assert.Null(await FundedAsync(intent));
    }

    [Fact]
    public async Task Reverted_capital_stays_unmatched_through_a_reorganization_and_can_be_assigned()
    {
        var (intent, paid) = await CapitalAsync();
        var money = await SeeAsync(paid);
        await Office.PostAsync(
            new RevertFunding(Office.Project, money.FundingKey!.Value, "Wrong contract.", EnteredWrongly: false));
        await SeeAsync(paid with { Confirmations = 0 });
        Assert.Equal(ArrivalDoubt.CapitalReverted, (await SeeAsync(paid)).Doubt);

        // To a source of another network, where its proof is then held.
        var bank = await Office.SourceAsync(FundingNetwork.Bank, "SAT");
        Assert.True((await Office.DoAsync(new AssignArrival(money.Key, SourceId: bank))).IsCounted);
        await SeeAsync(paid with { Confirmations = 0 });
        await Office.PostAsync(
            new RevertFunding(
                Office.Project, (await SeeAsync(paid)).FundingKey!.Value, "It was right.", EnteredWrongly: false));
        await Office.DoAsync(new AssignArrival(money.Key, IntentId: intent));

        Assert.Equal(Office.Of(1_000_000), await FundedAsync(intent));
        Assert.Equal(Office.Of(51_000_000), (await Office.AccountAsync()).Available);
    }

    [Fact]
    public async Task Money_that_was_sent_back_is_booked_only_by_two_admins_also_after_a_reorganization()
    {
        var (loan, paid) = await RepaymentAsync();
        var money = await SeeAsync(paid);
        await Office.DoAsync(new ReversePayment(money.PaymentKey!.Value, "Not meant.", EnteredWrongly: false));
        await Office.DoAsync(new ReversePayment(money.PaymentKey!.Value, "Not meant.", EnteredWrongly: false), Second);
        Assert.Equal(ArrivalDoubt.RepaymentReversed, (await FindAsync(paid)).Doubt);
        await Office.Lender.BothAsync(new DismissArrival(money.Key, "Sent back."));
        await SeeAsync(paid with { IsGone = true });
        var renumbered = paid with { Proof = $"{paid.Proof[..^1]}7" };
        Assert.Equal(ArrivalDoubt.CameAgain, (await SeeAsync(renumbered)).Doubt);
        await SeeAsync(renumbered with { IsGone = true });
        Assert.Equal(Dismissed, (await SeeAsync(paid)).Status);

        Assert.Equal(Dismissed, (await Office.DoAsync(new AssignArrival(money.Key, loan))).Status);
        await RefusedAsync(Codes.Forbidden, Office.DoAsync(new AssignArrival(money.Key, loan)));
        Assert.Equal(Booked, (await Office.DoAsync(new AssignArrival(money.Key, loan), Second)).Status);
    }

    private async Task<Money> InWalletAsync(DateOnly until) => (await Office.Lender.JournalAsync())
        .Where(posting => posting.On <= until).SelectMany(posting => posting.Lines)
        .Where(line => line.Account == LedgerAccount.Of(PaymentRail.Rootstock))
        .Aggregate(Office.Of(0), (sum, line) => sum + line.Amount);
}
