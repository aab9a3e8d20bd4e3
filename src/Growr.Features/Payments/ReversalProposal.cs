using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>Takes a payment back once two admins have asked for it. Its subject is the payment's key.</summary>
internal sealed class ReversalProposal(PaymentView payment, LoanView loan)
    : ProposalKind<AskedReversal>(ApprovalRule.ReversingPayment)
{
    public static readonly Access Right = Access.To(Act.MoveLoans);

    /// <summary>Why a payment can be reversed neither as bounced nor as entered wrongly; otherwise null.</summary>
    public static async Task<Refusal?> ObstacleAsync(Call call, PaymentKey key)
    {
        var (found, ofLoan) = await call.PaymentAsync(key);
        var entry = new HandEntry.PaymentReversal(call.IdOf(key), found);
        if (await call.Get<HandEntries>().ObstacleAsync(call, entry) is { } guarded)
            return guarded;
        var proposal = new ReversalProposal(found, ofLoan);
        var trial = call with { ClientId = Ids.NewRandom() };
        return await proposal.TryOutAsync(trial, wasWrong: true) is null
            ? null
            : await proposal.TryOutAsync(trial, wasWrong: false);
    }

    public override TimeSpan? Lifetime => TimeSpan.FromDays(1);

    public override string IdOf(Call call, AskedReversal change) => change.Digest(payment.Key.Value, call.User);

    public override LoanKey? LoanOf(AskedReversal change) => loan.Key;

    // Any other payment is reversed already, or refuses the command itself.
    public override Task<bool> NeedsApprovalAsync(Call call, AskedReversal change) =>
        Task.FromResult(payment.Status == PaymentStatus.Confirmed);

    public override async Task CheckAsync(Call call, AskedReversal change)
    {
        var day = await DayAsync(call, change);
        if (payment.Status == PaymentStatus.Confirmed)
            call.RequireAccepted(ReversalAtLoan(call, change, day));
    }

    public override AskedReversal Combine(AskedReversal proposed, AskedReversal sent)
    {
        if (proposed.EnteredWrongly is { } wasWrong && sent.EnteredWrongly != wasWrong)
            throw new RefusedError(Codes.Conflict, "You and the other admin disagree on whether the money arrived. "
                + "Confirm their request as it is, or reject it first.", "enteredWrongly");
        if (sent.ValueDate is { } day && proposed.ValueDate is { } theirs && day != theirs)
            throw new RefusedError(Codes.Conflict, "You and the other admin disagree on the day. "
                + "Confirm their request as it is, or reject it first.", "valueDate");
        return sent with { ValueDate = sent.ValueDate ?? proposed.ValueDate };
    }

    public override async Task CarryOutAsync(Call call, Agreed<AskedReversal> agreed)
    {
        var id = call.IdOf(payment.Key);
        var day = await DayAsync(call, agreed.Change);
        var wasWrong = agreed.Change.EnteredWrongly == true;
        ActorId? other = agreed.ProposedBy == call.User ? null : agreed.ProposedBy;
        var reverse = new PaymentCommands.ReversePayment(id, call.Command, call.User, other, agreed.Change.Reason)
        {
            IsAlone = agreed.IsAlone,
            EnteredWrongly = wasWrong,
            On = day,
        };
        if (payment.Status != PaymentStatus.Reversed)
            (await call.Node.Payments.Send(reverse)).OrThrow();
        if (wasWrong)
            await call.ReleaseProofAsync($"{payment.Facts.Rail}", payment.Proof, $"{id}");
        else if (payment.Facts is { Direction: PaymentDirection.Repayment, TransferTotal: not null })
            await DropRestAsync(call, day);
    }

    /// <summary>What the payment will ask of its loan, which alone can refuse a reversal.</summary>
    private async Task<Refusal?> TryOutAsync(Call call, bool wasWrong)
    {
        try
        {
            await CheckAsync(call, new AskedReversal("Trial", wasWrong, ValueDate: null));
            return null;
        }
        catch (RefusedError refused)
        {
            return refused.Refusal;
        }
    }

    private ILoanCommand ReversalAtLoan(Call call, AskedReversal change, DateOnly day)
    {
        var (id, key, reason) = (call.IdOf(loan.Key), payment.Key, change.Reason);
        return payment.Facts.Direction switch
        {
            PaymentDirection.Disbursement =>
                new LoanCommands.ReverseDisbursement(id, call.Command, call.User, key, reason)
                {
                    On = day,
                    EnteredWrongly = change.EnteredWrongly == true,
                },
            PaymentDirection.Repayment =>
                new LoanCommands.ReverseRepayment(id, call.Command, call.User, key, reason) { On = day },
            _ => new LoanCommands.ReverseReturn(id, call.Command, call.User, key, reason) { On = day },
        };
    }

    // The rest of a transfer has bounced with its part, so the office must not be asked to post it.
    private async Task DropRestAsync(Call call, DateOnly day)
    {
        var id = ProofIds.Of(call.Tenant, $"{payment.Facts.Rail}", payment.Proof!);
        if (await call.Get<UndividedTransfers>().FindAsync(id, payment.Facts.On)
            is not { IsReported: false, Rest.IsPositive: true } transfer)
            return;
        var set = new ProofCommands.SetTotal(id, call.Command, call.User, transfer.Total - transfer.Rest);
        (await call.Node.Entities.Send(set with { On = transfer.On, BouncedOn = day })).OrThrow();
    }

    private async Task<DateOnly> DayAsync(Call call, AskedReversal reversal)
    {
        var today = await call.TodayAsync();
        var wasWrong = reversal.EnteredWrongly == true;
        return ValueDate.ReversalFault(payment.Facts.On, today, wasWrong, reversal.ValueDate) is { } fault
            ? throw new RefusedError(fault)
            : DayOf(call, payment, wasWrong, reversal.ValueDate, today);
    }

    /// <summary>The day as of which a payment is reversed.</summary>
    public static DateOnly DayOf(Call call, PaymentView payment, bool wasWrong, DateOnly? named, DateOnly today)
    {
        // Cash does not bounce, and money that was reported stays where it is until it is assigned again.
        var stays = named is null
            && (payment.Facts is { Rail: PaymentRail.Cash } or { Move: not null }
                || Arrival.Behind(call.IdOf(payment.Key)) is not null
                || payment.Facts is { Rail: not PaymentRail.Bank, Proof: not null, TransferTotal: not null });
        return ValueDate.OfReversal(payment.Facts.On, today, wasWrong || stays, named);
    }
}

/// <summary>The arguments of <see cref="ReversePayment"/>, with the reason encrypted. Before release 2.0.0, a
/// request could leave the cause open.</summary>
internal sealed record AskedReversal(string Reason, bool? EnteredWrongly, DateOnly? ValueDate)
{
    /// <summary>It changes with everything that the second admin decides on.</summary>
    public string Digest(string payment, ActorId by) => Convert.ToHexStringLower(SHA256.HashData(
        Encoding.UTF8.GetBytes($"{payment} {by} {EnteredWrongly == true} {ValueDate?.DayNumber} {Reason}")), 0, 16);
}
