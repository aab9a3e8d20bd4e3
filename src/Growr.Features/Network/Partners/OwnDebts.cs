using Growr.Actors.Identity;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Marketplace.Partners;
using Growr.Features.Loans;

namespace Growr.Features.Network.Partners;

/// <summary>Answers <c>debts</c>: what the holder of a key owes us, or has applied for.</summary>
internal sealed class OwnDebts(GrowrNode node, RecordNotes notes, Disclosures disclosures, LoanLookup lookup)
{
    /// <summary>Applications for which partners were asked, until they are loans or declined.</summary>
    public static readonly NoteKind<Debt> Applying =
        new("applying", IdentityLimits.RequestLifetime + IdentityLimits.ResultLifetime);

    /// <summary>Keys that a partner has asked about, although the record did not know that they had left.</summary>
    public static readonly NoteKind<string> AskedUnder = new("asked under", TimeSpan.FromDays(365));

    public async Task<SignedDebts> AnswerAsync(TenantId tenant, PartnerRow asker, string? text)
    {
        var consent = DebtConsent.Read(text, asker.Did, node.Now) ?? throw PartnerDesk.NoConsent;
        var (owner, changedAt) = await node.Holders.OwnerAsync(tenant, consent.Holder);
        var zero = Money.Zero(node.FindOrganization(tenant)!.Currency);
        List<Debt> debts = [new(null, zero, zero)];
        if (owner is { } person)
        {
            var record = WalletGateway.IdOf(tenant, person);
            var keys = await node.Wallets.KeyHistoryAsync(record);
            changedAt = new[] { changedAt, keys.ChangedAt }.Max();
            if (await node.Wallets.Find(record) is { IsErased: false } kept)
            {
                // The asker cannot find debts under a second key that is in use, so that counts as a change today.
                if (kept.Copy is not null || keys.KnownKeysOf(kept).Any(key => key != consent.Holder))
                    changedAt = node.Now;
                await disclosures.TakeAsync(record, asker, PartnerCall.Debts, consent.Holder);
                await disclosures.NoteAsync(record, asker, Disclosures.OfDebts);
                if (!keys.KnownKeysOf(kept).Contains(consent.Holder))
                    await notes.PutAsync(record, AskedUnder, consent.Holder, consent.Holder);
                debts.AddRange(await DebtsAsync(record, person));
            }
        }
        var signer = node.Identities.KeyOf(tenant);
        return new(new DebtStatement(
            signer.Did(), asker.Did, consent.Holder, consent.Nonce,
            DebtStatement.ByCurrency(debts.Select(one => one.Owed)),
            DebtStatement.ByCurrency(debts.Select(one => one.Monthly)), debts.Max(one => one.DaysLate),
            RecentDay(changedAt)).Sign(signer));
    }

    /// <summary>The day of a change of keys, if it can still hide a debt.</summary>
    public DateOnly? RecentDay(DateTimeOffset? changedAt) =>
        changedAt > node.Now.AddYears(-1) ? DateOnly.FromDateTime(changedAt.Value.UtcDateTime) : null;

    private async Task<List<Debt>> DebtsAsync(EntityId record, ActorId person)
    {
        // The notes are read first, because each is removed only when its loan can be found.
        var applying = await notes.AllAsync(record, Applying);
        var debts = (await lookup.LoansOfAsync(record.Tenant, person)).Select(DebtOf).ToList();
        var open = new List<Debt>();
        foreach (var one in applying.ExceptBy(debts.Select(loan => loan.RequestId), one => one.RequestId))
            if (await CanBecomeLoanAsync(PresentationGateway.IdOf(record.Tenant, one.RequestId!)))
                open.Add(one);
        // A borrower can have only one open application, so several tries count as the largest.
        return [.. debts, .. open.GroupBy(one => one.Owed.Currency).Select(
            tries => new Debt(null, tries.Max(one => one.Owed), tries.Max(one => one.Monthly)))];
    }

    private async Task<bool> CanBecomeLoanAsync(EntityId id) => await node.Presentations.Find(id) is { } request
        && request.Result?.MayBeEligible != false && node.Now < (request.Result?.ExpiresAt ?? request.ExpiresAt);

    private static Debt DebtOf(LoanView loan) => MonthlyBurden.Of(loan) switch
    {
        { IsPositive: false } nothing => new(loan.ResultId, nothing, nothing),
        var monthly when loan.Status is LoanStatus.Draft or LoanStatus.Approved =>
            new(loan.ResultId, loan.AmountWanted(), monthly),
        var monthly => new(loan.ResultId, loan.OutstandingPrincipal, monthly, loan.DaysPastDue),
    };

    /// <summary>One loan or application, with the ID of the request that it was checked for.</summary>
    internal sealed record Debt(string? RequestId, Money Owed, Money Monthly, int DaysLate = 0);
}
