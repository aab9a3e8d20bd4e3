using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Accounts.Social;
using Growr.Features.Core.Store;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>
/// Registers people with a code and a secret of their own, blocks them and lets them in again; <see cref="Invitations"/> come before. Who may do so to whom is
/// decided before; what is possible decides <see cref="UserLifecycle"/>.
/// </summary>
internal sealed class UserAccounts(
    AccountsStore store, AccountKeys keys, SecretHasher hasher, AttemptLimits doors, OneTimeCodes codes,
    DoneCommands commands, Func<TenantId, bool> isSuspended, TimeProvider clock, NodeFeatures features)
{
    /// <summary>Where users stand who belong to no organization.</summary>
    public static readonly TenantId NodeTenant = MembershipRules.Node;

    /// <summary>Stands for a contact whose key was lost. No message is sent to it, nor to a card number.</summary>
    public const string LostEmail = "unknown@lost.invalid";

    /// <inheritdoc cref="LostEmail"/>
    public static readonly string LostPhone = $"{CardNumber.Letter}?????????";

    internal IEnumerable<DepartureStep> DepartureSteps => features.All<DepartureStep>();

    internal IEnumerable<PasswordStep> PasswordSteps => features.All<PasswordStep>();

    /// <summary>Turns an invitation into an account with a secret. Unknown contacts and wrong codes are told alike.</summary>
    /// <param name="contact">Where the invitation went to.</param>
    /// <param name="types">Kinds of user that register in this way.</param>
    /// <param name="code">From the invitation.</param>
    /// <param name="secret">A password for an address, a PIN for a phone.</param>
    /// <param name="attempt">A repeat gets the same answer, although the code was used.</param>
    /// <param name="profile">Of an investor.</param>
    public async Task<Answer<User>> RegisterAsync(Contact contact, IReadOnlyCollection<UserType> types, string code, string secret, Attempt attempt, InvestorProfile? profile = null)
    {
        var proven = await ProveCodeAsync(contact, types, UserStep.Register, code, secret, attempt.From, attempt.Site);
        if (proven is Answer<UserRow>.Refused wrong) return await DoneByAsync(contact, attempt, wrong.Refusal);
        var invited = ((Answer<UserRow>.Granted)proven).Value;
        if (isSuspended(new TenantId(invited.TenantId))) return Suspension.Refusal;
        var secretHash = await HashAsync(new(invited.TenantId), invited.Id, secret);
        var used = await store.DoAsync<Answer<User>>(async db => await UseCodeAsync(db, invited, UserStep.Register, secretHash, attempt) switch
        {
            Answer<UserRow>.Refused no => no.Refusal,
            Answer<UserRow>.Granted { Value: var row } => Registered(row, profile),
            _ => throw new System.Diagnostics.UnreachableException(),
        });
        if (used is Answer<User>.Granted && contact.IsPhone) await SecretChosenAsync(invited, contact);
        // A copy of this request may have used the code while the secret was hashed.
        return used is Answer<User>.Refused late ? await DoneByAsync(contact, attempt, late.Refusal) : used;
    }

    public async Task<User?> FindAsync(ActorId id) =>
        (await store.ReadAsync(ShownColumns.Of(id), row => Shown(ShownColumns.Read(row)))).SingleOrDefault();

    /// <summary>The oldest account of a contact; null if there is none.</summary>
    public async Task<User?> FindAsync(Contact contact) => (await AllAsync(contact)).FirstOrDefault();

    /// <summary>The accounts of a contact in all organizations, oldest first.</summary>
    public async Task<List<User>> AllAsync(Contact contact) => (await RowsAsync(contact)).ConvertAll(Shown);

    internal Task<List<UserRow>> RowsAsync(Contact contact) =>
        store.DoAsync(db => db.OpenedBy(ContactHash(contact)).AsNoTracking().ToListAsync());

    /// <summary>The account that a contact has in an organization; null if there is none.</summary>
    public Task<User?> FindAsync(TenantId tenant, Contact contact) => store.DoAsync(async db =>
    {
        var (hash, waiting) = (ContactHash(contact), WaitingHash(tenant, contact));
        return await db.Users.AsNoTracking().SingleOrDefaultAsync(row => row.TenantId == tenant.Value
            && (row.ContactHash == hash || row.ContactHash == waiting)) is { } row ? Shown(row) : null;
    });

    /// <summary>The contact by which the owner of a phone number is known, as <see cref="TypedPhone.StoredForms"/> says; the number itself when nobody is.</summary>
    /// <param name="typed">As it was typed now.</param>
    /// <param name="country">Whose national numbers are meant; null when it is not known.</param>
    /// <returns>Null for what cannot be a number, unless somebody is known by it.</returns>
    /// <exception cref="RefusedError">VALIDATION: a mistyped card number.</exception>
    public async Task<Contact?> KnownAsync(string typed, string? country = null)
    {
        if (CardNumber.IsMeant(typed))
            return Input.Card(typed, "phone");
        var phone = Contact.Phone(typed, country);
        Contact[] forms = [.. TypedPhone.StoredForms(typed, phone?.Value).Select(Contact.Stored)];
        List<string> hashes = [.. forms.Select(ContactHash)];
        var found = await store.DoAsync(db => db.Users
            .Where(row => hashes.Contains(row.ContactHash) || hashes.Contains(row.SharedHash!))
            .Select(row => row.SharedHash ?? row.ContactHash).ToListAsync());
        return forms.Where((_, place) => found.Contains(hashes[place])).FirstOrDefault() ?? phone;
    }

    private User Registered(UserRow row, InvestorProfile? profile)
    {
        if (profile is not null) row.InvestorProfile = keys.Seal(row, "investor", JsonSerializer.Serialize(profile));
        return Shown(row);
    }

    /// <summary>Blocks a user or lets one in again. A block ends all sessions in the same stroke.</summary>
    public Task<Answer<(User User, IReadOnlyList<EntityId> Ended)>> StepAsync(ActorId id, UserStep step, string reason, CommandId command) =>
        store.DoAsync<Answer<(User, IReadOnlyList<EntityId>)>>(async db =>
        {
            if (await db.Users.FindAsync(id.Value) is not { } row) return new Refusal(Codes.NotFound, "No such user.");
            var taken = await commands.TakeAsync(db, command, step.ToString(), id.Value, reason);
            if (taken is Answer<bool>.Refused reused) return reused.Refusal;
            if (taken is Answer<bool>.Granted { Value: false } && row.LastCommand != command.Value)
            {
                if (UserLifecycle.After(row.Status, step) is not { } next) return Dropped(db, UserLifecycle.Impossible(row.Status, step));
                if (step == UserStep.Block) await Departure.EndAsync(db, this, row);
                (row.Status, row.StatusReason) = (next, keys.Seal(row, "reason", reason));
                row.Version++;
            }
            // Asked for by a repeated command, too: the first one may have been cut short before the sessions themselves were ended.
            var ended = step == UserStep.Block && row.Status == UserStatus.Blocked ? await Logins.EndAllAsync(db, row.Id, SessionEnd.UserBlocked, clock.GetUtcNow()) : [];
            return new Answer<(User, IReadOnlyList<EntityId>)>.Granted((Shown(row), ended));
        });

    /// <summary>Closes an account, as part of a unit of work.</summary>
    internal async Task LeaveAsync(AccountsDb db, UserRow row)
    {
        if (row.Membership is not null)
            await ErasedMembers.NoteAsync(db, keys, Shown(row), isErased: false);
        if (row.Status == UserStatus.Invited) row.Name = keys.Seal(row, "name", "");     // of who never came nothing was done
        row.Status = UserStatus.Left;
        await StripAsync(db, row);
    }

    /// <summary>Takes from a user whatever opens an account, the contact, and the borrowers an agent had.</summary>
    internal async Task StripAsync(AccountsDb db, UserRow row)
    {
        (row.Contact, row.ContactHash) = (keys.Seal(row, "contact", ""), keys.Lookup("nobody", row.Id));
        (row.SecretHash, row.TotpSecret, row.TotpPending, row.InvitationHash, row.InvitationExpiresAt, row.SignInExpiresAt, row.StatusReason, row.InvestorProfile) = (null, null, null, null, null, null, null, null);
        (row.ContactCodeHash, row.ContactCodeExpiresAt, row.SharedHash) = (null, null, null);
        (row.Profile, row.ConsentVersion, row.ConsentAt) = (null, null, null);
        (row.Membership, row.MemberNumberHash) = (null, null);
        row.Version++;
        foreach (var borrower in await db.Users.Where(one => one.AgentId == row.Id).ToListAsync()) Members.SetAgent(borrower, null);
        db.RecoveryCodes.RemoveRange(await db.RecoveryCodes.Where(one => one.UserId == row.Id).ToListAsync());
        db.SocialAccounts.RemoveRange(await db.SocialAccounts.Where(one => one.UserId == row.Id).ToListAsync());
        db.Dispatches.RemoveRange(await db.Dispatches
            .Where(one => one.UserId == row.Id || one.UserId.StartsWith(row.Id + DispatchRow.Beside)).ToListAsync());
        db.SentMessages.RemoveRange(await db.SentMessages.Where(one => one.UserId == row.Id).ToListAsync());
        foreach (var delete in features.All<ClosingStep>()) await delete(db, row.Id);
        db.Identities.RemoveRange(await db.Identities.Where(one => one.UserId == row.Id).ToListAsync());
    }

    /// <summary>A refusal in the middle of a unit of work: nothing of it is stored.</summary>
    internal static Refusal Dropped(AccountsDb db, Refusal refusal)
    {
        db.Drop();
        return refusal;
    }

    /// <summary>A card number that no other account has. The same account gets the same one again.</summary>
    internal async Task<Contact> NewCardAsync(AccountsDb db, string user)
    {
        for (var draw = 0; ; draw++)
        {
            var card = Contact.Stored(CardNumber.Of(keys.TokenSecret("card", $"{user}\0{draw}")));
            var hash = ContactHash(card);
            if (!await db.Users.AnyAsync(row => row.ContactHash == hash && row.Id != user))
                return card;
        }
    }

    internal string ContactHash(Contact contact) => ContactHash(keys, contact);

    internal static string ContactHash(AccountKeys keys, Contact contact) =>
        keys.Lookup(contact.ToString(), contact.Value);

    /// <summary>The unique hash of an account whose contact already had one in another organization.</summary>
    internal string WaitingHash(TenantId tenant, Contact contact) => WaitingHash(keys, tenant, contact);

    private static string WaitingHash(AccountKeys keys, TenantId tenant, Contact contact) =>
        keys.Lookup($"waiting {tenant} {contact}", contact.Value);

    /// <summary>
    /// Lets a contact find an account. If it is taken in another organization, a phone number is shared. An e-mail
    /// address waits until it is free.
    /// </summary>
    /// <returns>False if the account waits.</returns>
    internal bool Bind(UserRow row, Contact contact, bool isTaken) => BindWith(keys, row, contact, isTaken);

    internal static bool BindWith(AccountKeys keys, UserRow row, Contact contact, bool isTaken)
    {
        var hash = ContactHash(keys, contact);
        row.ContactHash = isTaken ? WaitingHash(keys, new TenantId(row.TenantId), contact) : hash;
        row.SharedHash = isTaken && contact.IsPhone ? hash : null;
        return (row.SharedHash ?? row.ContactHash) == hash;
    }

    internal bool Waits(UserRow row, Contact contact) => (row.SharedHash ?? row.ContactHash) != ContactHash(contact);

    /// <summary>The organizations of the other accounts that an account would meet at a contact.</summary>
    internal Task<List<string>> TakenInAsync(AccountsDb db, UserRow row, Contact contact)
    {
        var (hash, waiting) = (ContactHash(contact), WaitingHash(new TenantId(row.TenantId), contact));
        return db.Users.Where(one => one.ContactHash == hash || one.SharedHash == hash || one.ContactHash == waiting)
            .Where(one => one.Id != row.Id).Select(one => one.TenantId).ToListAsync();
    }

    /// <summary>
    /// Unlocks an account that has a new secret or contact. Signing in will try its PIN on the number's other accounts
    /// for free, so after three new PINs in a day each one counts there as a wrong try.
    /// </summary>
    internal async Task SecretChosenAsync(UserRow row, Contact contact)
    {
        await doors.ForgiveAsync(Door("login", contact, row));
        var others = (await RowsAsync(contact)).FindAll(one => one.Id != row.Id);
        if (others is []
            || await doors.TryAsync(Door("new PIN", contact), LockPolicy.Resend) is Answer<SecretLock>.Granted) return;
        foreach (var other in others) await doors.TryAsync(Door("login", contact, other), LockPolicy.Pin);
    }

    /// <summary>Each organization has its own, so that none learns of another's invitations.</summary>
    internal string ResendDoor(TenantId tenant, Contact contact) => Door($"resend {tenant}", contact);

    /// <summary>All doors of an account at its contact.</summary>
    internal IEnumerable<string> DoorsOf(UserRow row, Contact contact) =>
        ((string[])["login", "otp", "ask", "reset", PhoneCodes.MessageDoor, PhoneCodes.CodeDoor])
        .Select(purpose => Door(purpose, contact, row)).Append(ResendDoor(new TenantId(row.TenantId), contact));

    internal string Door(string purpose, Contact contact) => keys.Lookup($"{purpose} {contact}", contact.Value);

    /// <summary>Each account of a number has its own locks, so that no office can reset another's.</summary>
    internal string Door(string purpose, Contact contact, UserRow? row) =>
        Door(row is null || row.ContactHash == ContactHash(contact) ? purpose : $"{purpose} {row.TenantId}", contact);

    /// <summary>Where somebody who is signed in proves who he is.</summary>
    internal string ProofDoor(ActorId user) => keys.Lookup("proof", user.Value);

    /// <summary>Where he sets up another second factor.</summary>
    internal string SecondFactorDoor(ActorId user) => keys.Lookup("replace second factor", user.Value);

    internal Contact ContactOf(UserRow row) => Contact.Stored(keys.Open(row, "contact", row.Contact));

    internal User Shown(UserRow row)
    {
        var contact = keys.Open(row, "contact", row.Contact);
        var (isEmail, isCard) = (contact.Contains('@'), Contact.Stored(contact).IsCard);
        return new User(new ActorId(row.Id), new TenantId(row.TenantId), row.Type, row.Status, keys.Open(row, "name", row.Name),
            isEmail ? contact : null, isEmail || isCard || contact.Length == 0 ? null : contact, row.Locale, row.AgentId is { } agent ? new ActorId(agent) : null, row.IsRestricted, row.ProfileVersion)
        {
            CardNumber = isCard ? contact : null,
            StatusReason = row.StatusReason is { } reason ? keys.Open(row, "reason", reason) : null,
            CreatedAt = row.CreatedAt,
            LastLoginAt = row.LastLoginAt,
            InvitationEndsAt = row.Status == UserStatus.Invited ? row.InvitationExpiresAt : null,
            PinResetAt = row.PinResetAt,
            ConsentVersion = row.ConsentVersion,
            ConsentAt = row.ConsentAt,
            Membership = MembershipOf(row),
            Branch = row.Branch,
            WantsReminders = row.RemindersStoppedAt is null,
            SetUpBy = row.Type is UserType.OriginatorAdmin or UserType.OriginatorAgent
                ? AdminAccounts.SetUpBy(row)
                : [],
            AuditorSetUpBy = row.Type == UserType.Auditor ? AdminAccounts.SetUpBy(row) : [],
            FormerSetUps = row.FormerSetUps,
            Reset = row is { ResetBy: { } helper, ResetAt: { } resetAt } ? new(new(helper), resetAt) : null,
            IsOperator = row.IsOperator,
            HasOperatorRights = row.HasOperatorRights,
            InvestorProfile = row.InvestorProfile is { } profile ? JsonSerializer.Deserialize<InvestorProfile>(keys.Open(row, "investor", profile)) : null,
        };
    }

    /// <summary>What the organization's own list says of somebody; null for whoever was on none.</summary>
    internal Membership? MembershipOf(UserRow row) =>
        row.Membership is { } box ? JsonSerializer.Deserialize<Membership>(keys.Open(row, "membership", box)) : null;

    internal Task<string> HashAsync(TenantId tenant, string user, string secret) =>
        hasher.HashAsync(tenant, user, secret);

    /// <summary>Lets a secret that was just proven survive a move; see <see cref="SharedSecrets"/>.</summary>
    internal async Task RehashAsync(UserRow seen, string secret)
    {
        if (await hasher.RehashAsync(new(seen.TenantId), seen.Id, secret, seen.SecretHash!) is { } hash)
            await store.ChangeAsync(db => db.Users.Where(row => row.Id == seen.Id && row.SecretHash == seen.SecretHash)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.SecretHash, hash)));
    }

    /// <summary>
    /// Another code for who asked for one by his contact, as part of a unit of work: to register for who has not, for a new password for who has one. Null when that is
    /// nobody, or nobody may come in there now.
    /// </summary>
    internal async Task<UserRow?> RenewAsync(AccountsDb db, string contactHash, CommandId command)
    {
        if ((await db.OpenedBy(contactHash).ToListAsync()).Where(one => !isSuspended(new TenantId(one.TenantId)))
            .MinBy(one => one.Status != UserStatus.Invited) is not { } row) return null;
        var isInvited = UserLifecycle.After(row.Status, UserStep.Invite) is not null;
        if (!isInvited && (UserLifecycle.After(row.Status, UserStep.ResetPassword) is null || UserLifecycle.UsesPhone(row.Type) || row.SecretHash is null)) return null;
        (row.InvitationHash, row.InvitationExpiresAt) = (codes.Hash(EntityId.Of(new TenantId(row.TenantId), "users", row.Id), AskedCode(row, command)), clock.GetUtcNow() + (isInvited ? Invitation.Lifetime : PasswordCodeLifetime));
        row.Version++;
        return row;
    }

    /// <summary>
    /// The code somebody asked for himself. Anybody may try codes for a new password, so nobody counts them, or a stranger could use the tries up; such a code is too long to be
    /// guessed. With another password the same command makes another one.
    /// </summary>
    internal string AskedCode(UserRow row, CommandId command) => row.Status == UserStatus.Invited
        ? codes.Make(EntityId.Of(new TenantId(row.TenantId), "users", row.Id), command)
        : Convert.ToHexStringLower(keys.TokenSecret("new password", $"{row.Id}\0{command.Value}\0{row.SecretHash}").AsSpan(0, PasswordCodeBytes));

    /// <summary>Finds whom a code was sent to who is to choose a secret with it. Unknown contacts and wrong codes are told alike; each costs a try, but for a new password.</summary>
    internal async Task<Answer<UserRow>> ProveCodeAsync(
        Contact contact, IReadOnlyCollection<UserType> types, UserStep step, string code, string? secret, string? from,
        TenantId? site = null)
    {
        if (secret is not null && SecretFault(contact, secret) is { } fault) return fault;
        var rows = await RowsAsync(contact);
        if (step != UserStep.ResetPassword) return await ProveCodeAsync(contact, rows, MayUse, code, from);
        return WithCode(rows.Where(MayUse), code) is { } known ? known : WrongCode;

        bool MayUse(UserRow row) =>
            types.Contains(row.Type) && UserLifecycle.After(row.Status, step) is not null && row.MayEnter(site);
    }

    /// <summary>Finds the one among some accounts of a contact that a code was made for.</summary>
    internal Task<Answer<UserRow>> ProveCodeAsync(
        Contact contact, List<UserRow> rows, Func<UserRow, bool> mayUse, string code, string? from)
    {
        // A stranger shuts the door to his own network first, and not to who was sent the code.
        var networks = rows.DefaultIfEmpty().Select(DoorOf)
            .ToDictionary(door => door + keys.Lookup($"network {door}", from ?? ""));
        return doors.GuessAsync(networks.Keys, LockPolicy.Invitation, EverywhereAsync, _ => []);

        async Task<Answer<UserRow>?> EverywhereAsync(ICollection<string> open)
        {
            var answer = await doors.GuessAsync(open.Select(network => networks[network]),
                LockPolicy.InvitationEverywhere, CompareAsync, row => [DoorOf(row)], WrongCode);
            return answer is Answer<UserRow>.Refused { Refusal.Code: Codes.OtpInvalid } ? null : answer;
        }

        Task<Answer<UserRow>?> CompareAsync(ICollection<string> open) => Task.FromResult<Answer<UserRow>?>(
            WithCode(rows.Where(row => mayUse(row) && open.Contains(DoorOf(row))), code) is { } found
                ? new Answer<UserRow>.Granted(found)
                : null);

        string DoorOf(UserRow? row) => Door("otp", contact, row);
    }

    /// <summary>Takes a code that was proven, once, and the secret that was chosen with it, as part of a unit of work.</summary>
    internal async Task<Answer<UserRow>> UseCodeAsync(AccountsDb db, UserRow invited, UserStep step, string secretHash, Attempt attempt)
    {
        var row = await db.Users.FindAsync(invited.Id);
        if (row?.InvitationHash is null || row.InvitationHash != invited.InvitationHash) return CodeUsed;
        if (new Invitation(row.InvitationHash, row.InvitationExpiresAt!.Value).RefusalAt(clock.GetUtcNow()) is { } tooOld) return tooOld;
        if (UserLifecycle.After(row.Status, step) is not { } next) return UserLifecycle.Impossible(row.Status, step);
        (row.Status, row.SecretHash, row.InvitationHash, row.InvitationExpiresAt) = (next, secretHash, null, null);
        row.Version++;
        db.Commands.Add(new CommandRow { Id = attempt.Id, Digest = DigestOf(row), At = clock.GetUtcNow() });
        return row;
    }

    /// <summary>Who has just done the same with a code that is used now; the refusal for everybody else.</summary>
    internal async Task<Answer<User>> DoneByAsync(Contact contact, Attempt attempt, Refusal refusal)
    {
        if (refusal.Code != Codes.OtpInvalid) return refusal;
        var command = await store.DoAsync(async db => await db.Commands.FindAsync(attempt.Id));
        // Releases before 1.3.0 did not note the account.
        if (command is null || clock.GetUtcNow() >= command.At + Attempt.RepeatedWithin
            || (await RowsAsync(contact)).Find(row => command.Digest is "" || command.Digest == DigestOf(row))
                is not { } done)
            return refusal;
        await doors.ForgiveAsync(Door("otp", contact, done));
        return Shown(done);
    }

    // The commands outlive a deleted organization, so they must not contain the IDs of its people.
    private string DigestOf(UserRow row) => keys.Lookup("command", row.Id);

    // The same work is done for a contact that is unknown or has no code.
    private UserRow? WithCode(IEnumerable<UserRow> rows, string code) => rows.DefaultIfEmpty().FirstOrDefault(row =>
        OneTimeCodes.IsSame(row?.InvitationHash ?? NoHash,
            codes.Hash(EntityId.Of(new(row?.TenantId ?? NodeTenant.Value), "users", row?.Id ?? "nobody"), code)));

    internal UserRow Row(string id, UserType type, TenantId tenant, string name, Contact contact, string locale, UserStatus status)
    {
        var row = new UserRow { Id = id, TenantId = tenant.Value, Type = type, Status = status, Locale = locale, CreatedAt = clock.GetUtcNow(), Name = [], Contact = [], ContactHash = ContactHash(contact) };
        (row.Name, row.Contact) = (keys.Seal(row, "name", name), keys.Seal(row, "contact", contact.Value));
        return row;
    }

    /// <summary>A stranger who asks until nobody may ask for a day leaves a code in the mailbox that is good for as long.</summary>
    internal static readonly TimeSpan PasswordCodeLifetime = TimeSpan.FromDays(1);

    internal static readonly Refusal CodeUsed = new(Codes.OtpInvalid, "This code has already been used.");

    private static readonly Refusal WrongCode = new(Codes.OtpInvalid, "That code is wrong or has already been used.");

    private const int PasswordCodeBytes = 10;

    private static readonly string NoHash = new('-', OneTimeCodes.HashLength);

    internal static Refusal? SecretFault(Contact contact, string secret) =>
        contact.IsPhone ? SecretRules.PinFault(secret) : SecretRules.PasswordFault(secret, contact.Value);
}
