using System.Text.Json;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Partners;
using Growr.Features.Network.Guests;

namespace Growr.Features.Network.Partners;

/// <summary>Answers partners, on the home of the organization that they ask.</summary>
internal sealed class PartnerDesk(GrowrNode node, PartnerList partners, SharedRecords records, OwnDebts debts)
{
    public static RefusedError NoPartner => new(Codes.Forbidden, "This lender answers only its partners.");

    /// <summary>It is the same for an unknown number, a wrong code and a missing consent.</summary>
    public static RefusedError NoConsent => new(Codes.ConsentRequired, "No borrower has agreed to this.");

    public async Task<GuestAnswer> AnswerAsync(PartnerQuestion sent)
    {
        try
        {
            if (!node.Serves(sent.Tenant))
                return new(null, PeerCalls.NotNow);
            var call = SignedForm.ReadStored<PartnerCall>(sent.Call);
            var asker = await partners.FindAsync(sent.Tenant, call.Asker) ?? throw NoPartner;
            await partners.CountAsync(asker, call.Action);
            object answer = call.Action == PartnerCall.Debts
                ? await debts.AnswerAsync(sent.Tenant, asker, call.Arguments.Consent)
                : await records.AnswerAsync(sent.Tenant, asker, call.Arguments);
            return new(JsonSerializer.Serialize(answer, PeerJson.WithoutNulls));
        }
        catch (RefusedError refused)
        {
            return new(null, refused.Refusal.Retryable ? PeerCalls.NotNow : refused.Refusal);
        }
    }
}
