using System.Security.Cryptography;
using System.Text.Json;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Backups;

/// <summary>Reads and changes the <see cref="CopyRow"/> of each organization.</summary>
internal sealed class CopyStore(GrowrNode node, AccountsStore store, AccountKeys keys)
{
    private const string Field = "copies";

    public Task<List<TenantId>> OwnersAsync() =>
        store.DoAsync(db => db.Set<CopyRow>().Select(row => new TenantId(row.TenantId)).ToListAsync());

    public Task<List<string>> IdsAsync() => store.DoAsync(db => db.Set<CopyRow>().Select(row => row.Id).ToListAsync());

    /// <summary>Null for an organization that has not asked for copies.</summary>
    public Task<CopyPlan?> FindAsync(TenantId tenant) => store.DoAsync(async db =>
        await db.FindAsync<CopyRow>(tenant.Value) is { } row && node.FindOrganization(tenant) is { } organization
            ? new CopyPlan(organization, row, DestinationOf(row), StateOf(row),
                node.Settings.Find<BackupSettings>()?.Every ?? BackupSettings.UsualEvery)
            : null);

    public async Task SetAsync(AccountsDb db, TenantId tenant, CopyDestination destination)
    {
        var row = await db.FindAsync<CopyRow>(tenant.Value);
        if (row is not null && DestinationOf(row) is var before && before.Recipient == destination.Recipient)
            destination = destination with { KeyEnding = destination.KeyEnding ?? before.KeyEnding };
        var id = RandomNumberGenerator.GetHexString(BackupName.IdChars, lowercase: true);
        row ??= db.Add(new CopyRow { TenantId = tenant.Value, Id = id }).Entity;
        row.Destination = keys.Seal(row, Field, JsonSerializer.Serialize(destination));
        row.Requests++;
    }

    public static async Task RemoveAsync(AccountsDb db, TenantId tenant)
    {
        if (await db.FindAsync<CopyRow>(tenant.Value) is { } row)
            db.Remove(row);
    }

    public Task RequestAsync(TenantId tenant) => store.DoAsync(async db =>
        await db.FindAsync<CopyRow>(tenant.Value) is { } row ? ++row.Requests : 0);

    /// <exception cref="RefusedError">NOT_FOUND: these copies were turned off, even if others have begun.</exception>
    public Task<BackupState> ChangeStateAsync(CopyRow of, Func<BackupState, BackupState> change) =>
        store.DoAsync(async db =>
        {
            if (await db.FindAsync<CopyRow>(of.TenantId) is not { } row || row.Id != of.Id)
                throw RefusedError.NotFound("Your organization gets no copies.");
            var changed = change(StateOf(row));
            row.State = JsonSerializer.Serialize(changed);
            return changed;
        });

    /// <summary>A new data key also makes a copy due, because the earlier ones lose their keys.</summary>
    public static async Task EncryptAgainAsync(AccountsDb db, AccountKeys keys, TenantId tenant)
    {
        if (await db.FindAsync<CopyRow>(tenant.Value) is not { } row)
            return;
        row.Destination = keys.Seal(row, Field, keys.Open(row, Field, row.Destination));
        row.Requests++;
    }

    private CopyDestination DestinationOf(CopyRow row) =>
        JsonSerializer.Deserialize<CopyDestination>(keys.Open(row, Field, row.Destination))!;

    private BackupState StateOf(CopyRow row) => BackupState.Parse(row.State).In($"{DestinationOf(row).Address()}");
}
