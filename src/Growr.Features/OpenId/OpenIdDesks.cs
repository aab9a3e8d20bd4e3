using Growr.Actors.Identity.Record;
using Growr.Features.Accounts;
using Growr.Features.Credentials;
using Growr.Features.Loans;

namespace Growr.Features.OpenId;

/// <summary>What fields of the API and the places of wallets share.</summary>
internal sealed class OpenIdDesks(GrowrNode node, IdentityNotes identities, LoanLookup loans) : IBorrowerData
{
    public WalletDesk Wallets { get; } = new(node, identities, loans, node.Settings.PublicUrl);

    public IssuanceDesk Issuance { get; } = new(node, node.Settings.PublicUrl);

    public WalletAbroad Abroad { get; } = new(node);

    public CallsElsewhere Elsewhere { get; } = new();

    /// <summary>These desks, for an organization that is real: credentials of a sandbox stay in it.</summary>
    /// <exception cref="RefusedError">ILLEGAL_STATE: the organization is a sandbox.</exception>
    public OpenIdDesks Real(TenantId tenant) => !node.IsSandbox(tenant) ? this
        : throw new RefusedError(new Refusal(Codes.IllegalState, "A sandbox exchanges no credentials with wallets, "
            + "issuers or verifiers elsewhere. Issue them with issueVC into the records that it keeps itself."));

    /// <summary>Forgets what waits to be said of a person, here and from elsewhere: her record is about to be erased.</summary>
    public void ForgetPerson(TenantId tenant, ActorId person)
    {
        Issuance.ForgetPerson(tenant, person);
        Abroad.Forget(WalletGateway.IdOf(tenant, person));
    }

    public Task EraseAsync(User borrower)
    {
        ForgetPerson(borrower.Tenant, borrower.Id);
        return Task.CompletedTask;
    }
}
