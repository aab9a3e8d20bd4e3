using System.Text.Json;
using Growr.Actors.Feeds;
using Growr.Actors.Identity.Custody;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Node.Custody;

namespace Growr.Features.Accounts;

/// <summary>Lets the next host of an older organization find its people, and opens their records for other steps.
/// </summary>
internal static class CarriedAccounts
{
    public static void Carry(Carrying carrying)
    {
        var tenant = carrying.Tenant;
        carrying.Data.Tables.Run("DELETE FROM recovery_codes");
        carrying.Rehash("users", nameof(UserRow.MemberNumberHash), MemberNumbers(carrying),
            (keys, number) => MemberImports.NumberHash(keys, tenant, number) ?? "");
        carrying.Rehash("identities", nameof(IdentityRow.Hash), KeptIdentities(carrying),
            (keys, identity) => Identities.HashOf(keys, tenant, identity));
        // Not every name can be hashed again, so the next host notes them all anew.
        carrying.Data.Tables.Run("""DELETE FROM identities WHERE "Hash" LIKE @p1 OR "Hash" LIKE @p2""",
            $"{IdentityMarks.ProvenName}%", $"{IdentityMarks.AccountName}%");
        carrying.Rehash("subjects", nameof(SubjectRow.Hash), carrying.Applications(),
            (keys, application) => Subjects.HashOf(keys, tenant, application.SubjectDid));
        foreach (var row in carrying.Rows<SubjectRow>())
            carrying.Text(tenant.Value, Subjects.ApplicationField, row.LastApplication);
        foreach (var (record, created) in carrying.Data.Events<CreditRecordEvents.RecordCreated>())
            if (created.Names is null)
                carrying.NamesOf(new(record.Key))?.Dispose();
    }

    /// <summary>Replaces the node's own source of <see cref="FormerNames"/>.</summary>
    public static FormerNameSource FormerNamesAt(GrowrNode node) => record =>
        FormerNamesOf(node.Get<AccountKeys>().Of(record.Tenant), node.Keys, new(record.Key));

    public static IEnumerable<LoanApplication> Applications(this Carrying carrying) =>
        carrying.Data.Events<LoanEvents.ApplicationReceived>().Select(stored => stored.Event.Application)
            .Concat(carrying.Data.Events<LoanEvents.LoanImported>().Select(stored => stored.Event.Application));

    /// <summary>Null if the person has no credit record, or it was erased.</summary>
    public static CreditRecordView? RecordOf(this Carrying carrying, ActorId person)
    {
        var id = WalletGateway.IdOf(carrying.Tenant, person);
        var record = carrying.Data.EventsOf<ICreditRecordEvent>(id)
            .Aggregate(CreditRecord.Empty(id), (state, happened) => state.Apply(happened));
        return record.Answer(new CreditRecordQueries.GetRecord(id)) is CreditRecordView { IsErased: false } view
            ? view
            : null;
    }

    /// <inheritdoc cref="RecordOf"/>
    public static PersonNames? NamesOf(this Carrying carrying, ActorId person)
    {
        var id = WalletGateway.IdOf(carrying.Tenant, person);
        if (carrying.RecordOf(person) is not { } record) return null;
        if (record.Names is null) return new(id.Tenant, FormerNamesOf(carrying.Keys, carrying.Data.Secret, person));
        return OpenRecord.TryOpenNames(id, record, KeysOf(carrying, person), out var names) ? names : null;
    }

    private static byte[] FormerNamesOf(OrganizationKeys keys, KeyStore secret, ActorId person) =>
        keys.CarriedBytes($"former names\0{person}", () => FormerNames.Of(secret, person));

    private static IEnumerable<string?> MemberNumbers(Carrying carrying) =>
        from row in carrying.Rows<UserRow>(rows => rows.Where(row => row.MemberNumberHash != null))
        where row.Membership is not null
        let membership = carrying.Data.Keys.Open(row, "membership", row.Membership!)
        select JsonSerializer.Deserialize<Membership>(membership)!.Number;

    // What only a person's own wallet has shown is noted again when it is next shown.
    private static IEnumerable<IdentityKey> KeptIdentities(Carrying carrying)
    {
        foreach (var person in carrying.Rows<IdentityRow>().Select(row => new ActorId(row.UserId)).Distinct())
        {
            var id = WalletGateway.IdOf(carrying.Tenant, person);
            if (carrying.RecordOf(person) is not { Holder: not null } record
                || !OpenRecord.TryOpen(id, record, KeysOf(carrying, person), out var opened)) continue;
            using (opened)
                foreach (var identity in opened.Credentials.SelectMany(held => KycIdentity.Of(held.Content)))
                {
                    yield return identity;
                    // Releases up to 1.4.0 have noted names like documents.
                    yield return identity with { Kind = IdentityKind.Document };
                }
        }
    }

    private static Func<string, PersonKey?> KeysOf(Carrying carrying, ActorId person) =>
        keyId => carrying.Data.Custody.Find(carrying.Tenant, person, keyId);
}
