using Growr.Features.Core.Store;

namespace Growr.Features.Accounts;

/// <summary>
/// For a command that sets a row which somebody else can set back. Its receipt is stored after its change, so a repeat
/// after a crash between the two would undo what was decided meanwhile.
/// </summary>
internal static class InterruptedCommands
{
    /// <summary>Whether the command has stored its change before. If not, this unit of work notes that it has.
    /// </summary>
    /// <exception cref="RefusedError">CONFLICT: the ID was used with other arguments.</exception>
    public static async Task<bool> HasActedAsync(this Call call, AccountsDb db)
    {
        var stamp = call.Stamp ?? throw new InvalidOperationException("Only a command with a receipt has a stamp.");
        var id = new CommandId($"stamp:{stamp.Id}");
        return (await call.Get<DoneCommands>().TakeAsync(db, id, stamp.Digest)).OrThrow();
    }
}
