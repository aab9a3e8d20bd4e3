using Growr.Actors.Common;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Tests.Support;

namespace Growr.Actors.Tests.Identity.Issuing;

public sealed class IssuerSamples : IJournalSamples
{
    public IEnumerable<IDomainEvent> Events
    {
        get
        {
            var meta = Support.Samples.Meta("coop");
            yield return new IssuerEvents.CredentialIssued(meta, "credential-1", "kyc", "thumbprint of the holder's key", "keyed hash of the content", 4711, meta.At.AddMonths(24)) { SubjectTag = "keyed hash of what it is about" };
            yield return new IssuerEvents.CredentialIssued(
                meta, "credential-2", "kyc", "thumbprint", "tag", 4712, meta.At.AddMonths(24))
            {
                ClaimsDigest = "hash of the hidden claims",
            };
            yield return new IssuerEvents.CredentialStateSet(meta, "credential-1", 4711, CredentialState.Suspended, StatusReason.UnderReview);
            yield return new IssuerEvents.StatusListOpened(meta);
            yield return new IssuerEvents.KeyRotated(meta);
            yield return new IssuerEvents.CredentialAskedFor(meta, "wish-1", new ActorId("borrower-1"), "kyc");
            yield return new IssuerEvents.WishAnswered(meta, "wish-1", true);
            yield return new IssuerEvents.OfferSet(meta, new CategoryOffer("kyc", true, Money.Parse("150", Currency.Parse("KES"))));
        }
    }
}
