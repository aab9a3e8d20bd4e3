namespace Growr.Node.Running;

/// <summary>A check that failed.</summary>
/// <param name="Check">Number of the check, 1 to 16.</param>
/// <param name="Code">Code of the failure, the same in every language.</param>
/// <param name="CredentialId">The credential that failed, by its `id` in the criteria; null if the check is about
/// none.</param>
/// <param name="Words">What is wrong, in the project's own words if it has some.</param>
internal sealed record ExplainedCheck(int Check, string Code, string? CredentialId, string Words);
