using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;

namespace Growr.Actors.Identity;

/// <summary>What a borrower hands in for a request. Holds personal data, so it is an argument and never a message.</summary>
public sealed record SubmitPresentation
{
    /// <summary>The request.</summary>
    public required EntityId EntityId { get; init; }

    /// <summary>What the caller has read of it already; read now unless told.</summary>
    public PresentationView? Request { get; init; }

    /// <summary>True to store when the first credential expires, for a decision that can come after days.</summary>
    public bool KeepsExpiry { get; init; }

    /// <summary>Same for a retry, with the same presentations.</summary>
    public required CommandId CommandId { get; init; }

    public required ActorId By { get; init; }

    /// <summary>Whose request it must be; of who acts unless told.</summary>
    public ActorId? For { get; init; }

    /// <summary>Made at the edge; who is to find the result by it gives it the request's own id.</summary>
    public required string ResultId { get; init; }

    public required ImmutableArray<Presentation> Presentations { get; init; }

    /// <summary>The borrower's pairwise DID in the project.</summary>
    public required string SubjectDid { get; init; }

    /// <summary>The borrower's holder key where the node knows it.</summary>
    public VerificationKey? Holder { get; init; }

    /// <summary>Asked once it is proven whose key everything is bound to, before anything is stored: why this person may not show it, or null.</summary>
    public Func<VerificationKey, Task<Refusal?>>? Bind { get; init; }

    /// <summary>Whether the presentations come from a wallet that was asked by OpenID4VP, and are made for the name the verifier has there.</summary>
    public bool IsFromForeignWallet { get; init; }

    public required LoanFacts Loan { get; init; }

    /// <summary>What the loan takes of a month's income, at the rate of a pricing tier or, for null, the project's own.</summary>
    public required Func<RateE4?, Money> MonthlyBurden { get; init; }

    /// <summary>What the borrower's other loans take of a month's income.</summary>
    public ImmutableArray<Money> OtherBurdens { get; init; } = [];

    /// <summary>Asks the lender's partners for debts. Without it, criteria that want them stay unproven.</summary>
    public Func<SubmitPresentation, Task<PartnerDebts>>? AskPartners { get; init; }

    /// <summary>The organization's business date.</summary>
    public required DateOnly Today { get; init; }

    public override string ToString() => $"{Presentations.Length} presentations for {EntityId}";
}
