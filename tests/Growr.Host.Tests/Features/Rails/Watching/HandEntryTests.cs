using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Features.Rails;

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
        var waiting = await RepayAsync(loan, 48_000, "from Halima's wallet");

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
    public async Task Capital_counts_once_whether_the_admin_or_the_node_is_first()
    {
        var ((early, entered), (late, seen)) = (await CapitalAsync(), await CapitalAsync());
        await FundAsync(early, "the first half");

        Assert.Equal(ArrivalDoubt.EnteredAlike, (await SeeAsync(entered with { Units = "500000" })).Doubt);
        await SeeAsync(seen with { Units = "500000" });
        await RefusedAsync(Codes.Duplicate, FundAsync(late, seen.Proof[..64]), "proof");
        await RefusedAsync(Codes.Duplicate, FundAsync(late, "from Ines"), "isSeparate");
        Assert.Equal(Office.Of(51_000_000), (await Office.AccountAsync()).Available);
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
