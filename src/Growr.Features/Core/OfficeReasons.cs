namespace Growr.Features.Core;

/// <summary>
/// Seals typed reasons that belong to no borrower. They can still name people, and events keep them for good.
/// </summary>
internal static class OfficeReasons
{
    private const string Mark = "sealed:reason:", Field = "reason";

    /// <summary>The same box for the same text, as a repeated command needs.</summary>
    public static string SealReason(this AccountKeys keys, TenantId tenant, string text) =>
        Mark + keys.Of(tenant).SealAlike(tenant.Value, Field, text);

    /// <summary>A text that is not sealed stays as it is.</summary>
    public static string OpenReason(this AccountKeys keys, TenantId tenant, string text) =>
        IsSealed(text) ? keys.Of(tenant).OpenAlike(tenant.Value, Field, text[Mark.Length..]) : text;

    public static void Carry(Carrying carrying, string label, string box)
    {
        if (label == Field) carrying.Text(carrying.Tenant.Value, Field, box);
    }

    public static bool IsSealed(string text) => text.StartsWith(Mark, StringComparison.Ordinal);
}
