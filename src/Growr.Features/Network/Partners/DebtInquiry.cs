using Growr.Actors.Identity;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Marketplace.Partners;
using Growr.Features.Credentials;

namespace Growr.Features.Network.Partners;

/// <summary>Asks all partners at once what an applicant owes them, under each key that they may know.</summary>
internal sealed class DebtInquiry(
    GrowrNode node, PartnerList partners, PartnerLine line, Keepers keepers, OwnDebts own, RecordNotes notes,
    NetworkMetrics metrics) : IPartnerDebts
{
    public static readonly NoteKind<DebtAnswer> Heard = new("heard", TimeSpan.FromDays(90));

    public async Task<PartnerDebts> AskAsync(SubmitPresentation submitted, string? walletConsent)
    {
        var (request, id, amount) = (submitted.Request!, submitted.ResultId, submitted.Loan.Amount);
        var record = WalletGateway.IdOf(submitted.EntityId.Tenant, request.For);
        var (keys, asked) = (await node.Wallets.KeyHistoryAsync(record), await partners.OfAsync(record.Tenant));
        // A partner also knows a key that it has issued a credential for, or has asked us about.
        var issuedFor = await IssuedForAsync(record.Tenant, asked, submitted);
        List<string> proven = [.. issuedFor, .. await notes.AllAsync(record, OwnDebts.AskedUnder)];
        if (!keys.HasTravelled && proven is [])
            return PartnerDebts.None(amount.Currency, DebtFinding.NotKnownElsewhere);
        var consents = await ConsentsAsync(record, keys, proven, request.Nonce, walletConsent);
        // Of two lenders that decide at the same moment, at least one then hears of the other's application.
        if (amount.IsPositive)
            await notes.PutAsync(record, OwnDebts.Applying, new(id, amount, submitted.MonthlyBurden(null)), id);
        var answers = await Task.WhenAll(
            from partner in asked
            from consent in consents.OfType<DebtConsent>()
            select AskAsync(record, id, partner, consent));
        var sum = DebtStatement.Sum(answers, amount.Currency, submitted.Today);
        return own.RecentDay(keys.ChangedAt) is not null ? sum with { Finding = DebtFinding.KeyChanged }
            : consents.Contains(null) ? sum with { Finding = DebtFinding.NoDebtConsent }
            : sum;
    }

    public Task DecidedAsync(EntityId record, string requestId) =>
        notes.RemoveAsync(record, OwnDebts.Applying, requestId);

    public async Task<List<string>> ReportedAsync(EntityId record, string requestId) =>
    [
        .. from answer in (await notes.AllAsync(record, Heard)).Where(one => one.RequestId == requestId)
           from currency in answer.Owed.Concat(answer.Monthly).Select(one => one.Currency).Distinct()
           let owed = answer.Owed.FirstOrDefault(one => one.Currency == currency, Money.Zero(currency))
           let monthly = answer.Monthly.FirstOrDefault(one => one.Currency == currency, Money.Zero(currency))
           select $"{answer.Name} reports that you owe {owed} and pay {monthly} a month. Your record has its answer.",
    ];

    private async Task<IEnumerable<string>> IssuedForAsync(
        TenantId tenant, List<PartnerRow> issuers, SubmitPresentation submitted)
    {
        var shown = submitted.Presentations.Select(one => one.Read()?.Content).OfType<PresentedCredential>().ToList();
        var known = node.Verifiers.For(tenant);
        await known.LearnNamesAsync(shown.Select(one => one.Issuer));
        return from credential in shown
               where issuers.Exists(row => row.Web == credential.Issuer || known.AreOne(row.Did, credential.Issuer))
               select DidKey.Format(credential.Holder);
    }

    /// <summary>One for each key, or null where its holder gives none.</summary>
    private async Task<List<DebtConsent?>> ConsentsAsync(
        EntityId id, KeyHistory keys, List<string> proven, string nonce, string? fromWallet)
    {
        var (record, asker) = ((await node.Wallets.Find(id))!, line.DidOf(id.Tenant));
        List<DebtConsent?> given = [DebtConsent.Read(fromWallet, asker, node.Now)];
        if (await keepers.FindAsync(id) is { } link)
            given.Add(await keepers.ConsentAsync(id, link, nonce));
        var known = keys.KnownKeysOf(record).Union(proven).ToList();
        using var opened = known.Contains(record.Did) ? await node.Wallets.OpenAsync(id, record) : null;
        if (opened is not null)
            given.Add(DebtConsent.Sign(asker, nonce, node.Now, new Ed25519Signer(opened.Holder)));
        return known.ConvertAll(key => given.Find(one => one?.Holder == key && one.Nonce == nonce));
    }

    private async Task<DebtStatement?> AskAsync(
        EntityId record, string requestId, PartnerRow partner, DebtConsent consent)
    {
        if (await line.CallAsync<SignedDebts>(record.Tenant, partner.Did, PartnerCall.Debts, new(Consent: consent.Text))
            is not ({ Debts: var text }, _))
            return null;
        if (DebtStatement.Read(text, partner.Did, line.DidOf(record.Tenant), consent) is not { } said)
        {
            metrics.Refused("answer");
            return null;
        }
        var answer = new DebtAnswer(requestId, partner.Did, partner.Name, node.Now, DebtStatement.Amounts(said.Owed),
            DebtStatement.Amounts(said.Monthly), said.DaysLate, text);
        if (answer is not { Owed: [], Monthly: [], DaysLate: 0 })
            await notes.PutAsync(record, Heard, answer, $"{requestId} {partner.Did}");
        return said;
    }
}
