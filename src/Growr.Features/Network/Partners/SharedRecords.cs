using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.OpenId;
using Growr.Actors.Identity.Record;
using Growr.Actors.Marketplace.Partners;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Credentials;

namespace Growr.Features.Network.Partners;

/// <summary>The keeper's side of <c>present</c>: it shows a partner what a borrower has shared with it.</summary>
internal sealed class SharedRecords(
    GrowrNode node, UserAccounts users, RecordNotes notes, Disclosures disclosures, CreditHistories histories)
{
    public const int WrongCodesMax = 5;

    private readonly OneTimeCodes _codes = AccountsFeature.CodesOf(node, "shared record");
    // By credit record, so that every wrong code is counted.
    private readonly KeyedLock _turns = new();

    public string CodeOf(EntityId record, Consent consent) => _codes.Make(record, new(consent.Id));

    /// <summary>The consents for a partner that are in force, oldest first.</summary>
    public IEnumerable<Consent> ConsentsFor(string partner, CreditRecordView record) => record.Consents
        .Where(one => one.Audience == partner && one.Purpose == KeyHistory.SharingPurpose && one.IsInForce(node.Now));

    public async Task EndAsync(EntityId record, Consent consent, ActorId by) => (await node.Wallets.Send(
        new CreditRecordCommands.RevokeConsent(record, new(Ids.NewRandom()), by, consent.Id))).OrThrow();

    public async Task<KeeperAnswer> AnswerAsync(TenantId tenant, PartnerRow asker, PartnerArguments sent)
    {
        EligibilityCriteria? wanted = null;
        if (sent.Query is { } query && !DcqlQuery.TryRead(query, out wanted))
            throw RefusedError.Invalid("query", "This value cannot be read. See the description of its type.");
        if (await BorrowerAsync(tenant, sent) is not { Type: UserType.Borrower, Status: UserStatus.Active } borrower)
            throw PartnerDesk.NoConsent;
        var id = WalletGateway.IdOf(tenant, borrower.Id);
        var (record, consent) = await _turns.RunAsync([id.Key], () => AdmitAsync(id, asker, sent));
        await disclosures.TakeAsync(id, asker, PartnerCall.Present, record.Did);
        using var opened = node.Wallets.RecordOf(id, record) ?? throw new RefusedError(PeerCalls.NotNow);
        var signed = DebtConsent.Sign(asker.Did, sent.Nonce!, node.Now, new Ed25519Signer(opened.Holder));
        var answer = new KeeperAnswer([], signed.Text, consent.Types);
        if (wanted is not null)
            return await ShowAsync(id, consent, wanted, signed.Nonce, answer);
        await disclosures.NoteAsync(id, asker, Disclosures.OfKey);
        return answer;
    }

    private async Task<User?> BorrowerAsync(TenantId tenant, PartnerArguments sent) => sent.Holder is null
        ? Contact.Phone(sent.Phone!) is { } phone ? await users.FindAsync(tenant, phone) : null
        : (await node.Holders.OwnerAsync(tenant, sent.Holder)).Person is { } owner
            ? await users.FindAsync(owner)
            : null;

    /// <summary>The partner needs a consent, and the code once for each key of the record.</summary>
    private async Task<(CreditRecordView, Consent)> AdmitAsync(EntityId id, PartnerRow asker, PartnerArguments sent)
    {
        if (await node.Wallets.Find(id) is not { Custodian: Custodian.Custodial } record
            || ConsentsFor(asker.Did, record).LastOrDefault() is not { } consent)
            throw PartnerDesk.NoConsent;
        if (sent.Holder is null)
            await LinkAsync(id, record.Did, consent, sent.Code!);
        else if (sent.Holder != record.Did || await notes.FindAsync(id, Linked, asker.Did) != record.Did)
            throw PartnerDesk.NoConsent;
        return (record, consent);
    }

    private async Task LinkAsync(EntityId id, string holder, Consent consent, string code)
    {
        if (!OneTimeCodes.IsSame(_codes.Hash(id, CodeOf(id, consent)), _codes.Hash(id, code)))
        {
            List<DateTimeOffset> wrong = [.. await notes.FindAsync(id, WrongCodes, consent.Id) ?? [], node.Now];
            await (wrong.Count < WrongCodesMax
                ? notes.PutAsync(id, WrongCodes, wrong, consent.Id)
                : EndAsync(id, consent, ActorId.System));
            throw PartnerDesk.NoConsent;
        }
        if (await node.Holders.ClaimAsync(id, ActorId.System, holder) is { } taken)
            throw new RefusedError(taken);
        await notes.PutAsync(id, Linked, holder, consent.Audience);
    }

    private async Task<KeeperAnswer> ShowAsync(
        EntityId id, Consent consent, EligibilityCriteria wanted, string nonce, KeeperAnswer answer)
    {
        var outcome = await histories.PresentAsync(new PresentOrder
        {
            EntityId = id,
            CommandId = new(Ids.NewRandom()),
            By = ActorId.System,
            Criteria = wanted,
            Nonce = nonce,
            Audience = consent.Audience,
            Purpose = consent.Purpose,
            ConsentId = consent.Id,
        });
        return outcome switch
        {
            PresentOutcome.Shown shown => answer with { Presentations = shown.Presentations },
            PresentOutcome.Refused({ Code: Codes.VcMissing } lack) => answer with { Missing = lack.Reasons },
            PresentOutcome.Refused({ Code: Codes.ConsentRequired }) => throw PartnerDesk.NoConsent,
            _ => throw new RefusedError(PeerCalls.NotNow),
        };
    }

    private static readonly NoteKind<string> Linked = new("linked", KeptFor: null);
    private static readonly NoteKind<List<DateTimeOffset>> WrongCodes = new("wrong codes", ShareRecord.Lifetime);
}
