using Growr.Actors.Identity.Record;
using Growr.Node.Custody;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Operating;

/// <summary>
/// Gives a restored node the credit records whose key was replaced after its backup. The old key is destroyed, so newer
/// keys bring what each such record contained under its new one.
/// </summary>
internal sealed class RepeatedMoves(GrowrNode node, ILogger<RepeatedMoves> log)
{
    /// <summary>The keys of a backup list the last move of each record, and a restore leaves those it needs.</summary>
    public const string ListName = "moved-records.json";

    public static IReadOnlyList<RecordMove> In(ICustody keys) => keys.Read<RecordMove[]>(ListName)?.Content ?? [];

    public Task RunAsync() => node.PersonKeys.Custody.WorkOffAsync(ListName, In(node.PersonKeys.Custody), async move =>
    {
        if (node.Tenancy.Deletions.Has(move.Record.Tenant)) return;
        node.Guard.RequireRunning(move.Record.Tenant);
        (await node.WalletMoves.RepeatAsync(move.Record, new($"move:{Ids.NewRandom()}"), move.Content)).OrThrow();
    }, (move, refused) => log.LogWarning(
        refused, "{Record} cannot take its newer key yet. The next start tries again.", move.Record));
}

/// <summary>The event that gave a credit record its present key.</summary>
internal sealed record RecordMove(EntityId Record, CreditRecordEvents.ContentReplaced Content);
