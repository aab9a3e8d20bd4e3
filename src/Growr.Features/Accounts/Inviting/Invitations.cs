using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>
/// Makes accounts for people who then register with a code. Where this node has a way to the person it sends the code there, and nobody
/// else learns it; elsewhere whoever invites hands it over. Who may invite whom is decided before.
/// </summary>
internal sealed class Invitations(AccountsStore store, AccountKeys keys, UserAccounts users, AttemptLimits doors, Outbox outbox, OneTimeCodes codes, TimeProvider clock)
{
    /// <summary>
    /// Makes an account for somebody, who then is a borrower of the agent, if an agent invites. Who has an account with somebody else here is invited all the same, as far as
    /// others can tell; see <see cref="UserAccounts.Bind"/>.
    /// </summary>
    /// <returns>The same for a repeated command. DUPLICATE when the contact is taken by somebody the inviter may know of.</returns>
    public async Task<Answer<Invited>> InviteAsync(
        UserType type, TenantId tenant, string name, Contact contact, string locale, ActorId by, TenantId from,
        CommandId command, ActorId? agent = null, bool mayKnowAll = false, bool isByKey = false, int branch = 0)
    {
        var id = keys.MadeBy("user", by, command);
        var channel = outbox.ChannelTo(contact);
        var subject = EntityId.Of(tenant, "users", id);
        var code = codes.Make(subject, command);
        var (hash, waiting) = (users.ContactHash(contact), users.WaitingHash(tenant, contact));
        // Investors belong to the node, so whoever invites one learns that somebody did before: some times a day, and then nothing.
        var door = tenant == MembershipRules.Node && !mayKnowAll ? keys.Lookup("known investors", from.Value) : null;
        if (door is not null && await doors.LookAsync(door, LockPolicy.KnownContacts) is { } often) return often;
        var answer = await store.DoAsync<Answer<Invited>>(async db =>
        {
            // A key shares its owner's command IDs, and must not get a code by repeating the owner's command.
            if (await db.Users.FindAsync(id) is { } same)
                return (same.ContactHash == hash || same.ContactHash == waiting) && same.Type == type && same.TenantId == tenant.Value
                    && (same.IsAddedByKey || !isByKey)
                    ? new Invited(users.Shown(same), channel is null ? code : null, channel)
                    : new Refusal(Codes.Conflict, "This command id was used for something else.");
            var row = users.Row(id, type, tenant, name, contact, locale, UserStatus.Invited);
            row.Branch = branch;
            var known = await users.TakenInAsync(db, row, contact);
            if (known.Exists(other => mayKnowAll || other == tenant.Value || other == from.Value))
                return type == UserType.Borrower ? SharedPhone : Known;
            users.Bind(row, contact, isTaken: known.Count > 0);
            // Wrong codes of an earlier invitation may have locked it.
            db.Locks.RemoveRange(await AttemptLimits.LocksOf(db, users.Door("otp", contact, row)).ToListAsync());
            (row.InvitationHash, row.InvitationExpiresAt) = (codes.Hash(subject, code), clock.GetUtcNow() + Invitation.Lifetime);
            row.AgentId = agent?.Value;
            row.IsAddedByKey = isByKey;
            await AdminAccounts.NoteAsync(db, row, mayKnowAll ? null : by, clock.GetUtcNow());
            db.Users.Add(row);
            if (channel is { } way) await outbox.AddAsync(db, row, way, from, command);
            return new Invited(users.Shown(row), channel is null ? code : null, channel);
        });
        if (door is not null && answer is Answer<Invited>.Refused { Refusal.Code: Codes.Duplicate }) await doors.TryAsync(door, LockPolicy.KnownContacts);
        if (answer is Answer<Invited>.Granted) outbox.Wake();
        return answer;
    }

    /// <inheritdoc cref="UserRow.IsAddedByKey"/>
    public Task<bool> IsAddedByKeyAsync(ActorId user) =>
        store.DoAsync(db => db.Users.AnyAsync(row => row.Id == user.Value && row.IsAddedByKey));

    /// <summary>The card number of the member whom a command invites.</summary>
    public Task<Contact> CardAsync(ActorId by, CommandId command) =>
        store.DoAsync(db => users.NewCardAsync(db, keys.MadeBy("user", by, command)));

    /// <summary>Whether somebody else is known by a contact than who is invited by this very command.</summary>
    public Task<bool> IsTakenAsync(Contact contact, ActorId by, CommandId command)
    {
        var (hash, id) = (users.ContactHash(contact), keys.MadeBy("user", by, command));
        return store.DoAsync(db => db.Users.AnyAsync(row => row.ContactHash == hash && row.Id != id));
    }

    /// <summary>A new code for somebody who has not registered; the old one is worth nothing any more.</summary>
    /// <returns>The same for a repeated command. RATE_LIMITED after three in a day.</returns>
    public async Task<Answer<Invited>> ResendAsync(User user, TenantId from, CommandId command, ActorId? by = null)
    {
        if (UserLifecycle.After(user.Status, UserStep.Invite) is null && user.SignsInWith is null) return UserLifecycle.Impossible(user.Status, UserStep.Invite);
        var contact = Contact.Stored(user.SignsInWith!);
        var subject = EntityId.Of(user.Tenant, "users", user.Id.Value);
        var (channel, code) = (outbox.ChannelTo(contact), codes.Make(subject, command));
        var hash = codes.Hash(subject, code);
        if (await store.DoAsync(db => db.Users.AnyAsync(row => row.Id == user.Id.Value && row.InvitationHash == hash))) return new Invited(user, channel is null ? code : null, channel);
        if (UserLifecycle.After(user.Status, UserStep.Invite) is null) return UserLifecycle.Impossible(user.Status, UserStep.Invite);
        var door = "";
        var answer = await doors.CountAsync(users.ResendDoor(user.Tenant, contact), LockPolicy.Resend, () => store.DoAsync<Answer<Invited>>(async db =>
        {
            var row = (await db.Users.FindAsync(user.Id.Value))!;
            if (UserLifecycle.After(row.Status, UserStep.Invite) is null) return UserLifecycle.Impossible(row.Status, UserStep.Invite);
            (row.InvitationHash, row.InvitationExpiresAt) = (hash, clock.GetUtcNow() + Invitation.Lifetime);
            if (users.Waits(row, contact))
                users.Bind(row, contact, await users.TakenInAsync(db, row, contact) is not []);
            door = users.Door("otp", contact, row);
            await AdminAccounts.NoteAsync(db, row, by, clock.GetUtcNow());
            row.Version++;
            if (channel is { } way) await outbox.AddAsync(db, row, way, from, command);
            return new Invited(users.Shown(row), channel is null ? code : null, channel);
        }));
        if (answer is not Answer<Invited>.Granted) return answer;
        // The lock was that of the old code; one of somebody else's account stays.
        await doors.ForgiveAsync(door);
        outbox.Wake();
        return answer;
    }

    /// <summary>
    /// Sends a new code to who was invited by a contact and has not registered, and one for a new password to who has one. Anybody may ask, so nobody learns whether somebody is
    /// there, and wrong codes of an invitation still count: once they shut its door only who invited opens it.
    /// </summary>
    /// <returns>Null when it is on its way, if to anybody. RATE_LIMITED after three in a day, RAIL_UNAVAILABLE where this node has no way there.</returns>
    public async Task<Refusal?> AskAsync(Contact contact, Attempt attempt)
    {
        if (outbox.ChannelTo(contact) is not { } channel)
            return new Refusal(Codes.RailUnavailable,
                "This node cannot send you a code. Ask the person who invited you for a new one.");
        if (await doors.LookAsync(attempt.Id, Repeat) is not null) return null;
        // Not the door of who invited: others could shut it.
        var asked = await doors.CountAsync<bool>(users.Door("ask", contact), LockPolicy.Resend, async () =>
        {
            await outbox.AskAsync(contact, channel, new CommandId(attempt.Id));
            return true;
        });
        if (asked is Answer<bool>.Refused often) return often.Refusal;
        await doors.TryAsync(attempt.Id, Repeat);
        return null;
    }

    /// <summary>One request whose answer was lost: sent again soon, it does nothing more.</summary>
    private static readonly LockPolicy Repeat = new(1, Attempt.RepeatedWithin, Attempt.RepeatedWithin, Codes.RateLimited, Codes.RateLimited);

    private static readonly Refusal Known = new(Codes.Duplicate,
        "There is already an account with this phone number or e-mail address.");

    private static readonly Refusal SharedPhone = new(Codes.Duplicate, "There is already an account with this phone "
        + "number. If two members share a phone, an admin adds the second as a member without a phone, with a card.");
}

/// <summary>A person who was invited and can now register.</summary>
/// <param name="User">The new account.</param>
/// <param name="Otp">The code to register with, if this node cannot send it: hand it over yourself. Null
/// otherwise.</param>
/// <param name="SentBy">How the code was sent; null if this node cannot send it.</param>
internal sealed record Invited(User User, string? Otp, Channel? SentBy) : IPersonalAnswer
{
    /// <summary>What a member without a phone gives as `phone`; null for others.</summary>
    public string? CardNumber => User.CardNumber;

    IPersonalAnswer IPersonalAnswer.WithoutPersonalData() =>
        this with { User = (User)((IPersonalAnswer)User).WithoutPersonalData() };

    public override string ToString() => $"invitation of {User}";
}
