using System.Security.Cryptography;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Accounts.Social;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>
/// Another phone number or address for somebody who lost hers: a code that is sent there shows that she has it, and whoever still reads the old one hears of it before. Who may
/// ask for whom is decided before.
/// </summary>
internal sealed class ContactChanges(AccountsStore store, AccountKeys keys, UserAccounts users, AttemptLimits doors, Outbox outbox, OneTimeCodes codes, DoneCommands commands, TimeProvider clock)
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);

    /// <summary>Sends a code to the new contact; one that this person was sent before is worth nothing any more.</summary>
    /// <returns>The same for a repeated command. RATE_LIMITED after three in a day, RAIL_UNAVAILABLE when it was not taken.</returns>
    public async Task<Answer<ContactCode>> AskAsync(User user, Contact contact, CommandId command)
    {
        if (UserLifecycle.After(user.Status, UserStep.ChangeContact) is null) return UserLifecycle.Impossible(user.Status, UserStep.ChangeContact);
        var (channel, code) = (outbox.ChannelTo(contact), codes.Make(SubjectOf(user), command));
        var hash = HashOf(user, contact, code);
        if (await store.DoAsync(db => db.Users.Where(row => row.Id == user.Id.Value && row.ContactCodeHash == hash).Select(row => row.ContactCodeExpiresAt).SingleOrDefaultAsync()) is { } until)
            return new ContactCode(user, until, channel is null ? code : null, channel);
        var asked = await doors.CountAsync(keys.Lookup("contact message", user.Id.Value), LockPolicy.Resend, () => SendAsync(user, contact, channel, code, hash));
        // The lock was that of the old code.
        if (asked is Answer<ContactCode>.Granted) await doors.ForgiveAsync(CodeDoor(user));
        return asked;
    }

    private async Task<Answer<ContactCode>> SendAsync(User user, Contact contact, Channel? channel, string code, string hash)
    {
        try
        {
            await SendAsync(user, contact, way => Letter.NewContact(way, user.Locale, outbox.NameOf(user.Tenant), code),
                $"{user.Id}-{hash[..16]}");
            await WarnAsync(user, $"{user.Id}-{hash[16..32]}");
        }
        catch (UndeliveredException undelivered)
        {
            return new Refusal(Codes.RailUnavailable, "The message with the code could not be sent. Check the new "
                + "phone number or e-mail address.") { Retryable = !undelivered.IsFinal };
        }
        return await store.DoAsync(async db =>
        {
            var (row, expiresAt) = ((await db.Users.FindAsync(user.Id.Value))!, clock.GetUtcNow() + Lifetime);
            (row.ContactCodeHash, row.ContactCodeExpiresAt) = (hash, expiresAt);
            row.Version++;
            return new ContactCode(user, expiresAt, channel is null ? code : null, channel);
        });
    }

    /// <summary>Takes the code, and with it the new contact. All sessions end, accounts elsewhere open this one no more, and what a new PIN does not open for a day stays shut as long.</summary>
    /// <returns>Who it is, and the sessions to be ended; the same for a repeated command. DUPLICATE when somebody else is known by that contact.</returns>
    public async Task<Answer<(User User, IReadOnlyList<EntityId> Ended)>> ChangeAsync(
        User user, Contact contact, string code, CommandId command, Caller? by = null)
    {
        // Where the node sends no messages whoever asks sees the code himself, and could ask for many contacts whether somebody has them.
        var (door, known) = (CodeDoor(user), keys.Lookup("known contacts", user.Tenant.Value));
        if (await doors.LookAsync(known, LockPolicy.KnownContacts) is { } often) return often;
        var changed = await doors.GuessAsync(door, LockPolicy.SignInCode, () => store.DoAsync<Answer<(User, IReadOnlyList<EntityId>)>?>(async db =>
        {
            var (row, now) = ((await db.Users.FindAsync(user.Id.Value))!, clock.GetUtcNow());
            var taken = await commands.TakeAsync(db, command, "contact", row.Id, contact.Value);
            if (taken is Answer<bool>.Refused reused) return reused.Refusal;
            if (taken is Answer<bool>.Granted { Value: true }) return new Answer<(User, IReadOnlyList<EntityId>)>.Granted((users.Shown(row), await Logins.EndedAsync(db, row.Id, SessionEnd.ContactChanged)));
            if (UserLifecycle.After(row.Status, UserStep.ChangeContact) is null) return UserAccounts.Dropped(db, UserLifecycle.Impossible(row.Status, UserStep.ChangeContact));
            if (now >= row.ContactCodeExpiresAt || !OneTimeCodes.IsSame(row.ContactCodeHash ?? "", HashOf(user, contact, code)))
            {
                db.Drop();
                return null;
            }
            var others = await users.TakenInAsync(db, row, contact);
            if (others.Contains(row.TenantId) || !users.Bind(row, contact, isTaken: others.Count > 0))
                return UserAccounts.Dropped(db,
                    new Refusal(Codes.Duplicate, "Another account already uses this phone number or e-mail address."));
            (row.Contact, row.PinResetAt) = (keys.Seal(row, "contact", contact.Value), now);
            (row.ContactCodeHash, row.ContactCodeExpiresAt) = (null, null);
            // Codes that went to the old one.
            (row.InvitationHash, row.InvitationExpiresAt, row.SignInExpiresAt) = (null, null, null);
            db.SocialAccounts.RemoveRange(await db.SocialAccounts.Where(one => one.UserId == row.Id).ToListAsync());
            // Only who has a password is sent a code for another one.
            row.SecretHash ??=
                await users.HashAsync(user.Tenant, row.Id, RandomNumberGenerator.GetHexString(SecretLength));
            await AdminAccounts.NoteResetAsync(db, row, by, now);
            row.Version++;
            return new Answer<(User, IReadOnlyList<EntityId>)>.Granted((users.Shown(row), await Logins.EndAllAsync(db, row.Id, SessionEnd.ContactChanged, now)));
        }));
        if (changed is Answer<(User, IReadOnlyList<EntityId>)>.Refused { Refusal.Code: Codes.Duplicate }) await doors.TryAsync(known, LockPolicy.KnownContacts);
        if (changed is not Answer<(User, IReadOnlyList<EntityId>)>.Granted) return changed;
        if ((await users.RowsAsync(contact)).Find(row => row.Id == user.Id.Value) is { } moved)
            await users.SecretChosenAsync(moved, contact);
        return changed;
    }

    /// <summary>Tells the old contact, unless nobody is there any more, which is mostly why there is another one.</summary>
    private async Task WarnAsync(User user, string id)
    {
        var former = Contact.Stored(user.SignsInWith!);
        var from = outbox.NameOf(user.Tenant);
        try { await SendAsync(user, former, way => Letter.FormerContact(way, user.Locale, from), id); }
        catch (UndeliveredException gone) when (gone.IsFinal) { }
    }

    private async Task SendAsync(User user, Contact to, Func<Channel, Letter> letter, string id)
    {
        if (outbox.ChannelTo(to) is not { } channel) return;
        var sender = await outbox.SenderOfAsync(user.Tenant, channel);
        await outbox.SendNowAsync(to, letter(channel) with { From = sender }, id, payer: user.Tenant);
    }

    private string CodeDoor(User user) => keys.Lookup("contact code", user.Id.Value);

    /// <summary>The code counts for this contact alone.</summary>
    private string HashOf(User user, Contact contact, string code) => codes.Hash(SubjectOf(user), $"{code.Trim()} {contact.Value}");

    private static EntityId SubjectOf(User user) => EntityId.Of(user.Tenant, "users", user.Id.Value);

    private const int SecretLength = 32;
}

/// <summary>A code was sent to a person's new phone number or e-mail address.</summary>
/// <param name="User">The person whose contact changes.</param>
/// <param name="ExpiresAt">When the code expires.</param>
/// <param name="Otp">The code, if this node cannot send it: hand it over yourself. Null otherwise.</param>
/// <param name="SentBy">How the code was sent; null if this node cannot send it.</param>
internal sealed record ContactCode(User User, DateTimeOffset ExpiresAt, string? Otp, Channel? SentBy)
{
    public override string ToString() => "code for another contact";
}
