using System.Collections.Immutable;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Projects;
using Growr.Features.OpenId;

namespace Growr.Features.Credentials;

/// <summary>What use cases about requests and presentations share.</summary>
internal static class Presenting
{
    public const string ApplyPurpose = "loan application";

    /// <summary>A request of the caller's organization, whoever it is for; null when there is none.</summary>
    public static Task<PresentationView?> FindRequestAsync(this Call call, string id) =>
        call.Node.Presentations.Find(PresentationGateway.IdOf(call.Tenant, id));

    /// <summary>Made from the request, so that a repeat gets the same one; nobody without the node's secret can tell
    /// it.
    /// </summary>
    public static string NonceOf(AccountKeys keys, string requestId) => Base64UrlText.Encode(
        Convert.FromHexString(keys.Lookup("presentation nonce", requestId))
            .AsSpan(0, PresentationNonce.Bytes));

    /// <summary>Criteria that were checked when they were stored.</summary>
    public static EligibilityCriteria CriteriaOf(string stored) => KeptCriteria.Of(stored).Criteria;

    /// <summary>Shows credentials out of a record that the node keeps; for a project also from its keeper.</summary>
    public static async Task<ImmutableArray<Presentation>> PresentAsync(this Call call, PresentOrder order)
    {
        // Ours is always there, and would hide the guarantees that a member has given at her keeper.
        var isKeepers = order.Project is not null
            && (await call.Get<IKeepers>().CategoriesAsync(order.EntityId)).Contains(CreditHistories.OfGuarantees);
        return await call.Get<CreditHistories>().PresentAsync(order with
        {
            Counts = (_, held) => !isKeepers || held.Type != CredentialCategory.VctOf(CreditHistories.OfGuarantees),
            FromKeeper = order.Project is null
                ? null
                : lacking => call.Get<IKeepers>().PresentAsync(order.EntityId, lacking, order.Nonce),
        }) switch
        {
            PresentOutcome.Shown shown => shown.Presentations,
            var no => throw new RefusedError(((PresentOutcome.Refused)no).Refusal),
        };
    }

    /// <summary>Asks a server elsewhere for the caller: a few at a time for each person, and never from a sandbox.
    /// </summary>
    public static Task<T> ElsewhereAsync<T>(this Call call, Func<Task<T>> ask) =>
        call.Get<OpenIdDesks>().Real(call.Tenant).Elsewhere.RunAsync(call.OwnRecordId(), ask);
}
