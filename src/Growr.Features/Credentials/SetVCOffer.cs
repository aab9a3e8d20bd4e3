using Growr.Actors.Identity.Issuing;
using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>
/// Sets whether your organization issues a kind of credential, and for what price. Returns all kinds that it issues.
/// Credentials issued before stay valid.
/// </summary>
/// <param name="Category">One of the nine kinds of credentials, such as kyc.</param>
/// <param name="IsOpen">True to issue this kind from now on, false to stop.</param>
/// <param name="Price">What a borrower pays the organization for one, in its currency. Leave it out if it is
/// free.</param>
[Needs(Act.IssueCredentials), OnRepeat(Repeat.RunAgain)]
internal sealed record SetVCOffer(string Category, bool IsOpen, Money? Price = null)
    : Command<IReadOnlyList<OfferedCategory>>
{
    protected override async Task<IReadOnlyList<OfferedCategory>> RunAsync(Call call)
    {
        call.Needs(Scope.AsOwnIssuer);
        var currency = call.Organization.Currency;
        if (Price is { } price && price.Currency != currency)
            throw RefusedError.Invalid("price", $"The price must be in the organization's currency, {currency}.");
        (await call.Node.Entities.Send(new IssuerCommands.SetOffer(
            call.IssuerId(), call.Command, call.User, new CategoryOffer(Category, IsOpen, Price)))).OrThrow();
        return await call.OffersAsync();
    }
}
