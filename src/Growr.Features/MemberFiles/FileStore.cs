using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Registers;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.MemberFiles;

/// <summary>Reads, writes and destroys files. Who may do so is decided before.</summary>
/// <remarks>
/// Each attachment has its own key, so retention seals a few bytes again instead of a scan, and a differential backup
/// stays small.
/// </remarks>
internal sealed class FileStore(GrowrNode node, AccountsStore store, AccountKeys keys) : IIdNumbers
{
    // Protects each member's file and its key.
    private readonly KeyedLock _members = new();

    public static Refusal NumberIsTaken(string field) =>
        new(Codes.Duplicate, "Another member has this ID number. Compare it with the document.") { Field = field };

    /// <summary>Runs the only change of a member's files. Custody is not part of the database's transactions.</summary>
    public Task<T> InTurnAsync<T>(ActorId member, Func<Task<T>> work) => _members.RunAsync([member.Value], work);

    /// <summary>Null if there is none, or its time is over.</summary>
    public async Task<FileRow?> FindAsync(string id) =>
        await store.DoAsync(async db => await db.Files.FindAsync(id)) is { } row && !(row.DueAt <= node.Now)
            ? row
            : null;

    /// <inheritdoc cref="FindAsync"/>
    public async Task<FileContent?> OpenAsync(string id) => (await FindAsync(id))?.Open(node.PersonKeys);

    /// <summary>Streams an organization's own files, or its retained ones.</summary>
    public async IAsyncEnumerable<(FileRow Row, FileContent Content)> AllAsync(TenantId tenant, bool areRetained)
    {
        var ids = await store.DoAsync(db => db.Files
            .Where(row => row.TenantId == tenant.Value && (row.RetainedUntil != null) == areRetained)
            .OrderBy(row => row.Id).Select(row => row.Id).ToListAsync());
        foreach (var id in ids)
            if (await FindAsync(id) is { } row && row.Open(node.PersonKeys) is { } content)
                yield return (row, content);
    }

    public async Task<ActorId?> OwnerAsync(TenantId tenant, string idNumber)
    {
        var hash = HashOf(keys.Of(tenant), tenant, idNumber);
        return await store.DoAsync(db => db.Files.Where(row => row.TenantId == tenant.Value && row.IdHash == hash)
            .Select(row => row.UserId).FirstOrDefaultAsync()) is { } owner ? new ActorId(owner) : null;
    }

    /// <summary>Fills the gaps in a member's details, and returns those that the file had before.</summary>
    public Task<FileDetails> CompleteAsync(User member, FileDetails more, bool isDryRun) =>
        InTurnAsync(member.Id, async () =>
        {
            var file = await OpenAsync(FileRow.OwnId(member.Id)) ?? FileContent.Empty;
            var details = file.Details.Or(more);
            if (details != file.Details && !isDryRun)
                await WriteAsync(member, file with { Details = details, Version = file.Version + 1 });
            return file.Details;
        });

    /// <summary>Stores a file in its member's turn.</summary>
    /// <param name="member">Whose it is.</param>
    /// <param name="content">All that it has.</param>
    /// <param name="beside">Changes its attachments in the same transaction.</param>
    /// <param name="retainedUntil">Null for the member's own file.</param>
    /// <exception cref="RefusedError">NOT_FOUND: the member is gone. DUPLICATE: the ID number is taken.</exception>
    public async Task WriteAsync(
        User member, FileContent content, Action<AccountsDb>? beside = null, DateOnly? retainedUntil = null)
    {
        var id = retainedUntil is null ? FileRow.OwnId(member.Id) : FileRow.RetainedId(member.Id);
        var hash = retainedUntil is null && content.Details.IdNumber is { } number
            ? HashOf(keys.Of(member.Tenant), member.Tenant, number)
            : null;
        // Before a key is made. The unique index decides between two that come at once.
        await store.DoAsync(RequireFreeNumberAsync);
        var before = await store.DoAsync(async db => await db.Files.FindAsync(id));
        using var present = before?.DueAt <= node.Now ? null : before?.KeyIn(node.PersonKeys);
        if (before is not null && present is null)
            await DestroyAsync(member.Tenant, id);
        // After a new data key, a thief may know the file's old one. That stays in custody for older backups.
        var dataKey = node.PersonKeys.Ring.NewestOf(member.Tenant);
        using var key = (before?.DataKeyId == dataKey ? present : null) ?? node.PersonKeys.Add(member.Tenant, new(id));
        await store.DoAsync(async db =>
        {
            if (await db.Users.FindAsync(member.Id.Value)
                is not { Status: not (UserStatus.Erased or UserStatus.Left) } user)
                throw MemberAccess.NoSuchUser;
            await RequireFreeNumberAsync(db);
            var row = await db.Files.FindAsync(id);
            // The turn does not hold back the former home of the organization.
            if (row?.Version != (present is null ? null : before!.Version))
                throw Changed;
            row ??= db.Files.Add(new() { Id = id, TenantId = user.TenantId, UserId = user.Id }).Entity;
            row.Seal(key, content);
            row.DataKeyId = dataKey;
            row.IdHash = hash;
            row.RetainedUntil = retainedUntil;
            row.DueAt = retainedUntil is { } day ? StartOf(member.Tenant, day) : null;
            row.Version++;
            // An erasure at the same moment conflicts with this, so it cannot miss the file.
            user.Version++;
            beside?.Invoke(db);
            return true;
        });

        async Task<bool> RequireFreeNumberAsync(AccountsDb db) => hash is not null
            && await db.Files.AnyAsync(one => one.TenantId == member.Tenant.Value && one.IdHash == hash && one.Id != id)
                ? throw new RefusedError(NumberIsTaken("details.idNumber"))
                : true;
    }

    public static RefusedError Changed =>
        new(Codes.Conflict, "This file was changed since you read it. Read it again, then repeat your change.");

    /// <summary>The key goes first, so that a row is left to show that this was cut short.</summary>
    public Task DestroyAsync(TenantId tenant, string id)
    {
        node.PersonKeys.DestroyAll(tenant, new(id));
        return store.ChangeAsync(async db =>
        {
            await db.Attachments.Where(row => row.FileId == id).ExecuteDeleteAsync();
            await db.Files.Where(row => row.Id == id).ExecuteDeleteAsync();
        });
    }

    /// <summary>Destroys the files whose time is over, and those of closed accounts.</summary>
    public async Task DestroyDueAsync(TenantId tenant)
    {
        var now = node.Now;
        foreach (var due in await store.DoAsync(db => db.Files.Where(row => row.DueAt <= now)
            .Where(row => row.TenantId == tenant.Value).Select(row => new { row.Id, row.UserId }).ToListAsync()))
            await InTurnAsync(new(due.UserId), async () =>
            {
                if (await FindAsync(due.Id) is null)
                    await DestroyAsync(tenant, due.Id);
                return true;
            });
    }

    /// <summary>Ends a file in the transaction that closes its account, which cannot destroy a key.</summary>
    public static async Task CloseAsync(AccountsDb db, string user)
    {
        if (await db.Files.FindAsync(FileRow.OwnId(new(user))) is not { } row)
            return;
        row.IdHash = null;
        row.DueAt = DateTimeOffset.UnixEpoch;
        row.Version++;
    }

    public static void Carry(Carrying carrying) => carrying.Rehash(
        FileRow.Table, nameof(FileRow.IdHash),
        carrying.Rows<FileRow>(rows => rows.Where(row => row.IdHash != null))
            .Select(row => row.Open(carrying.Data.Custody)?.Details.IdNumber).OfType<string>(),
        (own, number) => HashOf(own, carrying.Tenant, number));

    private static string HashOf(OrganizationKeys keys, TenantId tenant, string idNumber) =>
        keys.Lookup("id number", $"{tenant}\0{MemberImports.Canonical(idNumber)}");

    private DateTimeOffset StartOf(TenantId tenant, DateOnly day)
    {
        var zone = TimeZoneInfo.FindSystemTimeZoneById(node.FindOrganization(tenant)!.TimeZone);
        return new DateTimeOffset(day, default, zone.GetUtcOffset(day.ToDateTime(default))).ToUniversalTime();
    }
}
