using System.Collections.Immutable;
using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>What is said of a user, until it is erased. Who may change it is decided before.</summary>
internal sealed class Profiles(AccountsStore store, AccountKeys keys, UserAccounts users, DoneCommands commands, TimeProvider clock)
{
    /// <summary>Somebody with what she said of herself; null when there is nobody.</summary>
    public Task<User?> OpenAsync(ActorId id) => store.DoAsync(async db => await db.Users.FindAsync(id.Value) is { } row ? Opened(row) : null);

    /// <summary>Changes what is said of somebody.</summary>
    /// <param name="id">Who.</param>
    /// <param name="change">What is new.</param>
    /// <param name="form">What the organization asks.</param>
    /// <param name="expectedVersion">Which version the change was made up on.</param>
    /// <param name="call">A repeat changes nothing.</param>
    /// <returns>The same for a repeated command. CONFLICT for another version.</returns>
    public Task<Answer<User>> UpdateAsync(ActorId id, ProfileChange change, ProfileForm? form, long expectedVersion, Call call) => store.DoAsync<Answer<User>>(async db =>
    {
        var (name, locale, now) = (change.Name, change.Locale, clock.GetUtcNow());
        if (await db.Users.FindAsync(id.Value) is not { Status: UserStatus.Invited or UserStatus.Active or UserStatus.Blocked } row) return NoUser;
        var taken = await commands.TakeAsync(db, call, ["update", id.Value, name, locale, $"{expectedVersion}", .. change.Further]);
        if (taken is Answer<bool>.Refused reused) return reused.Refusal;
        if (taken is Answer<bool>.Granted { Value: true }) return Opened(row);
        if (row.ProfileVersion != expectedVersion)
            return UserAccounts.Dropped(db, new Refusal(Codes.Conflict, $"This profile has changed and is now at "
                + $"version {row.ProfileVersion}. Read it again.") { Field = "expectedVersion" });
        if (name is not null) row.Name = keys.Seal(row, "name", name);
        row.Locale = locale ?? row.Locale;
        if (change.AgreesTo is { } text) (row.ConsentVersion, row.ConsentAt) = (text, now);
        if (ProfileRules.FaultOf(form, row.ConsentVersion, change.Answers, now.Year) is { } fault) return UserAccounts.Dropped(db, fault);
        if (!change.Answers.IsEmpty) row.Profile = keys.Seal(row, "profile", JsonSerializer.Serialize(ProfileRules.After(form, Answers(row), change.Answers)));
        row.ProfileVersion++;
        row.Version++;
        return Opened(row);
    });

    internal User Opened(UserRow row) => users.Shown(row) with { Profile = row.Type == UserType.Borrower ? Answers(row) : null };

    private ImmutableArray<ProfileAnswer> Answers(UserRow row) => row.Profile is { } said ? JsonSerializer.Deserialize<ImmutableArray<ProfileAnswer>>(keys.Open(row, "profile", said)) : [];

    /// <summary>Whether there is a password or a PIN by which somebody proves who he is.</summary>
    public Task<bool> HasSecretAsync(ActorId id) => store.DoAsync(async db => await db.Users.FindAsync(id.Value) is { SecretHash: not null });

    /// <summary>From now on nothing new begins with a person who is to be erased.</summary>
    public Task<Answer<User>> RestrictAsync(ActorId id) => store.DoAsync(db => SetRestrictedAsync(db, id, true));

    /// <summary>Ends the restriction of a person who has decided to stay.</summary>
    public Task<Answer<User>> UnrestrictAsync(Call call, ActorId id) => store.DoAsync<Answer<User>>(async db =>
        await call.HasActedAsync(db)
            ? users.Shown((await db.Users.FindAsync(id.Value))!)
            : await SetRestrictedAsync(db, id, false));

    private async Task<Answer<User>> SetRestrictedAsync(AccountsDb db, ActorId id, bool isRestricted)
    {
        if (await db.Users.FindAsync(id.Value) is not { } row) return NoUser;
        if (row.IsRestricted == isRestricted) return users.Shown(row);
        row.IsRestricted = isRestricted;
        row.Version++;
        return users.Shown(row);
    }

    /// <summary>Nothing here tells any more who somebody was; what names him is the id alone. Irreversible.</summary>
    /// <returns>When; the same for a repeated command. And sessions to be ended.</returns>
    public Task<Answer<(DateTimeOffset At, IReadOnlyList<EntityId> Ended)>> EraseAsync(ActorId id, CommandId command) => store.DoAsync<Answer<(DateTimeOffset, IReadOnlyList<EntityId>)>>(async db =>
    {
        if (await db.Users.FindAsync(id.Value) is not { } row) return NoUser;
        var taken = await commands.TakeAsync(db, command, "erase", id.Value);
        if (taken is Answer<bool>.Refused reused) return reused.Refusal;
        if (taken is Answer<bool>.Granted { Value: false })
        {
            if (row.Type == UserType.NodeOperator)
                return UserAccounts.Dropped(db,
                    new Refusal(Codes.IllegalState, "An operator's account cannot be erased."));
            if (UserLifecycle.After(row.Status, UserStep.Erase) is not { } next) return UserAccounts.Dropped(db, UserLifecycle.Impossible(row.Status, UserStep.Erase));
            if (await Members.IsLastAdminAsync(db, row)) return UserAccounts.Dropped(db, Members.LastAdmin);
            var contact = row.Status == UserStatus.Left ? null : users.ContactOf(row);
            foreach (var door in contact is null ? [] : users.DoorsOf(row, contact))
                db.Locks.RemoveRange(await AttemptLimits.LocksOf(db, door).ToListAsync());
            if (row.Type == UserType.Borrower)
                await ErasedMembers.NoteAsync(db, keys, users.Shown(row), isErased: true);
            (row.Status, row.ErasedAt, row.Name, row.AgentId, row.LastLoginAt, row.Locale) = (next, clock.GetUtcNow(), keys.Seal(row, "name", ""), null, null, "");
            row.Branch = OfficeLists.HeadOffice;
            await users.StripAsync(db, row);
        }
        var ended = await Logins.EndAllAsync(db, row.Id, SessionEnd.UserErased, clock.GetUtcNow());
        return new Answer<(DateTimeOffset, IReadOnlyList<EntityId>)>.Granted((DateTimeOffset.FromUnixTimeMilliseconds(row.ErasedAt!.Value.ToUnixTimeMilliseconds()), ended));
    });

    /// <summary>Starts or stops the caller's reminders by text message.</summary>
    public Task<User> SetRemindersAsync(Call call, bool areWanted) => store.DoAsync(async db =>
    {
        var row = (await db.Users.FindAsync(call.User.Value))!;
        if (!await call.HasActedAsync(db) && row.RemindersStoppedAt is null != areWanted)
            (row.RemindersStoppedAt, row.Version) = (areWanted ? null : clock.GetUtcNow(), row.Version + 1);
        return users.Shown(row);
    });

    private static readonly Refusal NoUser = new(Codes.NotFound, "No such user.");
}
