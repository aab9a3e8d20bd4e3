using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Node.Lists;

/// <summary>Reads loans from the journal alone, a few at a time.</summary>
internal static class LoanReplay
{
    /// <returns>The loans that have events after an offset, and the offset of the last event.</returns>
    public static (HashSet<EntityId> Loans, long Newest) ChangedAfter(
        JournalReader journal, TenantId tenant, long offset, Action<StoredEvent>? other = null)
    {
        var loans = new HashSet<EntityId>();
        for (var count = EventsPerRead; count == EventsPerRead;)
        {
            var events = journal.Read(tenant, offset, EventsPerRead);
            foreach (var stored in events)
            {
                if (stored.Entity.Kind == EntityKinds.Loans)
                    loans.Add(stored.Entity);
                else
                    other?.Invoke(stored);
                offset = stored.Offset;
            }
            count = events.Count;
        }
        return (loans, offset);
    }

    /// <summary>Those that had an event at an offset, as they were then.</summary>
    public static IEnumerable<Loan> At(JournalReader journal, IEnumerable<EntityId> loans, long offset) =>
        from some in loans.Chunk(LoansPerRead)
        from life in journal.ReadOf(some, offset).GroupBy(stored => stored.Entity)
        select life.Aggregate(Loan.Empty(life.Key), (loan, stored) => loan.Apply((ILoanEvent)stored.Event));

    private const int EventsPerRead = 1_000;
    private const int LoansPerRead = 100;
}
