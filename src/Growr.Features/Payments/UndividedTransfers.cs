using System.Collections.Immutable;
using Growr.Actors.Payments;
using Growr.Features.Core.Store;

namespace Growr.Features.Payments;

/// <summary>
/// Finds the transfers that have a rest. Each is noted before it changes and forgotten only afterwards, so that no
/// crash can hide one.
/// </summary>
internal sealed class UndividedTransfers(GrowrNode node, AccountsStore store)
{
    // By proof. It protects the rest of a transfer, and its note.
    private readonly KeyedLock _turns = new();

    public Task<T> ChangeAsync<T>(EntityId proof, Func<Task<T>> change) => _turns.RunAsync([proof.Key], async () =>
    {
        await store.WriteAsync(new Sql(Insert, $"{proof}", proof.Tenant.Value));
        try
        {
            var answer = await change();
            await ForgetIfDividedAsync(proof);
            return answer;
        }
        catch (RefusedError refused) when (!refused.Refusal.Retryable)
        {
            await ForgetIfDividedAsync(proof);
            throw;
        }
    });

    /// <summary>Those that have a rest to divide.</summary>
    public async Task<IEnumerable<JointTransfer>> OfAsync(TenantId tenant) =>
        (await AllAsync(tenant, await OfficeBookAsync(tenant))).Where(transfer => transfer.Rest.IsPositive);

    /// <summary>Those whose rest is in the accounts, or was until it bounced.</summary>
    public async Task<List<JointTransfer>> IncomingAsync(TenantId tenant, IReadOnlyCollection<CashEntry> book) =>
        [.. (await AllAsync(tenant, book)).Where(transfer => transfer.IsIncoming)];

    /// <summary>A transfer with what is held of it, or is proposed to be held.</summary>
    public async Task<JointTransfer> WithHeldAsync(TenantId tenant, JointTransfer transfer) => transfer.Less(
        (await OfficeBookAsync(tenant)).Where(entry => entry.HoldsReference()));

    /// <summary>The transfer of a day or else the latest one, as <see cref="WithHeldAsync"/> gives it.</summary>
    public async Task<JointTransfer?> FindAsync(EntityId proof, DateOnly? on) =>
        await node.ProofHolders.TransferAsync(proof, on) is { } transfer
            ? await WithHeldAsync(proof.Tenant, transfer)
            : null;

    /// <summary>The proof knows only parts, so this keeps a new one out of what is held. Call it in a change.</summary>
    /// <param name="proof">Of the transfer.</param>
    /// <param name="typed">The transfer as its new part describes it, without parts.</param>
    /// <param name="amount">Of that part.</param>
    /// <exception cref="RefusedError">DUPLICATE.</exception>
    public async Task RequireRestAsync(EntityId proof, JointTransfer typed, Money amount)
    {
        var transfer = await FindAsync(proof, typed.On) ?? await WithHeldAsync(proof.Tenant, typed);
        if (transfer.Held is not null && transfer.RestFault(amount) is { } fault)
            throw new RefusedError(fault);
    }

    /// <summary>Whether a repayment takes what a finished division has left, which is held for others.</summary>
    public async Task<bool> NeedsApprovalAsync(Call call, HandEntry.Incoming money, int? bankAccount)
    {
        if (money is { TransferTotal: null, Reuse: null })
            return false;
        if (await FindAsync(ProofIds.Of(call.Tenant, $"{money.Rail}", money.Proof), money.On)
            is not { IsIncoming: true, IsReported: false } transfer)
            return false;
        // A part that does not fit is refused at once.
        if (money.TransferTotal is { } total && (total != transfer.Total || transfer.RestFault(money.Amount) is not null
            || transfer.BankAccount != bankAccount || transfer.Parts.Any(part => part.LoanKey == money.For.LoanKey)))
            return false;
        var first = (await node.Payments.Find(call.Tenant, transfer.Parts[0].PaymentKey))!;
        return first.Facts.By != call.User || call.Now - first.AddedAt > DivisionLength;
    }

    private async Task<IEnumerable<JointTransfer>> AllAsync(TenantId tenant, IReadOnlyCollection<CashEntry> book)
    {
        var proofs = await store.ReadAsync(new(Select, tenant.Value), row => EntityId.Parse(row.GetString(0)));
        return (await Task.WhenAll(proofs.Select(proof => OpenAsync(proof, book)))).SelectMany(open => open);
    }

    private async Task ForgetIfDividedAsync(EntityId proof)
    {
        if (await OpenAsync(proof, await OfficeBookAsync(proof.Tenant)) is [])
            await store.WriteAsync(new Sql(Delete, $"{proof}"));
    }

    // The rest of reported money is on the list of mobile money.
    private async Task<List<JointTransfer>> OpenAsync(EntityId proof, IEnumerable<CashEntry> book) =>
    [
        .. (await node.ProofHolders.TransfersAsync(proof))
            .Select(transfer => transfer.Less(book.Where(entry => entry.Status == CashEntryStatus.Posted)))
            .Where(transfer => !transfer.IsReported && (transfer.Rest.IsPositive || transfer.Bounced is not null)),
    ];

    private Task<ImmutableArray<CashEntry>> OfficeBookAsync(TenantId tenant) =>
        CashBook.OfAsync(node, CashFloat.IdOf(tenant, CashFloat.Office));

    private static readonly TimeSpan DivisionLength = TimeSpan.FromHours(12);

    private const string Select = """SELECT "Id" FROM undivided_transfers WHERE "TenantId" = @p1""";
    private const string Delete = """DELETE FROM undivided_transfers WHERE "Id" = @p1""";

    private const string Insert =
        """INSERT INTO undivided_transfers ("Id", "TenantId") VALUES (@p1, @p2) ON CONFLICT ("Id") DO NOTHING""";
}
