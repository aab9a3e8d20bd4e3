using Growr.Actors.Common;
using Growr.Actors.Projects;

namespace Growr.Host.UseCases.Loans;

/// <summary>Says why an application was declined in the words the project has for it; the code before them stays.</summary>
internal static class PlainDecline
{
    public static Refusal Of(Refusal refusal, EligibilityCriteria criteria) => refusal with { Reasons = [.. refusal.Reasons.Select(reason => Plain(reason, criteria))] };

    /// <summary>A reason is its code, the credential it is about where it is about one, and what exactly; the last is what words stand for.</summary>
    private static string Plain(string reason, EligibilityCriteria criteria)
    {
        var parts = reason.Split(": ");
        return criteria.DeclineTexts.TryGetValue(parts[^1], out var words) ? $"{parts[0]}: {words}" : reason;
    }
}
