using Growr.Actors.Projects;
using Growr.Features.Core.Wording;

namespace Growr.Features.Credentials;

internal static class ExplainedChecks
{
    public static ExplainedCheck Of(FailedCheck failed, EligibilityCriteria criteria) => new(
        failed.Check, failed.Code, failed.CredentialId,
        criteria.DeclineTexts.GetValueOrDefault(failed.Cause) ?? PlainCheck.Of(failed));

    public static ExplainedCheck In(this ExplainedCheck check, Translation language) =>
        check with { Words = language.Say(check.Words) };
}
