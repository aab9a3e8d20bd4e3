using Growr.Actors.Identity.Record;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Notifications;
using Growr.Features.Texts;

namespace Growr.Features.Network.Partners;

/// <summary>
/// A keeper holds its members' keys, and could sign consents to learn who went to a rival. So each answer about a
/// borrower is limited, noted in the record, and reported to the borrower, before it leaves.
/// </summary>
internal sealed class Disclosures(GrowrNode node, RecordNotes notes, UserAccounts users, TextQueue queue, Outbox outbox)
{
    public const int AnswersMax = 10;

    /// <summary>The purposes of uses that show no credential.</summary>
    public const string OfDebts = "debts", OfKey = "link to a partner";

    // By credit record, so that every answer to a partner is counted.
    private readonly KeyedLock _turns = new();

    /// <summary>Counts an answer, and tells the borrower who asked, once a day for each partner.</summary>
    /// <exception cref="RefusedError">LIMIT_EXCEEDED.</exception>
    public Task TakeAsync(EntityId record, PartnerRow asker, string method, string holder) =>
        _turns.RunAsync([record.Key], async () =>
        {
            var name = NameOf(asker.Did, method, holder);
            var now = node.Now;
            var recent = (await notes.FindAsync(record, Answered, name) ?? [])
                .FindAll(at => now - at < Answered.KeptFor);
            if (recent.Count >= AnswersMax)
                throw new RefusedError(Codes.LimitExceeded, "You have asked about this borrower too often in 30 days.");
            await notes.PutAsync(record, Answered, [.. recent, now], name);
            var day = node.Dates.DayAt(node.FindOrganization(record.Tenant)!);
            if (await users.FindAsync(new ActorId(record.Key)) is { } borrower)
                await queue.AddAsync(borrower, $"{asker.Did}:{day:O}", MessageKind.News,
                    TextOf(borrower, "sms.asked", asker));
            return true;
        });

    /// <summary>Notes a use that shows no credential. Showing credentials notes its own use.</summary>
    public async Task NoteAsync(EntityId record, PartnerRow asker, string purpose) =>
        (await node.Wallets.Send(new CreditRecordCommands.NoteUse(
            record, new(Ids.NewRandom()), ActorId.System, asker.Did, purpose, [], ConsentId: null))).OrThrow();

    /// <summary>A text message about a partner.</summary>
    public string TextOf(User borrower, string id, PartnerRow partner, string? code = null) =>
        PhoneTexts.Of(borrower.Locale).Message(id, outbox.NameOf(borrower.Tenant),
            [("partner", Gsm.Plain(partner.Name, PhoneTexts.ProjectMax)), ("otp", code)]);

    public static string NameOf(string partner, string method, string holder) => $"{partner} {method} {holder}";

    private static readonly NoteKind<List<DateTimeOffset>> Answered = new("answered", TimeSpan.FromDays(30));
}
