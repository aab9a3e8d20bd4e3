using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Payments;

namespace Growr.Features.Rails;

/// <summary>Keeps entries by hand from repeating what a provider of mobile money has received or paid.</summary>
internal sealed class MobileMoneyGuard(RailReports reports, RailAccounts accounts, AlikeRepayments alike) : IEntryGuard
{
    public async Task<RefusedError?> RefusalAsync(Call call, HandEntry entry) => entry switch
    {
        HandEntry.Incoming { For.LoanKey: not null } money
            when await reports.FindAsync(call.Tenant, money.Proof) is { } arrival
            && !(money is { TransferTotal: not null, Rail: PaymentRail.MobileMoney } && arrival.TakesParts()) =>
            Reported("proof"),
        HandEntry.Held held when await reports.FindAsync(call.Tenant, held.Proof) is not null => Reported("reference"),
        // An order that names its day records the money that has left, under the provider's reference.
        HandEntry.Outgoing { Direction: PaymentDirection.Disbursement, NamedOn: null } order
            when order.Loan.Status == LoanStatus.Approved => await PaidAfterAllAsync(call, order.Loan.Key),
        HandEntry.PaymentConfirmation { Payment.Facts: { Direction: PaymentDirection.Disbursement } facts } confirmed =>
            await PaidAfterAllAsync(call, facts.LoanKey, confirmed.Proof)
            ?? await PostedAsMissingAsync(call, facts.Rail, confirmed.Proof),
        HandEntry.PaymentConfirmation { Payment.Facts: { Direction: not PaymentDirection.Repayment } facts } returned =>
            await PostedAsMissingAsync(call, facts.Rail, returned.Proof),
        _ => null,
    };

    public async Task<bool> DoubtsAsync(Call call, HandEntry.Incoming repayment)
    {
        // A part of reported money counts at once only for the loan that was suggested, as when all of it is assigned.
        if (repayment.TransferTotal is not null && await reports.FindAsync(call.Tenant, repayment.Proof) is { } arrival
            && arrival.LoanKey != repayment.For.LoanKey)
            return true;
        if (repayment.IsSeparate || !await accounts.HasAnyAsync(call.Tenant))
            return false;
        // A used reference is not doubted, so that it is refused at once.
        if (repayment.TransferTotal is not { } total)
            return await alike.IsReportedAsync(call.Tenant, repayment)
                && !await reports.IsEnteredByHandAsync(call.Tenant, repayment.Proof);
        return await (await reports.FindAsync(call.Tenant, repayment.Proof) is null
            ? alike.IsReportedAsync(call.Tenant, repayment with { Amount = total })
            : alike.IsEnteredAsync(call.Tenant, repayment.For.LoanKey!.Value, repayment.Proof, total, repayment.On));
    }

    public async Task<(Money Total, DateOnly On)?> ReportedAsync(Call call, string proof, LoanView loan) =>
        await reports.FindAsync(call.Tenant, proof) is { Facts: var facts }
            ? (facts.Amount, await reports.DayAsync(call.Tenant, facts.At))
            : null;

    private static async Task<RefusedError?> PostedAsMissingAsync(Call call, PaymentRail rail, string? proof) =>
        rail == PaymentRail.MobileMoney && proof is not null
            ? await Shortages.PostedAsMissingAsync(
                call, shortage => shortage.Account == rail && Reference.IsSame(shortage.Reference, proof))
            : null;

    /// <returns>ILLEGAL_STATE if the provider has paid a payout of this loan that was ended, unless the proof can be
    /// that of this payout; otherwise null.</returns>
    public static async Task<RefusedError?> PaidAfterAllAsync(Call call, LoanKey loan, string? proof = null)
    {
        foreach (var row in await call.Get<MobileMoney>().ListedAsync(call.OwnTenant, EntityKinds.Payouts))
            if (await call.FindPayoutAsync(new(row.Key)) is { Doubt: PayoutDoubt.PaidAfterAll } paid
                && paid.LoanKey == loan && (proof is null || !Reference.IsSame(proof, paid.Proof ?? proof)))
                return new RefusedError(Codes.IllegalState,
                    "The provider has paid an earlier payout of this loan. Look at it under mobile money first.");
        return null;
    }

    private static RefusedError Reported(string field) =>
        new(Codes.Duplicate, "A provider has reported this payment already. Look for it under mobile money.", field);
}
