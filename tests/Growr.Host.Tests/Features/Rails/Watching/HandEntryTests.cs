using System.Security.Cryptography;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Host.Tests.Features.Payments;

namespace Growr.Host.Tests.Features.Rails.Watching;

[Slow, Collection(nameof(WalletHouse))]
public sealed class HandEntryTests(WalletHouse house) : WatchedTests(house)
{
    [Fact]
    public async Task A_repayment_that_was_entered_before_with_any_reference_waits_for_an_admin()
    {
        var (loan, bare) = await RepaymentAsync();
        var (alike, other) = (MemoryRail.Payment(bare.Place, 50_000), (await Office.LoanAsync()).Key);
        await RepayAsync(other, 7_000, $"0x{bare.Proof[..64].ToUpperInvariant()}", PaymentRail.Bank);
        var waiting = await RepayAsync(loan, 48_000, MemoryRail.NewHash());

        Assert.Equal(ArrivalDoubt.ReferenceUsed, (await SeeAsync(bare)).Doubt);
        var held = await SeeAsync(alike);
        Assert.Equal(ArrivalDoubt.EnteredAlike, held.Doubt);
        await Office.DoAsync(new ConfirmRepayment(waiting.Key, Proof: waiting.Proof), Second);
        await RefusedAsync(Codes.Duplicate, Office.DoAsync(new AssignArrival(held.Key, loan)));
        Assert.Equal(Office.Of(48_000), await Office.RepaidAsync(loan));

        Assert.True((await Office.DoAsync(new AssignArrival(held.Key, loan, IsSeparate: true))).IsCounted);
        Assert.Equal(ArrivalDoubt.StillCounted, (await SeeAsync(bare with { IsGone = true })).Doubt);
    }

    [Fact]
    public async Task A_repayment_that_the_node_has_booked_is_not_entered_or_confirmed_again()
    {
        var (loan, paid) = await RepaymentAsync();
        var waiting = await RepayAsync((await Office.LoanAsync()).Key, 100_000, paid.Proof[..64]);
        Assert.True((await SeeAsync(paid)).IsCounted);

        await RefusedAsync(
            Codes.Duplicate, Office.DoAsync(new ConfirmRepayment(waiting.Key, null, waiting.Proof), Second));
        await RefusedAsync(
            Codes.Duplicate, RepayAsync(loan, 5_000, $"https://chain.example/{paid.Proof[..64]}"), "proof");
        await RefusedAsync(Codes.Duplicate, RepayAsync(loan, 95_000, "SLIP 7", PaymentRail.Bank), "isSeparate");
        var separate = new AddRepayment(loan, Office.Of(95_000), PaymentRail.Bank, "SLIP 7", IsSeparate: true);
        await RefusedAsync(Codes.Duplicate, Office.DoAsync(separate with { Proof = paid.Proof }));
        await Office.DoAsync(separate);
    }

    [Fact]
    public async Task Two_admins_divide_an_arrival_and_its_parts_go_when_it_leaves_the_chain()
    {
        var (loan, paid) = await RepaymentAsync();
        var other = (await Office.LoanAsync()).Key;
        var booked = await SeeAsync(paid);
        var rest = booked.Amount - Office.Of(30_000);
        var part = new AddRepayment(
            loan, Office.Of(30_000), booked.Rail!.Value, paid.Proof, TransferTotal: Office.Of(900_000));
        await RefusedAsync(Codes.Duplicate, Office.DoAsync(part));
        await Office.Lender.ReverseAsync(booked.PaymentKey!.Value);
        await BecomesAsync(money => money.Doubt == ArrivalDoubt.RepaymentReversed);

        await ConfirmAsync(await Office.DoAsync(part));
        await BecomesAsync(money => money.Doubt == ArrivalDoubt.PartlyDivided && money.Divided == part.Amount);
        await RefusedAsync(Codes.IllegalState, Office.DoAsync(new AssignArrival(booked.Key, other, IsSeparate: true)));
        var tooLarge = await Office.DoAsync(part with { LoanKey = other, Amount = booked.Amount });
        await RefusedAsync(Codes.Duplicate, ConfirmAsync(tooLarge));
        await ConfirmAsync(await Office.DoAsync(part with { LoanKey = other, Amount = rest }));
        await BecomesAsync(money => money is { IsCounted: true, Doubt: null });
        Assert.Equal(rest, await Office.RepaidAsync(other));

        await SeeAsync(paid with { IsGone = true });
        await BecomesAsync(money => money is { Status: ArrivalStatus.Gone, Divided: null, Doubt: null });
        Assert.Equal(Office.Of(0), await Office.RepaidAsync(loan) + await Office.RepaidAsync(other));
        await RefusedAsync(Codes.Duplicate, ConfirmAsync(tooLarge));
        Assert.Equal(ArrivalDoubt.RepaymentReversed, (await SeeAsync(paid)).Doubt);

        Task<PaymentView> ConfirmAsync(PaymentView waiting) =>
            Office.DoAsync(new ConfirmRepayment(waiting.Key, Proof: paid.Proof), Second);

        Task BecomesAsync(Func<ArrivedMoney, bool> holds) =>
            Wait.UntilAsync(async () => holds((await Office.AskAsync(new FindArrival(booked.Provider, paid.Proof)))!));
    }

    [Fact]
    public async Task Capital_counts_once_whether_the_admin_or_the_node_is_first()
    {
        var ((early, entered), (late, seen)) = (await CapitalAsync(), await CapitalAsync());
        await FundAsync(early, MemoryRail.NewHash());

        Assert.Equal(ArrivalDoubt.EnteredAlike, (await SeeAsync(entered with { Units = "500000" })).Doubt);
        await SeeAsync(seen with { Units = "500000" });
        await RefusedAsync(Codes.Duplicate, FundAsync(late, seen.Proof[..64]), "proof");
        await RefusedAsync(Codes.Duplicate, FundAsync(late, MemoryRail.NewHash()), "isSeparate");
        Assert.Equal(Office.Of(51_000_000), (await Office.AccountAsync()).Available);
    }

    [Fact]
    public async Task A_repayment_needs_its_transaction_once_the_organization_has_a_wallet_on_its_rail()
    {
        var loan = (await Office.LoanAsync()).Key;
        var (entry, id) = (new AddRepayment(loan, Office.Of(700), PaymentRail.Lightning, "SLIP 1"), Ids.NewRandom());
        var before = await Office.Gate.DoAsync(Second, id, entry);
        await ConnectInvoicesAsync();
        await Office.DoAsync(new DisconnectRail(Invoices));

        Assert.Equal(before.Key, (await Office.Gate.DoAsync(Second, id, entry)).Key);
        foreach (var proof in (string[])["SLIP 2", $"https://chain.example/{MemoryRail.NewHash()}"])
            await RefusedAsync(
                Codes.Validation, Office.DoAsync(entry with { Proof = proof, IsSeparate = true }), "proof");
    }

    [Fact]
    public async Task Capital_needs_its_transaction_where_its_source_is_watched()
    {
        var typed = await Office.SourceAsync(FundingNetwork.Rootstock, address: NewAddress());
        var (shared, own) = (await Office.IntentAsync(typed, 500_000, NewAddress()), await CapitalAsync());
        var unwatched = await Office.SourceAsync(FundingNetwork.Lightning, address: "office@wallet.example");

        await RefusedAsync(Codes.Validation, FundAsync(shared.Id, "from Ines"), "proof");
        await RefusedAsync(Codes.Validation, FundAsync(own.Intent, "from Ines"), "proof");
        await FundAsync((await Office.IntentAsync(unwatched, 500_000, "ines@wallet.example")).Id, "from Ines");
    }

    [Fact]
    public async Task The_preimage_of_an_own_invoice_is_not_taken_for_another_payment()
    {
        await ConnectInvoicesAsync();
        var (loan, preimage) = ((await Office.LoanAsync()).Key, MemoryRail.NewHash());
        var hash = Convert.ToHexStringLower(SHA256.HashData(Convert.FromHexString(preimage)));
        House.Rails.Invoices.NextInvoices.Enqueue(hash);
        await Office.PayToAsync(Invoices, loan, 700);

        await RefusedAsync(Codes.Validation, RepayAsync(loan, 700, preimage, PaymentRail.Lightning), "proof");
        await RepayAsync(loan, 700, hash, PaymentRail.Lightning);
    }

    [Theory]
    [InlineData("0x", "")]
    [InlineData("", "0x")]
    public async Task A_transaction_is_recognized_on_another_loan_with_another_amount(string typed, string seen)
    {
        var (_, paid) = await RepaymentAsync();
        var entry = await RepayAsync((await Office.LoanAsync()).Key, 700, typed + paid.Proof);
        await Office.DoAsync(new ConfirmRepayment(entry.Key, Proof: entry.Proof), Second);

        Assert.Equal(ArrivalDoubt.ReferenceUsed, (await SeeAsync(paid with { Proof = seen + paid.Proof })).Doubt);
    }

    private Task<PaymentView> RepayAsync(
        LoanKey loan, long amount, string proof, PaymentRail rail = PaymentRail.Rootstock) =>
        Office.DoAsync(new AddRepayment(loan, Office.Of(amount), rail, proof));

    private async Task FundAsync(IntentId intent, string proof) => await Office.DoAsync(new Fund(Office.Project, new()
    {
        SourceId = (await Office.Gate.Node.Intents.Find(Office.Tenant, intent))!.Contract!.Commitment.SourceId,
        IntentId = intent.Value,
        Amount = Office.Of(500_000),
        Proof = proof,
        ValueDate = await Office.TodayAsync(),
    }));
}
