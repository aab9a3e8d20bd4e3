using System.Collections.Immutable;
using Growr.Actors.Identity;
using Growr.Actors.Projects;

namespace Growr.Features.Credentials;

/// <summary>Reaches the part of a credit record that another lender keeps.</summary>
internal interface IKeepers
{
    /// <summary>The categories that the borrower lets the keeper show; none without a keeper.</summary>
    Task<IReadOnlyList<string>> CategoriesAsync(EntityId record);

    /// <summary>Asks the keeper to show credentials for a request. There are none without a keeper.</summary>
    /// <exception cref="RefusedError">The keeper is away, or lacks the consent or a credential.</exception>
    Task<ImmutableArray<Presentation>> PresentAsync(EntityId record, EligibilityCriteria wanted, string nonce);
}

/// <summary>Finds what an applicant owes the lender's partners.</summary>
internal interface IPartnerDebts
{
    /// <summary>Asks all partners. From now on they are told of this application when they ask.</summary>
    /// <param name="submitted">The application, with its request.</param>
    /// <param name="walletConsent">What the borrower's own wallet has signed.</param>
    /// <exception cref="RefusedError">The keeper is away.</exception>
    Task<PartnerDebts> AskAsync(SubmitPresentation submitted, string? walletConsent);

    /// <summary>The application has become a loan, or was declined.</summary>
    Task DecidedAsync(EntityId record, string requestId);

    /// <summary>A sentence for each debt that a partner has reported for a request, for the borrower alone.</summary>
    Task<List<string>> ReportedAsync(EntityId record, string requestId);
}
