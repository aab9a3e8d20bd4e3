using System.Collections.Immutable;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>Credentials that your organization issued, oldest first, without their claims.</summary>
/// <param name="BorrowerId">Only credentials that this borrower holds with their current keys.</param>
/// <param name="Category">A kind of credential, such as kyc.</param>
/// <param name="State">Only credentials in this state.</param>
[Needs(Act.IssueCredentials), ForKeys(ApiRight.IssueCredentials)]
internal sealed record ListIssued(ActorId? BorrowerId = null, string? Category = null, CredentialState? State = null)
    : ListQuery<Page<IssuedCredential>>
{
    protected override async Task<Page<IssuedCredential>> RunAsync(Call call)
    {
        call.NeedsIssuer();
        ImmutableArray<string>? holders = BorrowerId is { } borrower ? await HoldersAsync(call, borrower) : null;
        return await this.ReadAsync<IssuedCredential>("issued/", async (after, first) =>
        {
            var page = await call.Node.Issuing.ListAsync(new IssuerQueries.ListIssued(call.IssuerId(), after, first)
            {
                Holders = holders,
                Category = Category,
                State = State,
            });
            return (page.Items, page.HasMore);
        }, one => one.Id);
    }

    /// <summary>
    /// Thumbprints of a borrower's keys: the record's, and that of their own wallet. Others have none.
    /// </summary>
    private static async Task<ImmutableArray<string>> HoldersAsync(Call call, ActorId borrower)
    {
        var record = await call.Node.Wallets.Find(WalletGateway.IdOf(call.Tenant, borrower));
        string?[] dids = [record?.Did, record?.Wallet];
        return [.. dids.Select(did => DidKey.TryParse(did, out var key) ? key.Thumbprint() : null).OfType<string>()];
    }
}
