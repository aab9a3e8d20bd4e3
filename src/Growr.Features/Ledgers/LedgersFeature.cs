using Growr.Actors.Marketplace.Ledgers;
using Growr.Node.Hosting;

namespace Growr.Features.Ledgers;

/// <summary>What investors themselves record of payments and refunds, and their warnings and yearly statements.
/// </summary>
internal sealed class LedgersFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Carried(LocalLedgers.Carry)
        .Entity<ToldWarnings, ReviewWarnings, IWarningEvent>(ToldWarnings.Kind).Messages(WarningWire.Types)
        .Events(Fate.GoesBack, ToldWarnings.Kind)
        .Service<LocalLedgers>().Service<WarningPost>().Job<WarningJob>().Exported<NotesFile>();
}
