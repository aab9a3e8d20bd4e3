using System.Text.Json.Nodes;

namespace Growr.Features.Projects;

/// <summary>What a project that was made on a page asks of a kind of credential, unless its admin leaves it out.
/// </summary>
/// <param name="Name">Of the box that leaves it out.</param>
/// <param name="Category">Of the credential that it reads.</param>
/// <param name="Rule">A part of a rule, with ID for that credential.</param>
/// <param name="Holds">What the approver reads.</param>
/// <param name="Declined">What the borrower reads if it is false.</param>
internal sealed record UsualCheck(string Name, string Category, string Rule, string Holds, string Declined)
{
    public static IReadOnlyList<UsualCheck> All { get; } =
    [
        new("anyAge", "kyc", """{">=":[{"age":[{"var":"ID.birthdate"},{"var":"today"}]},18]}""",
            "The borrower is at least 18 years old.", "Borrowers must be at least 18 years old."),
        new("anyList", "kyc", """{"==":[{"var":"ID.aml_clear"},true]}""",
            "The borrower is not on a sanctions list.",
            "Your identity credential does not clear you of sanctions lists. Please see the office."),
        new("anyStanding", "community-membership", """{"==":[{"var":"ID.standing"},"GOOD"]}""",
            "The borrower is a member in good standing.",
            "Your membership is not in good standing. Please see the office."),
    ];

    public JsonNode RuleFor(string credentialId) =>
        JsonNode.Parse(Rule.Replace("ID.", $"{credentialId}.", StringComparison.Ordinal))!;
}
