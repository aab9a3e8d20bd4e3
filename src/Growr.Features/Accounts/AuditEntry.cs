namespace Growr.Features.Accounts;

/// <summary>Something that was done, or refused.</summary>
/// <param name="Seq">Number of the entry, from 1 without gaps.</param>
/// <param name="At">When it happened.</param>
/// <param name="Actor">ID of the person who acted, or of the API key that was used.</param>
/// <param name="Action">The field of the API that was called, such as approveLoan.</param>
/// <param name="Target">ID of the person or record that was acted on; null if there is none.</param>
/// <param name="Reason">Reason, if the action takes one of a few; otherwise null. TOTAL_500.00_700.00_KES gives the old
/// and the new total of a transfer. REFUSALS_64 means that the person was refused 64 times in that minute, and that
/// not each refusal has its own entry.</param>
/// <param name="Outcome">DONE, FAILED, or the code of the refusal, such as FORBIDDEN.</param>
/// <param name="Hash">Hash of this entry together with the hash of the entry before.</param>
/// <param name="IsIntact">False if this entry was changed after it was written, or does not follow the one
/// before.</param>
internal sealed record AuditEntry(long Seq, DateTimeOffset At, string Actor, string Action, string? Target,
    string? Reason, string Outcome, string Hash, bool IsIntact)
{
    public static AuditEntry Of(AuditRow row, bool isIntact) =>
        new(row.Seq, row.At, row.Actor, row.Action, row.Target, row.Reason, row.Outcome, row.Hash, isIntact);
}
