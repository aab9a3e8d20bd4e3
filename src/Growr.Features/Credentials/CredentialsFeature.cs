using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Node.Hosting;

namespace Growr.Features.Credentials;

/// <summary>Credentials, and the credit records that keep them.</summary>
internal sealed class CredentialsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<CreditHistories>().Service<PassphraseWork>().Service<WaitingCredentials>().Service<IdentityNotes>()
        .Table<WaitingCredentialRow>(
            "waiting_credentials", TableOwner.Organization, table => table.HasKey(row => new { row.UserId, row.Id }))
        .Travels(Fate.Stays, "waiting_credentials")
        // Others hold its credentials and status lists, so nothing that it has issued or revoked can go back.
        .Events(Fate.Stays, EntityKinds.Issuers, EntityKinds.Trust)
        .Events(Fate.Split(RecordWithdrawals.CarryOver), EntityKinds.Records).Keys(Fate.GoesBack, StoredKind.RecordKeys)
        .Events(Fate.GoesBack, EntityKinds.Sessions, EntityKinds.Holders)
        .DeletedWithAccount(WaitingCredentials.RowsOf)
        .DeletedAfter(TimeSpan.Zero, (db, now) => db.Set<WaitingCredentialRow>().Where(row => row.ExpiresAt < now))
        .Carried(CreditHistories.Carry)
        .Job<EarlierIdentities>().Job<WalletDefaults>().Cursor(WalletDefaults.Cursor);
}
