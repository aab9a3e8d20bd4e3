using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Identity;

namespace Growr.Host.UseCases.Credentials;

/// <summary>A verification result in plain words.</summary>
/// <param name="ResultId">ID of the result.</param>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="IsEligible">True if every check was passed.</param>
/// <param name="CheckedAt">When the checks were made.</param>
/// <param name="Failures">The checks that failed, in their order.</param>
internal sealed record Explanation(string ResultId, ProjectKey ProjectKey, bool IsEligible, DateTimeOffset CheckedAt,
    ImmutableArray<ExplainedCheck> Failures)
{
    public static Explanation Of(VerificationResult result, PresentationView request)
    {
        var texts = Presenting.CriteriaOf(request.Criteria).DeclineTexts;
        return new Explanation(result.ResultId, result.Project, result.IsEligible, result.CheckedAt,
            [.. result.Failures.Select(one => new ExplainedCheck(one.Check, one.Code!, one.CredentialId,
                texts.TryGetValue(one.Reason!, out var words) ? words : PlainCheck.Of(one)))]);
    }
}
