using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Features.Rails;

namespace Growr.Host.Tests.Features.Rails.Watching;

[Slow, Collection(nameof(WalletHouse))]
public sealed class MistypedEntryTests(WalletHouse house) : WatchedTests(house)
{
    [Fact]
    public async Task A_transaction_with_two_wrong_characters_is_recognized_whatever_the_amount()
    {
        var (loan, paid) = await RepaymentAsync();
        Assert.True((await SeeAsync(paid)).IsCounted);
        await RefusedAsync(Codes.Duplicate, EnterAsync(loan, 700, Mistyped(paid.Proof)), "proof");

        var later = MemoryRail.Payment(paid.Place, 50_000);
        await EnterAsync(loan, 700, Mistyped(later.Proof));
        Assert.Equal(ArrivalDoubt.ReferenceUsed, (await SeeAsync(later)).Doubt);
    }

    [Fact]
    public async Task A_mistyped_transaction_is_recognized_after_an_entry_for_somebody_else()
    {
        var (loan, paid) = await RepaymentAsync();
        var intent = (await CapitalAsync()).Intent;
        var other = (await Office.LoanAsync()).Key;
        var entered = await EnterAsync(other, 700, Mistyped(paid.Proof));
        await Office.DoAsync(new ConfirmRepayment(entered.Key, Proof: entered.Proof), Second);
        Assert.Equal(ArrivalDoubt.ReferenceUsed, (await SeeAsync(paid)).Doubt);

        var later = PaymentOf(await Office.PayToAsync(Chain, loan, 50_000));
        await Office.DoAsync(new Fund(Office.Project, new()
        {
            SourceId = (await Office.Gate.Node.Intents.Find(Office.Tenant, intent))!.Contract!.Commitment.SourceId,
            IntentId = intent.Value,
            Amount = Office.Of(500_000),
            Proof = Mistyped(later.Proof),
            ValueDate = await Office.TodayAsync(),
        }));
        Assert.Equal(ArrivalDoubt.ReferenceUsed, (await SeeAsync(later)).Doubt);
    }

    [Fact]
    public async Task A_wrong_reference_is_noticed_on_another_loan_of_the_borrower()
    {
        Office = await Office.WithProjectAsync(openLoans: 2);
        var (first, borrower) = await Office.LoanAsync();
        var second = (await Office.LoanAsync(borrower: borrower)).Key;
        var paid = PaymentOf(await Office.PayToAsync(Chain, first, 100_000));
        Assert.True((await SeeAsync(paid)).IsCounted);
        await RefusedAsync(Codes.Duplicate, EnterAsync(second, 100_000, MemoryRail.NewHash()), "isSeparate");

        await EnterAsync(second, 50_000, MemoryRail.NewHash());
        var held = await SeeAsync(MemoryRail.Payment(paid.Place, 50_000));
        Assert.Equal(ArrivalDoubt.EnteredAlike, held.Doubt);
        Assert.True((await Office.DoAsync(new AssignArrival(held.Key, first, IsSeparate: true))).IsCounted);
    }

    private Task<PaymentView> EnterAsync(LoanKey loan, long amount, string proof) =>
        Office.DoAsync(new AddRepayment(loan, Office.Of(amount), PaymentRail.Rootstock, proof));

    private static string Mistyped(string proof) =>
        string.Concat(proof[..64].Select((digit, at) => at is not (0 or 63) ? digit : digit == '0' ? '1' : '0'));
}
