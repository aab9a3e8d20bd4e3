using System.Collections.Immutable;
using Growr.Actors.Identity;
using Growr.Features.Core.Wording;

namespace Growr.Features.Credentials;

/// <summary>A verification result in plain words.</summary>
/// <param name="ResultId">ID of the result.</param>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="IsEligible">True if every check was passed.</param>
/// <param name="CheckedAt">When the checks were made.</param>
/// <param name="Failures">The checks that failed, in their order.</param>
/// <param name="Checks">Every check of the credentials that was made, in order, with its result.</param>
internal sealed record Explanation(string ResultId, ProjectKey ProjectKey, bool IsEligible, DateTimeOffset CheckedAt,
    ImmutableArray<ExplainedCheck> Failures, ImmutableArray<CheckResult> Checks)
{
    public static Explanation Of(VerificationResult result, PresentationView request, Translation language)
    {
        var criteria = Presenting.CriteriaOf(request.Criteria);
        var failed = result.Failures.Select(one => FailedCheck.Of(one.Check, one.Code!, one.CredentialId, one.Reason!));
        return new Explanation(result.ResultId, result.Project, result.IsEligible, result.CheckedAt,
            [.. failed.Select(one => ExplainedChecks.Of(one, criteria).In(language))],
            [.. CheckResult.AllOf(result, criteria).Select(one => one with { Words = language.Say(one.Words) })]);
    }
}
