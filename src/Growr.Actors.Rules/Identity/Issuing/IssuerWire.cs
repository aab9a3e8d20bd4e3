using Growr.Actors.Common;

namespace Growr.Actors.Identity.Issuing;

/// <summary>What issuers say, by their names on the wire and in the journal.</summary>
public static class IssuerWire
{
    public static IEnumerable<WireType> Types =>
    [
        new("issuers.reserve-credential", typeof(IssuerCommands.ReserveCredential)),
        new("issuers.set-credential-state", typeof(IssuerCommands.SetCredentialState)),
        new("issuers.end-former", typeof(IssuerCommands.EndFormer)),
        new("issuers.rotate-key", typeof(IssuerCommands.RotateKey)),
        new("issuers.ask-for-credential", typeof(IssuerCommands.AskForCredential)),
        new("issuers.answer-wish", typeof(IssuerCommands.AnswerWish)),
        new("issuers.decline-wish", typeof(IssuerCommands.DeclineWish)),
        new("issuers.credential-asked-for", typeof(IssuerEvents.CredentialAskedFor)),
        new("issuers.wish-answered", typeof(IssuerEvents.WishAnswered)),
        new("issuers.set-offer", typeof(IssuerCommands.SetOffer)),
        new("issuers.offer-set", typeof(IssuerEvents.OfferSet)),
        new("issuers.get-offers", typeof(IssuerQueries.GetOffers)),
        new("issuers.offers", typeof(CategoryOffers)),
        new("issuers.credential-issued", typeof(IssuerEvents.CredentialIssued)),
        new("issuers.credential-state-set", typeof(IssuerEvents.CredentialStateSet)),
        new("issuers.status-list-opened", typeof(IssuerEvents.StatusListOpened)),
        new("issuers.key-rotated", typeof(IssuerEvents.KeyRotated)),
        new("issuers.list-issued", typeof(IssuerQueries.ListIssued)),
        new("issuers.get-status-entries", typeof(IssuerQueries.GetStatusEntries)),
        new("issuers.get-issued-at", typeof(IssuerQueries.GetIssuedAt)),
        new("issuers.get-register", typeof(IssuerQueries.GetRegister)),
        new("issuers.register", typeof(RegisterPart)),
        new("issuers.get-wishes", typeof(IssuerQueries.GetWishes)),
        new("issuers.wishes", typeof(CredentialWishes)),
        new("issuers.get-keys", typeof(IssuerQueries.GetKeys)),
        new("issuers.issued", typeof(IssuerReplies.Issued)),
        new("issuers.ended", typeof(IssuerReplies.Ended)),
        new("issuers.issued-page", typeof(IssuedPage)),
        new("issuers.status-entries", typeof(StatusEntries)),
        new("issuers.keys", typeof(IssuerKeys)),
    ];
}
