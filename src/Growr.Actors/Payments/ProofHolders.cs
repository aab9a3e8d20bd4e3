using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Projects;

namespace Growr.Actors.Payments;

/// <summary>Finds who holds a proof on any rail, and how each of them has it.</summary>
public sealed class ProofHolders(EntityGateway entities, Database journal)
{
    /// <summary>The payments, entries of capital and floats in which money with this reference counts.</summary>
    public async Task<List<string>> CountingAsync(TenantId tenant, string reference)
    {
        var counting = new List<string>();
        foreach (var (_, holder) in await OfAsync(ProofIds.Of(tenant, $"{PaymentRail.Bank}", reference)))
            if ((await UsesAsync(holder)).Exists(use => use.Counts && Reference.IsSame(use.Reference, reference)))
                counting.Add(holder);
        return counting;
    }

    /// <summary>Whether a confirmed payment to a borrower or an investor has a reference.</summary>
    public async Task<bool> IsPaidOutAsync(TenantId tenant, string reference) =>
        (await UsesAsync(tenant, reference)).Exists(use => use.IsPaidOut && Reference.IsSame(use.Reference, reference));

    /// <summary>The money that is entered with a reference's letters and digits, on any rail.</summary>
    public async Task<List<ReferenceUse>> UsesAsync(TenantId tenant, string reference, string? except = null)
    {
        var uses = new List<ReferenceUse>();
        foreach (var (_, holder) in await OfAsync(ProofIds.Of(tenant, $"{PaymentRail.Bank}", reference)))
            uses.AddRange(holder == except ? [] : await UsesAsync(holder));
        return uses.FindAll(use => Reference.Canonical(use.Reference) == Reference.Canonical(reference));
    }

    /// <summary>Whether other money has a reference that this holder has not been given.</summary>
    public async Task<bool> IsTakenAsync(TenantId tenant, string reference, string holder)
    {
        var holders = await OfAsync(ProofIds.Of(tenant, $"{PaymentRail.Bank}", reference));
        if (holders.Exists(one => one.Holder == holder))
            return false;
        foreach (var (_, other) in holders)
            if ((await UsesAsync(other)).Exists(use => !use.HasFailed && Reference.IsSame(use.Reference, reference)))
                return true;
        return false;
    }

    /// <summary>Whether a payment or an entry of capital has money under a reference, or has had it.</summary>
    public async Task<bool> HasMoneyAsync(string holder) => (await UsesAsync(holder)).Exists(use => !use.HasFailed);

    /// <summary>False once an entry was reversed as a mistake. Money that has bounced keeps its proof.</summary>
    public async Task<bool> HoldsAsync(EntityId proof, string holder) =>
        await entities.Query<ProofView>(new GetProof(proof)) is { } held
        && (held.Holder == holder || held.Others?.Contains(holder) == true);

    /// <summary>The transfers whose parts share the proof, the latest one last.</summary>
    public async Task<List<JointTransfer>> TransfersAsync(EntityId proof) =>
        await entities.Query<ProofView>(new GetProof(proof)) is { Transfer: { } latest } held
            ? [.. held.Earlier ?? [], latest]
            : [];

    /// <summary>The transfer of a day, or else the latest one; null if there is none.</summary>
    public async Task<JointTransfer?> TransferAsync(EntityId proof, DateOnly? on = null) =>
        (await TransfersAsync(proof)).FindLast(transfer => transfer.IsOn(on));

    public Task<JointTransfer?> TransferAsync(TenantId tenant, PaymentRail rail, string reference) =>
        TransferAsync(ProofIds.Of(tenant, $"{rail}", reference));

    internal async Task<List<(EntityId Proof, string Holder)>> OfAsync(EntityId proof)
    {
        var holders = new List<(EntityId, string)>();
        foreach (var id in await Task.Run(() => journal.Existing([.. ProofIds.OnAllRails(proof)])))
            if (await entities.Query<ProofView>(new GetProof(id)) is { } held)
                holders.AddRange((held.Others ?? []).Prepend(held.Holder).Select(holder => (id, holder)));
        return holders;
    }

    /// <summary>The references of a holder as they were typed. A float has many.</summary>
    internal async Task<List<ReferenceUse>> UsesAsync(string holder)
    {
        var parts = holder.Split('/');
        if (!EntityId.TryParse(string.Join('/', parts.Take(3)), out var id))
            return [];
        return id.Kind switch
        {
            EntityKinds.Payments when await entities.Query<PaymentView>(new PaymentQueries.GetPayment(id))
                is { Proof: not null } payment => [UseOf(payment)],
            EntityKinds.Funding when (await entities.Query<FundingView>(new FundingQueries.GetFunding(id)))?.Rows
                .FirstOrDefault(one => one.Row.Key.Value == parts[^1]) is { Row.Proof: not null } entry =>
                [UseOf(new(id.Key), entry.Row, entry.Status)],
            EntityKinds.Floats when await entities.Query<CashBookView>(new CashFloatQueries.GetCashBook(id))
                is { } book => [.. book.Entries.Where(entry => entry.HoldsReference()).Select(UseOf)],
            _ => [],
        };
    }

    private static ReferenceUse UseOf(PaymentView payment) => new(payment.Proof!,
        payment.Facts.TransferTotal ?? payment.Facts.Net(), payment.Facts.On, payment.Facts.Rail == PaymentRail.Bank)
    {
        Counts = payment.Status == PaymentStatus.Confirmed,
        IsPaidOut = payment is { Status: PaymentStatus.Confirmed, Facts.Direction: not PaymentDirection.Repayment },
        IsVoid = payment.Status is not (PaymentStatus.Confirmed or PaymentStatus.Pending),
        HasFailed = payment.Status == PaymentStatus.Failed,
        IsPart = payment.Facts.TransferTotal is not null,
    };

    private static ReferenceUse UseOf(ProjectKey project, FundingRow row, FundingRowStatus status) =>
        new(row.Proof!, row.Amount, row.ValueDate, row.FundingNetwork == FundingNetwork.Bank)
        {
            Counts = status != FundingRowStatus.Reverted,
            IsPaidOut = status == FundingRowStatus.Confirmed && row.PaymentType == FundingDirection.Outgoing,
            IsVoid = status == FundingRowStatus.Reverted,
            Capital = (project, row.FundingId),
        };

    // A manual entry must not explain away money that has left a wallet, which takes another approval.
    private static ReferenceUse UseOf(CashEntry entry) => entry.Facts.Use() with
    {
        Counts = !entry.Facts.IsManual()
            || entry is { Facts: { Kind: CashEntryKind.Held, Account: PaymentRail.MobileMoney } },
        IsPart = entry.Facts.IsOfTransfer,
    };
}
