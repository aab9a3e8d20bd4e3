using System.Collections.Concurrent;
using System.Text.Json;

namespace Growr.Features.Core.Repeats;

/// <summary>
/// Keeps a repeat from acting. A repeat is a command that its sender sends again under the same ID, usually because
/// the answer was lost. It can arrive days later, when somebody has undone the change.
/// <para>
/// A command that has succeeded gets a <see cref="CommandReceipt"/>, which is stored with its entry in the audit log.
/// Its repeat is answered by <see cref="Command{TAnswer}.RepeatAsync"/>. A command without a receipt was refused or
/// interrupted. It runs again, and each entity or table skips the part that it has already stored under that ID.
/// </para>
/// </summary>
// LIMIT: a command that stores its change without its ID or stamp acts again if the node crashed before the receipt, or
// if two cluster members run it at the same moment. docs/reference/api.md names those for which that makes a change.
internal sealed class RepeatGuard(CommandReceipts receipts)
{
    private readonly ConcurrentDictionary<string, Task> _running = [];

    /// <summary>Lets a repeat wait until the first request has ended, with its receipt if it gets one.</summary>
    public async Task<object?> InTurnAsync(string requestId, Func<Task<object?>> run, CancellationToken stop)
    {
        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        while (_running.GetOrAdd(requestId, turn.Task) is var running && running != turn.Task)
            await running.WaitAsync(stop);
        try
        {
            return await run();
        }
        finally
        {
            _running.TryRemove(requestId, out _);
            turn.SetResult();
        }
    }

    /// <exception cref="RefusedError">CONFLICT: the ID was used with other arguments.</exception>
    public async Task<object?> RunAsync(string receiptId, Call call, Func<Call, Task<object?>> run)
    {
        var digest = receipts.DigestOf(receiptId, call.Asked!);
        if (await receipts.FindAsync(receiptId) is { } receipt)
            return receipt.Digest == digest ? await RepeatAsync(call, receipt, run) : throw RefusedError.CommandReused;

        var onRepeat = UseCaseInfo.Of(call.Asked!.GetType()).OnRepeat
            ?? throw new InvalidOperationException($"{call.Asked} does not say how it is repeated.");
        var answer = await run(call with { Stamp = new(receiptId, digest) });
        var kept = onRepeat.Answer == Repeat.KeptAnswer ? JsonSerializer.Serialize(answer) : null;
        call.WithAudit.Add(CommandReceipts.Storing(new(receiptId, digest, call.Now, onRepeat.UsesId, kept)));
        return answer;
    }

    private static Task<object?> RepeatAsync(Call call, CommandReceipt receipt, Func<Call, Task<object?>> run)
    {
        var repeat = call with { Receipt = receipt };
        return receipt.UsesId ? RepeatedCommand.RunAsync(call.Command, () => run(repeat)) : run(repeat);
    }
}
