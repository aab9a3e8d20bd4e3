using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>
/// Takes over the members that an organization had before: each gets an account as by an invitation, and chooses a PIN
/// with a code whenever that is sent. People are known again by phone and member number, so the same list changes
/// nothing the second time.
/// </summary>
internal sealed class MemberImports(
    AccountsStore store,
    AccountKeys keys,
    UserAccounts users,
    Outbox outbox,
    OneTimeCodes codes,
    TimeProvider clock
)
{
    /// <summary>So many are taken in one unit of work.</summary>
    public const int AtOnce = 100;

    /// <summary>Looks what becomes of some people of a list, and makes it so unless it is a dry run.</summary>
    /// <param name="tenant">Whose members they are.</param>
    /// <param name="by">The admin who imports them, and could have listed a number of their own.</param>
    /// <param name="members">At most <see cref="AtOnce"/>, each with another phone and another number.</param>
    /// <param name="locale">The language new ones are spoken to in.</param>
    /// <param name="invites">Whether a code goes to whoever has not got one yet.</param>
    /// <param name="isDryRun">Whether nothing is stored.</param>
    /// <returns>What became of each, in their order.</returns>
    public async Task<List<MemberFate>> TakeAsync(
        TenantId tenant,
        ActorId by,
        IReadOnlyList<ImportedMember> members,
        string locale,
        bool invites,
        bool isDryRun
    )
    {
        var fates = await store.DoAsync(async db =>
        {
            var known = await KnownAsync(db, tenant, members);
            // Sharing a number raises the release that the data needs, which a dry run must not do.
            if (isDryRun)
                known.Taken.Clear();
            var found = new List<MemberFate>(members.Count);
            foreach (var member in members)
            {
                var (fate, row) = await TakeAsync(db, tenant, member, known, locale);
                if (fate.Outcome == MemberOutcome.New)
                    await AdminAccounts.NoteAsync(db, row!, by, clock.GetUtcNow());
                var isInvited = row is not null && invites && await InviteAsync(db, row, tenant);
                found.Add(row is null ? fate : fate with { User = users.Shown(row), IsInvited = isInvited });
            }
            if (!isDryRun)
                return found;
            db.Drop();
            return found.ConvertAll(one => one.Outcome == MemberOutcome.New ? one with { User = null } : one);
        });
        if (invites && !isDryRun)
            outbox.Wake();
        return fates;
    }

    /// <summary>Whether this node has a way to phones.</summary>
    public bool CanInvite => outbox.Has(Channel.Sms);

    /// <summary>By what a member number is found, however it is written: a spreadsheet turns 0012 into 12.</summary>
    public string? NumberHash(TenantId tenant, string? number) => NumberHash(keys.Of(tenant), tenant, number);

    public static string? NumberHash(OrganizationKeys keys, TenantId tenant, string? number) =>
        number is null || Canonical(number) is not { Length: > 0 } text
            ? null
            : keys.Lookup("member number", $"{tenant}\0{text}");

    public static string Canonical(string number) =>
        Reference.Canonical(number) is var text
        && text.TrimStart('0') is { Length: > 0 } digits
        && text.All(char.IsAsciiDigit)
            ? digits
            : text;

    public static string OtherPhone(string? number, string? phone) =>
        $"Member {number} is here with another phone number, {phone}. Correct the list, or change the number with "
            + "requestContactChange.";

    private async Task<(MemberFate Fate, UserRow? Row)> TakeAsync(
        AccountsDb db,
        TenantId tenant,
        ImportedMember member,
        Known known,
        string locale
    )
    {
        var number = NumberHash(tenant, member.Membership.Number);
        var numbered = number is null ? null : known.ByNumber.GetValueOrDefault(number);
        var row = member
            .Forms.Select(form => known.ByContact.GetValueOrDefault(users.ContactHash(form)))
            .Concat(member.Forms.Select(form => known.ByContact.GetValueOrDefault(users.WaitingHash(tenant, form))))
            .FirstOrDefault(one => one?.TenantId == tenant.Value);
        if (member.Phone is null || (row is not null && numbered is not null && users.ContactOf(numbered).IsCard))
            return await WithoutPhoneAsync();
        if (numbered is not null && numbered != row)
            return Refused("number", OtherPhone(member.Membership.Number, users.Shown(numbered).SignsInWith));
        if (row is null)
            return await IsErasedAsync(getsCard: false)
                ? (Erased, null)
                : (new MemberFate(MemberOutcome.New), Add(db, tenant, member, known, number, locale));
        if (OtherOwner(row, member, number) is not { } shared)
            return Complete(row, member, number);
        if (numbered is not null)
            return (shared, null);
        return member.Namesakes is null ? (shared with { HasNoPhone = true }, null) : await WithoutPhoneAsync();

        async Task<(MemberFate, UserRow?)> WithoutPhoneAsync()
        {
            if ((numbered ?? known.ById.GetValueOrDefault(member.Namesakes?.Same?.Value ?? "")) is { } same)
                return OtherName(same, member) is { } other ? (other, null) : Complete(same, member, number);
            if (await IsErasedAsync(getsCard: true))
                return (Erased, null);
            if (number is null && member.Namesakes!.Exist)
                return Refused("name", $"Somebody else is also called {member.Name}. A member without a phone then "
                    + $"needs a member number.");
            var id = Ids.NewRandom();
            var card = await users.NewCardAsync(db, id);
            var added = users.Row(id, UserType.Borrower, tenant, member.Name, card, locale, UserStatus.Invited);
            Note(added, member.Membership, number);
            db.Users.Add(added);
            return (new MemberFate(MemberOutcome.New) { HasNoPhone = true }, added);
        }

        async Task<bool> IsErasedAsync(bool getsCard) =>
            (known.Erased ??= await ErasedMembers.ReadAsync(db, keys, tenant)).Includes(member, getsCard);
    }

    /// <summary>The refusal if the account with a member's number has another name; otherwise null.</summary>
    private MemberFate? OtherName(UserRow row, ImportedMember member)
    {
        var owner = users.Shown(row).Name;
        var number = member.Membership.Number;
        return member.Names.DoubtOf(new(row.Id), owner, member.Name) switch
        {
            null => null,
            { Confirmation: null } => Fault("name", $"Member {number} is {owner}. Correct the number or the name."),
            var doubt => Question(doubt, number ?? "", owner, member),
        };
    }

    /// <summary>The refusal if the account with a member's phone number is somebody else's; otherwise null.</summary>
    private MemberFate? OtherOwner(UserRow row, ImportedMember member, string? number)
    {
        var (phone, owner) = (member.Phone!.Value, users.Shown(row).Name);
        if (row.Type != UserType.Borrower)
            return Fault("phone",
                $"{phone} belongs to somebody who works for the organization. Give the member's own phone number.");
        if (MembershipOf(row).Number is { } other && number is not null && row.MemberNumberHash != number)
            return Fault("number",
                $"{phone} belongs to member {other}. A member who shares a phone needs a card instead.");
        return member.Names.DoubtOf(new(row.Id), owner, member.Name) switch
        {
            null => null,
            { Confirmation: null } => Fault("name",
                $"{phone} belongs to {owner}. Correct the phone number, or write the name as it is here."),
            var doubt => Question(doubt, phone, owner, member),
        };
    }

    private (MemberFate, UserRow?) Complete(UserRow row, ImportedMember member, string? number)
    {
        var there = MembershipOf(row);
        var (after, hasCard) = (there.Or(member.Membership), users.ContactOf(row).IsCard);
        if (after == there)
            return (new MemberFate(MemberOutcome.Known) { HasNoPhone = hasCard }, row);
        Note(row, after, number ?? row.MemberNumberHash);
        row.Version++;
        return (new MemberFate(MemberOutcome.Completed) { HasNoPhone = hasCard }, row);
    }

    private UserRow Add(
        AccountsDb db,
        TenantId tenant,
        ImportedMember member,
        Known known,
        string? number,
        string locale
    )
    {
        var taken = member.Forms.FirstOrDefault(form => known.Taken.Contains(users.ContactHash(form)));
        var row = users.Row(
            Ids.NewRandom(),
            UserType.Borrower,
            tenant,
            member.Name,
            taken ?? member.Phone!,
            locale,
            UserStatus.Invited
        );
        users.Bind(row, taken ?? member.Phone!, isTaken: taken is not null);
        Note(row, member.Membership, number);
        db.Users.Add(row);
        return row;
    }

    private void Note(UserRow row, Membership membership, string? number) =>
        (row.Membership, row.MemberNumberHash) = (
            keys.Seal(row, "membership", JsonSerializer.Serialize(membership)),
            number
        );

    private Membership MembershipOf(UserRow row) => users.MembershipOf(row) ?? new Membership(null, null, null);

    private async Task<bool> InviteAsync(AccountsDb db, UserRow row, TenantId tenant)
    {
        if (row is not { Status: UserStatus.Invited, InvitationHash: null }
            || outbox.ChannelTo(users.ContactOf(row)) is not { } way)
            return false;
        var (subject, command) = (EntityId.Of(tenant, "users", row.Id), new CommandId($"import:{row.Id}"));
        (row.InvitationHash, row.InvitationExpiresAt) = (
            codes.Hash(subject, codes.Make(subject, command)),
            clock.GetUtcNow() + Invitation.Lifetime
        );
        row.Version++;
        await outbox.AddAsync(db, row, way, tenant, command);
        return true;
    }

    public Task<ErasedMembers> ErasedAsync(TenantId tenant) =>
        store.DoAsync(db => ErasedMembers.ReadAsync(db, keys, tenant));

    /// <summary>The members who have some numbers, however these are written.</summary>
    public Task<List<ActorId>> WithNumbersAsync(TenantId tenant, IEnumerable<string> numbers)
    {
        List<string> hashes = [.. numbers.Select(number => NumberHash(tenant, number)).OfType<string>()];
        return store.DoAsync(db => db.Users
            .Where(row => row.MemberNumberHash != null && EF.Parameter(hashes).Contains(row.MemberNumberHash))
            .Select(row => new ActorId(row.Id)).ToListAsync());
    }

    private async Task<Known> KnownAsync(AccountsDb db, TenantId tenant, IReadOnlyList<ImportedMember> members)
    {
        List<string> contacts =
        [
            .. members.SelectMany(one =>
                one.Forms.Select(users.ContactHash).Concat(one.Forms.Select(form => users.WaitingHash(tenant, form)))
            ),
        ];
        List<string> numbers = [.. members.Select(one => NumberHash(tenant, one.Membership.Number)).OfType<string>()];
        List<string> named = [.. members.Select(one => one.Namesakes?.Same?.Value).OfType<string>()];
        var rows = await db
            .Users.Where(row =>
                contacts.Contains(row.ContactHash) || contacts.Contains(row.SharedHash!)
                || (row.MemberNumberHash != null && numbers.Contains(row.MemberNumberHash)) || named.Contains(row.Id)
            )
            .ToListAsync();
        return new Known(
            rows.ToDictionary(row => row.ContactHash),
            [.. rows.Select(row => row.SharedHash ?? row.ContactHash)],
            rows.Where(row => row.MemberNumberHash is not null).ToDictionary(row => row.MemberNumberHash!),
            rows.ToDictionary(row => row.Id)
        );
    }

    /// <summary>The words of a name, whatever kind of space, dash or apostrophe is between them.</summary>
    internal static string[] Words(string name) =>
        string.Concat(TypedText.WithoutAccents(TypedText.Visible(name))
                .Select(c => char.IsWhiteSpace(c) || char.IsPunctuation(c) ? ' ' : char.ToLowerInvariant(c)))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>The words of a name in one order.</summary>
    internal static string NameKey(string name) => string.Join(' ', Words(name).Order(StringComparer.Ordinal));

    private static (MemberFate, UserRow?) Refused(string field, string message) => (Fault(field, message), null);

    private static MemberFate Fault(string field, string message) =>
        new(MemberOutcome.Refused, Refusal: new Refusal(Codes.Duplicate, message) { Field = field });

    private static MemberFate Question(NameDoubt doubt, string value, string owner, ImportedMember member) =>
        Fault("name", doubt.Message(value, owner, member.Name)) with { Confirmation = doubt.Confirmation };

    private static MemberFate Erased => new(MemberOutcome.Refused, Refusal: ErasedMembers.Refusal);

    private sealed record Known(
        Dictionary<string, UserRow> ByContact, HashSet<string> Taken, Dictionary<string, UserRow> ByNumber,
        Dictionary<string, UserRow> ById)
    {
        /// <summary>Read for the first new member.</summary>
        public ErasedMembers? Erased { get; set; }
    }
}
