using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.OpenId;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Credentials;
using Growr.Features.Texts;

namespace Growr.Features.OpenId;

/// <summary>
/// Offers a credential to a borrower's own wallet (OpenID4VCI). Returns a link for the wallet. The borrower also needs
/// a code, which the node sends by text message if it can.
/// </summary>
[Needs(Act.IssueCredentials), OnRepeat(Repeat.RunAgain)]
internal sealed record OfferCredential(NewCredential Credential) : Command<CredentialOfferView>
{
    protected override async Task<CredentialOfferView> RunAsync(Call call)
    {
        var issuance = call.Get<OpenIdDesks>().Real(call.Tenant).Issuance;
        call.NeedsIssuer();
        await call.Get<Borrowers>().OfAsync(call, Credential.BorrowerId);
        var terms = TermsOf(call, call.NewId("offer"));
        var (link, expiresAt) = issuance.Offer(terms);
        await call.Get<IdentityNotes>().NoteIssuedAsync(call.Tenant, terms.Person, terms.Category, terms.Claims);
        // Where the borrower can be sent the code, the issuer does not see it, and so cannot take up the offer.
        var borrower = (await call.Get<UserAccounts>().FindAsync(Credential.BorrowerId))!;
        var letter = Letter.Credential(borrower.Locale, Sender.Of(call.Organization), terms.TransactionCode);
        var isSent = (await call.Get<TextMessages>().TellAsync(borrower, letter, terms.OfferId)).OrThrow();
        return new CredentialOfferView(link, isSent ? null : terms.TransactionCode, expiresAt);
    }

    /// <summary>
    /// Made from the command, so that a repeat gets the same; nobody without the node's secret can tell.
    /// </summary>
    private OfferTerms TermsOf(Call call, string id) => new()
    {
        Tenant = call.Tenant,
        OfferId = id,
        Code = Base64UrlText.Encode(Convert.FromHexString(call.Get<AccountKeys>().Lookup("pre-authorized code", id))),
        TransactionCode =
            $"{Convert.ToUInt64(call.Get<AccountKeys>().Lookup("transaction code", id)[..16], 16) % 1_000_000:D6}",
        CommandId = call.Command,
        By = call.User,
        Person = Credential.BorrowerId,
        CredentialId = call.NewId("credential"),
        Category = Credential.Category,
        Claims = call.ClaimsOf(Credential),
        ValidityMonths = Credential.ValidityMonths,
        ExpiresAt = call.Now + OpenIdLimits.OfferLifetime,
    };
}
