using Growr.Actors.Books;
using Growr.Actors.Investing;

namespace Growr.Features.Investing;

/// <summary>The intents in an export. In events, what investors wrote is encrypted with a key of this node.</summary>
internal sealed class IntentsFile(IntentGateway intents, IntentDesk desk) : IExportedFile
{
    public string Name => "intents.jsonl";

    public async IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books)
    {
        foreach (var id in books("funding", BookKeys.AllIntents, "intentId"))
            if (await intents.Find(tenant, new IntentId(id)) is { } intent)
                yield return await desk.ShownAsync(ActorId.System, tenant, intent);
    }
}
