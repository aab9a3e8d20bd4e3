using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>
/// Enters money that has arrived, with its proof. It counts at once, from its value date; for a date in the past, late
/// charges since then are taken back. By BITCOIN, LIGHTNING or ROOTSTOCK it counts once a second admin has confirmed it
/// with `confirmRepayment`. So does an entry that looks like mobile money that the node has posted, or that
/// `repaymentCheck` finds unusual. So does money of a divided transfer whose first part another person has entered, or
/// is over 12 hours old.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Amount">The amount, more than zero.</param>
/// <param name="Rail">How money is sent between an organization and a borrower.</param>
/// <param name="Proof">Reference of the payment at the provider or the bank, such as QK12ABC3DE. Each counts
/// once.</param>
/// <param name="ValueDate">The day the money moved, from which it counts; by default the business date. Not in the
/// future, and not before the loan.</param>
/// <param name="IsSeparate">True if money that the node has seen itself only looks like this payment.</param>
/// <param name="TransferTotal">For one part of a transfer for several loans: the amount of the whole transfer. Its
/// parts share one proof, rail and day, and together cannot exceed this.</param>
/// <param name="ReusesReference">True if other money by bank rightly has this reference, as with a standing order or a
/// cheque that is presented again. It needs `valueDate`. The same amount on the same day is still refused.</param>
/// <param name="Guarantee">Number of the guarantee whose guarantor has paid this. LIMIT_EXCEEDED beyond
/// the amount that the guarantor has signed for.</param>
/// <param name="IsUnusual">True if the amount is meant, even if `repaymentCheck` finds it unusual.</param>
/// <param name="BankAccount">For money by bank: the number of its account. It is needed if several are open.</param>
[Needs(Act.MoveLoans), ForKeys(ApiRight.RecordRepayments), Essential, Undated, WithoutReceipt]
internal sealed record AddRepayment(
    LoanKey LoanKey, Money Amount, PaymentRail Rail, string Proof, DateOnly? ValueDate = null, bool IsSeparate = false,
    Money? TransferTotal = null, bool ReusesReference = false, int? Guarantee = null, bool IsUnusual = false,
    int? BankAccount = null)
    : Command<PaymentView>
{
    protected override async Task<PaymentView> RunAsync(Call call)
    {
        var loan = await call.LoanAsync(LoanKey);
        var key = call.NewPayment();
        // The loan would refuse it only after its proof is used. A repeat has lowered her room itself.
        if (Guarantee is { } number
            && Demanding.AmountFault(Amount, (await call.Get<Guarantors>().OfAsync(loan, number)).Room) is { } fault
            && await call.Node.Payments.Find(call.Tenant, key) is null)
            throw new RefusedError(fault);
        var entries = call.Get<HandEntries>();
        using var entryDay = await call.Get<UndatedRepayments>().BeginAsync(call, key, ValueDate);
        var reported = TransferTotal is null ? null : await entries.ReportedAsync(call, Proof, loan);
        var day = ValueDate is null ? reported?.On ?? entryDay.Today : entryDay.Today;
        var entry = new PaymentCommands.AddRepayment(
            call.IdOf(key), call.Command, call.User, LoanKey, loan.ProjectKey, Rail, Amount, day, Input.Words(Proof))
        {
            TransferTotal = TransferTotal,
            ReportedTotal = reported?.Total,
            Guarantee = Guarantee,
            BankAccount = await call.BankAccountAsync(BankAccount, Rail == PaymentRail.Bank, call.IdOf(key)),
        };
        var money = new HandEntry.Incoming(entry.EntityId, PlacePurpose.OfLoan(loan.ProjectKey, LoanKey), Amount,
            ValueDate ?? day, entry.Proof, IsSeparate, Rail)
        {
            TransferTotal = reported?.Total ?? TransferTotal,
            Reuse = ReusesReference
                ? Reuse.OfPayment(entry.EntityId, Rail, entry.Proof, Amount, TransferTotal, Reuse.DayOf(ValueDate))
                : null,
        };
        return await entries.EnterAsync(call, money, async () =>
        {
            var isDoubted = await entries.IsDoubtedAsync(call, money) || await LooksMistypedAsync(call, money)
                || (reported is null
                    && await call.Get<UndividedTransfers>().NeedsApprovalAsync(call, money, entry.BankAccount));
            var dated = entry with { ValueDate = ValueDate, AwaitsDate = entryDay.IsInDoubt };
            (await call.Node.Payments.Send(dated with { IsDoubted = isDoubted })).OrThrow();
            await call.ShownAsync(LoanKey);
            return await call.ShownAsync(key);
        });
    }

    private async Task<bool> LooksMistypedAsync(Call call, HandEntry.Incoming money)
    {
        if (IsUnusual || await new CheckRepayment(LoanKey, Amount, Proof, money.On, Guarantee).FindAsync(call) is null)
            return false;
        // A used reference is not doubted, so that it is refused at once.
        return TransferTotal is not null || ReusesReference
            || await call.Node.ProofHolders.CountingAsync(call.Tenant, money.Proof) is [];
    }
}
