using System.Collections.Immutable;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>Takes back each part of a transfer as <see cref="ReversalProposal"/> does, on one approval.</summary>
internal sealed class TransferReversalProposal() : ProposalKind<TransferReversal>(ApprovalRule.ReversingPayment)
{
    public static readonly TransferReversalProposal Kind = new();

    public override string Name => "ReversingTransfer";

    public override TimeSpan? Lifetime => TimeSpan.FromDays(1);

    /// <summary>The reversal of all that a transfer has now.</summary>
    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public static async Task<TransferReversal> ChangeOfAsync(Call call, string proof, DateOnly on, AskedReversal asked)
    {
        if (await call.Node.ProofHolders.TransferAsync(ProofIds.Of(call.Tenant, $"{PaymentRail.Bank}", proof), on)
            is not { IsIncoming: true } transfer)
            throw RefusedError.NotFound("No divided transfer has this reference.");
        var held = (await CashBook.OfAsync(call.Node, call.FloatOf(null)))
            .Where(entry => entry.HoldsReference() && transfer.Includes(entry.Facts));
        return new(transfer.Proof, on, transfer.Total, asked, [.. transfer.Parts.Select(part => part.PaymentKey)],
            [.. held.Select(entry => entry.Key)]);
    }

    public override Task<ProposalText> DescribeAsync(Call call, Words T, TransferReversal change) =>
        Task.FromResult(new ProposalText(
            T["The whole transfer {0} of {1} is to be reversed", change.Proof, T.Of(change.On)],
            T["Amount: {0}. Repayments: {1}. Entries of held money: {2}.",
                T.Of(change.Total), T.Of(change.Parts.Length), T.Of(change.Held.Length)] + " " + change.Asked switch
                {
                    { EnteredWrongly: true } => $"{T["The money did arrive, and we will enter it again"]}.",
                    { ValueDate: { } day } => $"{T["Day on which the money went back"]}: {T.Of(day)}",
                    _ => $"{T["The money did not arrive, or it bounced"]}.",
                },
            change.Asked.Reason));

    public override TransferReversal? Combine(TransferReversal proposed, TransferReversal sent) => null;

    public override async Task CheckAsync(Call call, TransferReversal change)
    {
        var now = await ChangeOfAsync(call, change.Proof, change.On, change.Asked);
        if (now.Parts.Except(change.Parts).Any() || now.Held.Except(change.Held).Any())
            throw new RefusedError(Codes.Conflict, "This transfer has got further parts since its reversal was "
                + "proposed. Propose it again.");
        var wasWrong = change.Asked.EnteredWrongly == true;
        if (ValueDate.ReversalFault(change.On, await call.TodayAsync(), wasWrong, change.Asked.ValueDate) is { } fault)
            throw new RefusedError(fault with { Field = "bouncedOn" });
        var book = await CashBook.OfAsync(call.Node, call.FloatOf(null));
        foreach (var entry in book.IntersectBy(now.Held, entry => entry.Key))
            if (HeldMoney.ReversalFault(book, entry) is { } used)
                throw new RefusedError(used);
        var counts = now.Held is not [];
        foreach (var key in now.Parts)
        {
            var (payment, loan) = await call.PaymentAsync(key);
            await new ReversalProposal(payment, loan).CheckAsync(call, change.Asked);
            counts |= payment.Status != PaymentStatus.Reversed || payment.EnteredWrongly;
        }
        if (!counts)
            throw new RefusedError(Codes.IllegalState, "This transfer is already reversed.");
    }

    // Held money first returns to the rest, which then bounces with the first part, or ends with the last one.
    public override async Task CarryOutAsync(Call call, Agreed<TransferReversal> agreed)
    {
        var asked = agreed.Change.Asked;
        foreach (var key in agreed.Change.Held)
            await ReverseHeldAsync(call, key, asked.Reason);
        foreach (var key in agreed.Change.Parts)
        {
            var (payment, loan) = await call.PaymentAsync(key);
            // One that was reversed for the other cause stays so.
            if (payment.Status == PaymentStatus.Reversed && payment.EnteredWrongly != asked.EnteredWrongly)
                continue;
            var own = asked with { Reason = await call.ReasonAsync(loan.Key, asked.Reason) };
            await call.Get<HandEntries>().EnterAsync(call, new HandEntry.PaymentReversal(call.IdOf(key), payment),
                async () =>
                {
                    await new ReversalProposal(payment, loan).CarryOutAsync(
                        StepOf(call, key.Value), new(own, agreed.ProposedBy, agreed.Approved, Ended: null));
                    return true;
                });
        }
        await call.Books.CaughtUpAsync();
    }

    private static async Task ReverseHeldAsync(Call call, string key, string reason)
    {
        var (office, proposing, deciding) = (call.FloatOf(null), StepOf(call, $"propose {key}"), StepOf(call, key));
        if (await CashBook.EntryAsync(call, office, key)
            is { Status: CashEntryStatus.Posted, Proposal.DecidedBy: not null })
            (await call.Node.Entities.Send(new CashFloatCommands.ProposeReversal(office, proposing.Command, call.User,
                key, proposing.NewId("cash reversal"), call.Get<AccountKeys>().SealReason(call.Tenant, reason))))
                .OrThrow();
        // One that only waits to be held is rejected. A repeat still frees the reference.
        var entry = await CashBook.EntryAsync(call, office, key);
        if (entry.HoldsReference() || await call.Node.Entities.HasDone(office, deciding.Command))
            await CashBook.DecideAsync(deciding, entry, isConfirmed: entry.Proposal!.Reason is not null);
    }

    // The proof and the cash book get many commands, and each needs an ID of its own.
    private static Call StepOf(Call call, string name) => call with { ClientId = call.NewId($"reverse {name}") };
}

/// <summary>The keys keep a repeat from reversing what was entered in their place.</summary>
internal sealed record TransferReversal(
    string Proof, DateOnly On, Money Total, AskedReversal Asked, ImmutableArray<PaymentKey> Parts,
    ImmutableArray<string> Held);
