using System.Text.Json.Serialization;

namespace Growr.Actors.Common;

/// <summary>An eligibility check that failed. It never contains the value of a claim.</summary>
/// <param name="Check">Number of the check among the 16 checks of an application.</param>
/// <param name="Code">Code of the failure, such as STATUS_UNAVAILABLE.</param>
/// <param name="Reason">What failed, with the ID of the credential in front, such as kyc: StatusNotGiven.</param>
public sealed record FailedCheck(int Check, string Code, string Reason)
{
    /// <summary>
    /// The credential that failed, by its `id` in the criteria; null if the check is about none, and in older loans.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? CredentialId { get; init; }

    /// <summary>The reason by itself, as a project's texts know it.</summary>
    [JsonIgnore]
    public string Cause => CredentialId is null ? Reason : Reason[$"{CredentialId}: ".Length..];

    public static FailedCheck Of(int check, string code, string? credentialId, string cause) =>
        new(check, code, credentialId is null ? cause : $"{credentialId}: {cause}") { CredentialId = credentialId };
}
