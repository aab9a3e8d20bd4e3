using Growr.Actors.Books;
using Growr.Actors.Investing;

namespace Growr.Features.Ledgers;

/// <summary>The investors' notes in an export. In events, they are encrypted with a key of this node.</summary>
internal sealed class NotesFile(IntentGateway intents, LocalLedgers ledgers) : IExportedFile
{
    public string Name => "investor-notes.jsonl";

    public async IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books)
    {
        foreach (var place in books("funding", BookKeys.AllIntents, "intentId")
            .Concat(books("funding", IntentRows.AllWithLines, "intentId"))
            .Select(id => IntentGateway.IdOf(tenant, new IntentId(id))).Distinct())
            if (await intents.Find(place) is { } view)
                foreach (var (line, call) in ledgers.NotesOf(place, view))
                {
                    var id = view.Intents.LastOrDefault()?.Id ?? ProjectInvestor.WithoutContract(place);
                    yield return new { IntentId = id, Line = line, Call = call };
                }
    }
}
