using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>
/// The commands about accounts of the last thirty days. One is noted in the unit of work that carries it out, so that neither is stored without the other; refusals are not noted,
/// they are decided anew.
/// </summary>
internal sealed class DoneCommands(AccountKeys keys, TimeProvider clock)
{
    /// <summary>Whether a command was carried out with this content. It notes nothing.</summary>
    public async Task<bool> HasAsync(AccountsDb db, CommandId command, params string?[] content) =>
        WasDone(db, await TakeAsync(db, command, content));

    /// <summary>The same for a change that is lost when its organization goes back to a backup.</summary>
    public async Task<bool> HasAsync(AccountsDb db, Call call, params string?[] content) =>
        WasDone(db, await TakeAsync(db, call, content));

    /// <summary>
    /// Takes a command whose change is lost when its organization goes back to a backup. This table stays as it is
    /// then, so what it has noted since that backup counts as not done.
    /// </summary>
    public Task<Answer<bool>> TakeAsync(AccountsDb db, Call call, params string?[] content) =>
        NoteAsync(db, call.Command, call.Node.FindOrganization(call.Tenant)?.GoingBack?.Lost, content);

    /// <summary>Looks whether a command was carried out; if not, it is noted with the unit of work.</summary>
    /// <param name="db">The unit of work.</param>
    /// <param name="command">Its id.</param>
    /// <param name="content">Everything it says.</param>
    /// <returns>Whether it was done before; CONFLICT when the id was used for something else.</returns>
    public Task<Answer<bool>> TakeAsync(AccountsDb db, CommandId command, params string?[] content) =>
        NoteAsync(db, command, lost: null, content);

    private static bool WasDone(AccountsDb db, Answer<bool> taken)
    {
        db.Drop();
        return taken is Answer<bool>.Granted { Value: true };
    }

    private async Task<Answer<bool>> NoteAsync(AccountsDb db, CommandId command, LostTime? lost, string?[] content)
    {
        var (now, digest) = (clock.GetUtcNow(), keys.Lookup("command", string.Join('\0', content.Select(part => part is null ? "-" : $"+{part}"))));
        if (await db.Commands.FindAsync(command.Value) is { } earlier)
        {
            if (now < earlier.At + CommandMemory.Kept && lost?.Has(earlier.At) != true)
                return earlier.Digest == digest
                    ? true
                    : new Refusal(Codes.Conflict, "This command id was used for something else.");
            (earlier.Digest, earlier.At) = (digest, now);
            return false;
        }
        var old = now - CommandMemory.Kept;
        db.AtStoring(() => db.Commands.Where(row => row.At <= old).ExecuteDeleteAsync());
        db.Commands.Add(new CommandRow { Id = command.Value, Digest = digest, At = now });
        return false;
    }
}
