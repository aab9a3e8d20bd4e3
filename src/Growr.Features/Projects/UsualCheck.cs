using System.Text.Json.Nodes;

namespace Growr.Features.Projects;

/// <summary>A part of a rule that has a sentence, so that an admin can choose it and an approver can read it.</summary>
/// <param name="Name">Of its field.</param>
/// <param name="Category">Of the credential that it reads.</param>
/// <param name="Rule">With ID for that credential, and with # where it has a number.</param>
/// <param name="Holds">What the office reads, for a value.</param>
/// <param name="Declined">What the borrower reads if it is false.</param>
/// <param name="Default">Its value in a new project: a number, or "yes" if it has none. Null leaves it out.</param>
internal sealed record UsualCheck(
    string Name, string Category, string Rule, Func<string, string> Holds, Func<string, string> Declined,
    string? Default = null)
{
    public static IReadOnlyList<UsualCheck> All { get; } =
    [
        new("minAge", "kyc", """{">=":[{"age":[{"var":"ID.birthdate"},{"var":"today"}]},#]}""",
            years => $"The borrower is at least {years} years old.",
            years => $"Borrowers must be at least {years} years old.", "18"),
        new("maxAge", "kyc", """{"<=":[{"age":[{"var":"ID.birthdate"},{"var":"today"}]},#]}""",
            years => $"The borrower is at most {years} years old.",
            years => $"Borrowers can be at most {years} years old."),
        new("clearList", "kyc", """{"==":[{"var":"ID.aml_clear"},true]}""",
            _ => "The borrower is not on a sanctions list.",
            _ => "Your identity credential does not clear you of sanctions lists. Please see the office.", Yes),
        new("goodStanding", "community-membership", """{"==":[{"var":"ID.standing"},"GOOD"]}""",
            _ => "The borrower is a member in good standing.",
            _ => "Your membership is not in good standing. Please see the office.", Yes),
        new("memberMonths", "community-membership", MonthsSince("member_since"),
            months => $"The borrower has been a member for at least {months} months.",
            months => $"You must have been a member for at least {months} months."),
        new("deposits", "savings-history", """{">=":[{"var":"ID.deposits_count"},#]}""",
            count => $"The borrower has made at least {count} deposits.",
            count => $"You must have made at least {count} deposits."),
        new("repaidLoans", "credit-history", """{">=":[{"var":"ID.loans_repaid_on_time"},#]}""",
            count => $"The borrower has repaid at least {count} loans on time.",
            count => $"You must have repaid at least {count} loans on time."),
        new("daysLate", "credit-history", """{"<=":[{"var":"ID.max_days_past_due"},#]}""",
            days => $"The borrower was never more than {days} days late.",
            days => $"A payment of yours was more than {days} days late."),
        new("noDefault", "credit-history", """{"==":[{"var":"ID.loans_defaulted"},0]}""",
            _ => "The credit history shows no loan in default.",
            _ => "Your credit history shows a loan in default."),
        new("noUnpaidGuarantee", "guarantee-history", """{"==":[{"var":"ID.guarantees_unpaid"},0]}""",
            _ => "The borrower has no unpaid guarantee.", _ => "You have not paid a guarantee.", Yes),
        new("businessMonths", "business-activity", MonthsSince("started_on"),
            months => $"The business has run for at least {months} months.",
            months => $"Your business must have run for at least {months} months."),
        new("notPledged", "ownership", """{"==":[{"var":"ID.encumbered"},false]}""",
            _ => "The asset is not pledged to anybody.", _ => "Your asset is pledged to somebody."),
        new("knownMonths", "social-endorsement", MonthsSince("known_since"),
            months => $"The endorser has known the borrower for at least {months} months.",
            months => $"Your endorser must have known you for at least {months} months."),
        new("passedCourse", "financial-health", """{"==":[{"var":"ID.passed"},true]}""",
            _ => "The borrower has passed the course.", _ => "You have not passed the course yet."),
    ];

    public bool HasNumber => Rule.Contains('#', StringComparison.Ordinal);

    public JsonNode RuleFor(string credentialId, string value) => JsonNode.Parse(Rule
        .Replace("#", value, StringComparison.Ordinal).Replace("ID.", $"{credentialId}.", StringComparison.Ordinal))!;

    /// <summary>The value with which a part of a rule is this check; null if it is something else.</summary>
    public string? ValueIn(JsonNode? part, string credentialId)
    {
        var value = !HasNumber ? Yes
            : (part as JsonObject)?.FirstOrDefault().Value is JsonArray and [_, JsonValue last]
                && last.TryGetValue<int>(out var number) && number >= 0 ? $"{number}" : null;
        return value is not null && JsonNode.DeepEquals(part, RuleFor(credentialId, value)) ? value : null;
    }

    private static string MonthsSince(string claim) =>
        $$"""{">=":[{"dateDiff":[{"var":"ID.{{claim}}"},{"var":"today"},"month"]},#]}""";

    public const string Yes = "yes";
}
