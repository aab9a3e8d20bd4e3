using Growr.Actors.Identity;
using Growr.Actors.Lending;

namespace Growr.Features.OpenId;

/// <summary>A borrower's request to a wallet of her own, while it waits.</summary>
/// <param name="Id">The request in the presentation room, which has nonce and criteria.</param>
/// <param name="State">Known to whoever has read the request.</param>
/// <param name="By">The borrower.</param>
/// <param name="SubjectDid">The borrower in this project.</param>
/// <param name="Loan">The loan she wants.</param>
/// <param name="Planned">What the project would make of it.</param>
/// <param name="ExpiresAt">Afterwards it is forgotten.</param>
internal sealed record AskedWallet(
    EntityId Id, string State, ActorId By, string SubjectDid, LoanFacts Loan, LoanContract Planned, DateTimeOffset ExpiresAt);
