namespace Growr.Features.Core;

/// <summary>What the audit log notes of a command whose arguments do not show what it has changed.</summary>
/// <param name="Target">The record that it is about.</param>
/// <param name="Reason">A code with its values; never what somebody typed.</param>
internal sealed record AuditNote(string Target, string? Reason = null)
{
    public const string Total = "TOTAL";

    public static AuditNote OfTotal(string target, Money before, Money after) =>
        new(target, $"{Total}_{before.ToDecimalString()}_{after.ToDecimalString()}_{after.Currency.Code}");
}
