using System.Data.Common;
using System.Text.Json;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;

namespace Growr.Features.Backups;

/// <summary>Reads and changes the <see cref="BackupRow"/>, which the members of a cluster share.</summary>
internal sealed class BackupStore(GrowrNode node, AccountsStore store)
{
    /// <summary>Begins a timeline in restored tables, and makes its first backup due.</summary>
    public static void NoteRestore(DbConnection tables, RestoreOrigin? origin)
    {
        if (tables.Scalar("""SELECT "State" FROM backups""") is not string stored)
            return;
        var state = BackupState.Parse(stored);
        tables.Run("""UPDATE backups SET "Requests" = "Requests" + 1, "State" = @p1""",
            JsonSerializer.Serialize(state with { History = state.History.Restored(origin), Damage = [] }));
    }

    public async Task<(BackupRow Row, BackupState State)> ReadAsync()
    {
        var row = await store.DoAsync(db => db.FindAsync<BackupRow>(BackupRow.OnlyId).AsTask()) ?? new();
        return (row, StateOf(row));
    }

    /// <summary>An operator can decide while a backup is being made, so each change applies to the newest state.
    /// </summary>
    public Task<BackupState> ChangeStateAsync(Func<BackupState, BackupState> change) => ChangeAsync(row =>
    {
        var changed = change(StateOf(row));
        row.State = JsonSerializer.Serialize(changed);
        return changed;
    });

    public Task<T> ChangeAsync<T>(Func<BackupRow, T> change) => store.DoAsync(async db => change(await RowAsync(db)));

    /// <summary>A command that has done this before does not bring its key back.</summary>
    public Task SetRecipientAsync(string recipient, Call? command) => store.DoAsync(async db =>
    {
        var row = await RowAsync(db);
        if (command is null || !await command.HasActedAsync(db))
            row.Recipient = recipient;
        return row;
    });

    private static async Task<BackupRow> RowAsync(AccountsDb db) =>
        await db.FindAsync<BackupRow>(BackupRow.OnlyId) ?? db.Add(new BackupRow()).Entity;

    private BackupState StateOf(BackupRow row) =>
        BackupState.Parse(row.State).In(node.Settings.Find<BackupSettings>()?.Place?.Name);
}
