using static Growr.Actors.Identity.Record.CreditRecordEvents;

namespace Growr.Features.Credentials;

/// <summary>
/// A credit record goes back, but gets no consent again that was withdrawn or used up, and no deleted credential.
/// </summary>
internal static class RecordWithdrawals
{
    public static void CarryOver(MovingData data)
    {
        var granted = data.Events<ConsentGranted>().Select(one => (one.Entity, one.Event.ConsentId)).ToHashSet();
        var records = data.Events<RecordCreated>().Select(one => one.Entity).ToHashSet();
        data.Repeat<RecordUsed>((record, use) => use.ConsentId is { } id && granted.Contains((record, id)));
        data.Repeat<ConsentRevoked>((record, revoked) => granted.Contains((record, revoked.ConsentId)));
        data.Repeat<CredentialDeleted>((record, _) => records.Contains(record));
    }
}
