using System.Text.Json.Nodes;
using Growr.Actors.Identity;
using Growr.Actors.Projects;
using Growr.Features.Projects;

namespace Growr.Features.Credentials;

/// <summary>A check that was made, with its result.</summary>
/// <param name="Check">Number of the check, 1 to 16. The rule, number 10, has an entry for each of its parts.</param>
/// <param name="Words">What is true if it is passed.</param>
/// <param name="IsPassed">False if it failed, or could not be made.</param>
internal sealed record CheckResult(int Check, string Words, bool IsPassed)
{
    /// <summary>For pages, which put a part of a rule into words if it has no sentence of its own.</summary>
    internal (JsonNode? Part, EligibilityCriteria Criteria)? Unusual { get; private init; }

    public static IEnumerable<CheckResult> AllOf(VerificationResult result, EligibilityCriteria criteria) =>
        result.Checks.GroupBy(one => one.Check).SelectMany(same => same.Key == Checks.Rule
            ? OfRule(criteria, [.. same.Where(one => !one.IsOk).Select(one => one.Reason!)])
            : same.First().Reason == nameof(DebtFinding.NotKnownElsewhere)
            ? [new CheckResult(same.Key, "The borrower is not known elsewhere, so no partner was asked.", true)]
            : [new CheckResult(same.Key, Holds(same.Key), same.All(one => one.IsOk))]);

    private static IEnumerable<CheckResult> OfRule(EligibilityCriteria criteria, List<string> reasons)
    {
        var rule = JsonNode.Parse(criteria.Rule.GetRawText())!;
        // A claim that was not shown, or an error, does not say which part it has spoilt.
        if (rule["and"] is not JsonArray parts
            || !reasons.TrueForAll(one => one.StartsWith(Part, StringComparison.Ordinal)))
            return [OfPart(rule, criteria, "The project's rule is met.", reasons.Count == 0)];
        return parts.Select((part, place) => OfPart(part, criteria, $"Part {place + 1} of the project's rule is met.",
            !reasons.Exists(one => $"{one}/".StartsWith($"{Part}{place}/", StringComparison.Ordinal))));
    }

    private static CheckResult OfPart(JsonNode? part, EligibilityCriteria criteria, string otherwise, bool isPassed)
    {
        foreach (var check in UsualCheck.All)
            foreach (var wanted in criteria.Credentials)
                if (check.ValueIn(part, wanted.Id) is { } value)
                    return new(Checks.Rule, check.Holds(value), isPassed);
        return new(Checks.Rule, otherwise, isPassed) { Unusual = (part, criteria) };
    }

    private static string Holds(int check) => check switch
    {
        Checks.Request => "The credentials were shown for this application.",
        Checks.Complete => "All required credentials were shown.",
        Checks.Form => "The credentials are of the right kind, and complete.",
        Checks.Holder => "The credentials belong to the borrower.",
        Checks.Signature => "The credentials were signed by their issuers.",
        Checks.Trust => "The organization trusts their issuers.",
        Checks.Age => "No credential has expired or is too old.",
        Checks.Status => "No credential is revoked or suspended.",
        Checks.OtherLoans => "The borrower's debts at all partners are known.",
        Checks.Affordable => "The borrower's proven income is enough for the payments.",
        _ => throw new ArgumentOutOfRangeException(nameof(check), check, "Credentials are not given this check."),
    };

    private const string Part = "FALSE:/and/";
}
