using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Rails.Rootstock;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Node.Running;
using static Growr.Actors.Rails.PayoutStatus;
using static Growr.Host.Tests.Features.Rails.ArrivalTests;

namespace Growr.Host.Tests.Features.Rails.Spending;

[Slow]
public sealed class PayoutBatchTests(PayingHouse house) : IClassFixture<PayingHouse>, IAsyncLifetime
{
    private PayingOffice _office = null!;
    private PaymentKey _one, _two;

    public async ValueTask InitializeAsync()
    {
        _office = await house.OfficeAsync(PayoutManner.Signature);
        (_one, _two) = (await _office.WaitingAsync(), await _office.WaitingElsewhereAsync());
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Payouts_that_cannot_go_together_are_refused_and_none_is_sent()
    {
        var refund =
            await _office.FirstAsync(
                new OrderRefund((await _office.InvestedAsync()).Id, _office.Office.Of(900), FundingKind.Principal));
        await RefusesAsync(Codes.Forbidden, _office.FirstAsync(new SendPayouts([_one, _two])));
        await RefusesAsync(Codes.NotFound, SendAsync(_one, new("unknown")));
        PaymentKey[][] wrong = [[], [_one, _one], [_one, await _office.WaitingAsync()], [_two, refund.Key]];
        foreach (var keys in wrong)
            await RefusesAsync(Codes.Validation, SendAsync(keys));
        Assert.Equal([refund.Key], await _office.ListedAsync());
    }

    [Fact]
    public async Task The_refusal_names_the_payout_that_is_held()
    {
        var (loan, borrower) = await _office.Office.SignedAsync(60_000, new(_office.Rail.Rail, Anvil.NewAddress()));
        var held = await _office.WaitingAsync(loan);
        await _office.FirstAsync(new BlockUser(borrower.Id, "Fraud."));
        var refused = await Assert.ThrowsAsync<RefusedError>(() => SendAsync(_one, held, _two));
        Assert.Equal(held.Value, refused.Refusal.Reasons[^1]);
    }

    [Fact]
    public async Task A_blocked_borrower_holds_the_others_until_that_payout_is_stopped_and_they_are_renewed()
    {
        var (loan, borrower) = await _office.Office.SignedAsync(60_000, new(_office.Rail.Rail, Anvil.NewAddress()));
        var sent = await SendAsync(_one, _two, await _office.WaitingAsync(loan));
        await _office.FirstAsync(new BlockUser(borrower.Id, "Fraud."));
        await CannotBeSignedAsync();
        await _office.FirstAsync(new SettlePayout(sent[2].Key));
        await CannotBeSignedAsync();

        var renewed = await _office.FirstAsync(new RenewPayout(_two));
        await _office.FirstAsync(new SubmitSigned(_one, renewed.Psbt!));

        Assert.Equal([_one, _two], (await _office.IsAsync(renewed, Sending)).FromWallet!.Batch);
        Assert.Equal(PayingRail.SightingOf(sent[0].Psbt!).Inputs, PayingRail.SightingOf(renewed.Psbt!).Inputs);
        await RefusesAsync(Codes.IllegalState, _office.FirstAsync(new SettlePayout(_two)));
        // The first PSBT can still pay the stopped one.
        await _office.FirstAsync(new UnblockUser(borrower.Id, "Cleared."));
        await RefusesAsync(Codes.IllegalState, _office.SendAsync(loan));

        async Task CannotBeSignedAsync()
        {
            Assert.Null((await _office.IsAsync(sent[0], ToSign)).Psbt);
            await RefusesAsync(Codes.IllegalState, _office.FirstAsync(new SubmitSigned(_one, sent[0].Psbt!)));
        }
    }

    [Fact]
    public async Task A_repeat_completes_a_batch_of_which_only_a_part_was_stored_and_then_changes_nothing()
    {
        var part = Assert.Single(await RepeatAsync(_one));
        // An interrupted command has no receipt.
        await _office.Office.Gate.Get<AccountsStore>().WriteAsync(new Sql("DELETE FROM command_receipts"));
        var whole = await RepeatAsync(_one, _two);
        Assert.Equal(PayingRail.SightingOf(part.Psbt!).Inputs, PayingRail.SightingOf(whole[1].Psbt!).Inputs);
        Assert.All(await RepeatAsync(_one, _two), one => Assert.Equal(whole[1].Psbt, one.Psbt));
        await RefusesAsync(Codes.IllegalState, SendAsync(_one, _two));

        Task<IReadOnlyList<SentMoney>> RepeatAsync(params PaymentKey[] keys) =>
            _office.Office.Gate.DoAsync(_office.Office.Lender.SecondAdmin, "same", new SendPayouts([.. keys]));
    }

    [Fact]
    public async Task A_sole_admin_sends_them_with_one_reason_and_all_fail_when_their_coin_is_spent_otherwise()
    {
        var lender = _office.Office.Lender;
        var admin = await lender.AdminAsync(by: lender.Operator);
        await lender.ChooseAsync(ApprovalPolicy.Sole);
        var send = new SendPayouts([_one, _two]);
        await RefusesAsync(Codes.Validation, lender.DoAsync(send, admin));
        var sent = await lender.DoAsync(send with { Approval = new(WalletOffice.Password, "I work alone.") }, admin);
        Assert.Single((await _office.Office.AskAsync(new ListSoleDecisions())).Edges);
        Assert.Equal([71, 70], sent.Select(one => one.Fee!.Value.MinorUnits));
        await _office.SeeAsync(SpendingTests.Cancelling(sent[0]));
        foreach (var one in sent)
            await _office.IsAsync(one, Failed);
    }

    [Fact]
    public async Task Refunds_to_two_investors_take_one_signature_and_one_fee_and_each_counts_once()
    {
        var (own, other) = (_office.Office, Anvil.NewAddress());
        IntentId[] intents = [(await _office.InvestedAsync()).Id, (await _office.InvestedAsync(other)).Id];
        var first = await _office.FirstAsync(new OrderRefund(intents[0], own.Of(40_000), FundingKind.Principal));
        var second = await _office.FirstAsync(new OrderRefund(intents[1], own.Of(25_000), FundingKind.Principal));
        await RefusesAsync(Codes.Forbidden, _office.FirstAsync(new SendPayouts([first.Key, second.Key])));
        var psbt = Assert.Single((await SendAsync(first.Key, second.Key)).Select(one => one.Psbt).Distinct())!;
        await _office.FirstAsync(new SubmitSigned(second.Key, psbt));
        await _office.IsAsync(first, Sending);
        Assert.Equal([0, 0], await RepaidAsync());

        var mined = PayingRail.SightingOf(psbt) with { Confirmations = 6 };
        await _office.SeeAsync(
            mined, mined with { Proof = $"{mined.Proof.Split(':')[0]}:1", Place = other, Units = "25000" });

        await _office.IsAsync(second, Paid);
        Assert.Equal([40_000, 25_000], await RepaidAsync());
        Assert.Equal(own.Of(141), Assert.Single(await _office.FeesAsync()).Amount);
        Assert.Empty(await _office.UnknownAsync());

        async Task<IEnumerable<long>> RepaidAsync() =>
            (await Task.WhenAll(intents.Select(id => own.Gate.Node.Intents.Find(own.Tenant, id))))
            .Select(one => one!.Capital!.RepaidPrincipal.MinorUnits);
    }

    private Task<IReadOnlyList<SentMoney>> SendAsync(params PaymentKey[] keys) =>
        _office.SecondAsync(new SendPayouts([.. keys]));
}
