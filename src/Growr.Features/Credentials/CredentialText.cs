using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Schemas;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Notifications;
using Growr.Features.Texts;

namespace Growr.Features.Credentials;

/// <summary>The news of the credential at this place of the status list, while it is valid.</summary>
internal sealed record CredentialText(int StatusIndex) : TextCause
{
    public override async Task<string?> WriteAsync(GrowrNode node, User to)
    {
        var query = new IssuerQueries.GetIssuedAt(IssuingGateway.IdOf(to.Tenant), StatusIndex);
        if (await node.Entities.Query<IssuedPage>(query) is not { Items: [{ State: CredentialState.Valid } issued] })
            return null;
        var texts = PhoneTexts.Of(to.Locale);
        return texts.Message("sms.cred", node.Get<Outbox>().NameOf(to.Tenant),
        [
            ("cred", texts.Credential(CredentialCategory.VctOf(issued.Category))),
            ("valid", DateOnly.FromDateTime(issued.ExpiresAt.UtcDateTime)),
        ]);
    }
}
