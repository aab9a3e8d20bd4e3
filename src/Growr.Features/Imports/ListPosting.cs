using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Features.Imports;

/// <summary>
/// Enters the plan of a list as the parts of one transfer, and as held money. What an interruption leaves is the
/// transfer's undivided rest, so the bank account is right from the first part on, and the inbox shows the task.
/// </summary>
internal sealed class ListPosting(
    Call call, ListPlan plan, ListedTransfer sent, Money total, DateOnly today, bool hasParts)
{
    private const int PartsAtOnce = 100;

    private readonly HandEntries _entries = call.Get<HandEntries>();
    private bool _hasParts = hasParts;

    /// <summary>Why the transfer would refuse its next part, such as a reference that is used.</summary>
    public async Task<Refusal?> ObstacleAsync()
    {
        if (plan.NewParts is not [var (_, share), ..])
            return null;
        var (command, entry) = await PartAsync(share);
        return await _entries.ObstacleAsync(call, entry)
            ?? (entry.Reuse is null ? await call.Node.Payments.TryAsync(command) : null);
    }

    /// <summary>The first part goes alone, because it takes the reference.</summary>
    /// <exception cref="RefusedError">The first part was refused, or the list must be sent again.</exception>
    public async Task RunAsync()
    {
        var first = plan.NewParts.Take(_hasParts ? 0 : 1).ToList();
        foreach (var (_, share) in first)
            await BeginAsync(share);
        foreach (var parts in plan.NewParts.Skip(first.Count).Chunk(PartsAtOnce))
            await JoinAsync(parts);
        foreach (var (member, amount) in plan.NewHeld)
            await ForAsync(member, () => HoldAsync(member, amount));
        await call.Books.CaughtUpAsync();
    }

    private async Task BeginAsync(LoanShare share)
    {
        var (command, entry) = await PartAsync(share);
        await _entries.EnterAsync(call, entry, async () => (await call.Node.Payments.Send(command)).OrThrow());
        _hasParts = true;
    }

    private async Task JoinAsync((ActorId Member, LoanShare Share)[] shares)
    {
        var parts = await Task.WhenAll(shares.Select(one => PartAsync(one.Share)));
        await _entries.EnterPartsAsync(call, Array.ConvertAll(parts, part => part.Entry), async () =>
        {
            var replies = await Task.WhenAll(parts.Select(part => call.Node.Payments.Send(part.Command)));
            foreach (var ((member, _), reply) in shares.Zip(replies))
                await ForAsync(member, () => Task.FromResult(reply.OrThrow()));
            return replies;
        });
    }

    private async Task ForAsync(ActorId member, Func<Task> enter)
    {
        try
        {
            if (!plan.IsRefused(member))
                await enter();
        }
        catch (RefusedError refused) when (!refused.Refusal.Retryable)
        {
            plan.Refuse(member, refused.Refusal.Code, refused.Refusal.Message);
        }
    }

    private Task HoldAsync(ActorId member, Money amount)
    {
        var row = call with { ClientId = Ids.NewRandom() };
        var facts = new CashFacts(CashEntryKind.Held, PaymentRail.Bank, To: null, amount, sent.Proof, sent.On)
        {
            HeldFor = HeldFor.NotOwed,
            MemberId = member,
            BankAccount = sent.BankAccount,
        };
        var entry = new CashFloatCommands.ProposeEntry(
            call.FloatOf(null), row.Command, call.User, Ids.NewRandom(), facts, today);
        return Holding.ProposeAsync(row, entry with { IsApproved = true }, reusesReference: false);
    }

    private async Task<(PaymentCommands.AddRepayment Command, HandEntry.Incoming Entry)> PartAsync(LoanShare share)
    {
        var (loan, amount) = (share.LoanKey, share.Amount);
        var (id, project) = (call.IdOf(await KeyAsync(loan)), (await call.LoanAsync(loan)).ProjectKey);
        var command = new PaymentCommands.AddRepayment(
            id, new($"list:{id.Key}"), call.User, loan, project, PaymentRail.Bank, amount, today, sent.Proof);
        var entry = new HandEntry.Incoming(
            id, PlacePurpose.OfLoan(project, loan), amount, sent.On, sent.Proof, sent.IsSeparate, PaymentRail.Bank)
        {
            TransferTotal = total,
            Reuse = sent.ReusesReference && !_hasParts
                ? Reuse.OfPayment(id, PaymentRail.Bank, sent.Proof, amount, total, sent.On)
                : null,
        };
        return (command with { TransferTotal = total, ValueDate = sent.On, BankAccount = sent.BankAccount }, entry);
    }

    /// <summary>The same whenever the list is sent, so that a payment which a crash has cut short is finished.
    /// </summary>
    private async Task<PaymentKey> KeyAsync(LoanKey loan, int attempt = 0)
    {
        var name = $"{sent.ProofIn(call.Tenant).Key} {sent.On.DayNumber} {loan} {attempt}";
        var key = new PaymentKey($"{new Guid(SHA256.HashData(Encoding.UTF8.GetBytes(name)).AsSpan(0, 16))}");
        return await call.Node.Payments.Find(call.Tenant, key)
            is { Status: PaymentStatus.Failed or PaymentStatus.Reversed }
            ? await KeyAsync(loan, attempt + 1)
            : key;
    }
}
