using System.Text;
using CsCheck;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Feeds;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Projects;
using Growr.Actors.Tests.Books;
using Growr.Actors.Tests.Support;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Tests.Common.Checkpoints;

/// <summary>Cut any journal anywhere, go on from the checkpoints, and get the same books and answers.</summary>
public sealed class CutJournalTests
{
    private static readonly BookKind[] Kinds =
        [.. AllBooks.Kinds, InvestorsBook.KindOf(InvestorsBook.CoreNameOf(Ledger.Tenant, Coop.Public, "1"))!];

    [Fact, Slow]
    public void Books_have_the_same_bytes() => Gen.Select(History.Steps, Gen.Int).ForAll((steps, seed) =>
    {
        var (entries, random) = (History.Of(steps).Ledger.Entries, new Random(seed));
        var events = entries.ConvertAll(one => new StoredEvent(one.Offset, one.EntityId, one.Seq, one.Event));
        using var data = new CheckpointFolder(entries);
        using Shelf whole = new(), cut = new();
        whole.Write(new OpenBooks(default, whole.Handles, AllBooks.Fold(), store: null), events);
        var saved = 0L;
        for (var open = Open(); open.Offset < events[^1].Offset;)
        {
            cut.Write(open, [.. events.Where(one => one.Offset > open.Offset).Take(random.Next(1, 40))]);
            if (random.Next(2) == 0)
            {
                open.Save();
                saved = open.Offset;
            }
            if (random.Next(3) == 0) Assert.Equal(saved, (open = Open()).Offset);
        }
        foreach (var (one, other) in whole.Handles.Zip(cut.Handles)) RebuildTests.AssertSame(one.Core, other.Core);

        OpenBooks Open() => new(BooksMemory.Plain.OwnerIn(Ledger.Tenant), cut.Handles, AllBooks.Fold().Forgetting(
            (ids, upTo) => events.FindAll(one => one.Offset <= upTo && ids.Contains(one.Entity)), keptMax: 4),
            data.NewStore());
    }, count: 4);

    [Fact]
    public void Books_that_are_shorter_than_their_checkpoint_says_begin_with_the_first_event()
    {
        var entries = new Coop().Ledger.Entries;
        using var data = new CheckpointFolder(entries);
        using Shelf written = new(), empty = new();
        var open = Open(written);
        written.Write(open, entries.ConvertAll(one => new StoredEvent(one.Offset, one.EntityId, one.Seq, one.Event)));
        open.Save();
        Assert.Equal((entries[^1].Offset, 0), (Open(written).Offset, Open(empty).Offset));

        OpenBooks Open(Shelf shelf) =>
            new(BooksMemory.Plain.OwnerIn(Ledger.Tenant), shelf.Handles, AllBooks.Fold(), data.NewStore());
    }

    [Fact, Slow]
    public void Projects_and_funds_answer_the_same() => Gen.Select(History.Steps, Gen.Int).ForAll((steps, seed) =>
    {
        var (ledger, project, funds) = (History.Of(steps).Ledger, Coop.Id(Coop.Public), Coop.AccountOf(Coop.Public));
        Compare<Project, IProjectCommand, IProjectEvent>(ledger.Entries, ledger.Commands, seed,
            new ProjectQueries.GetProject(project), new ProjectQueries.GetLoansOf(project, Coop.Did(8)));
        Compare<FundingAccount, IFundingCommand, IFundingEvent>(ledger.Entries, ledger.Commands, seed,
            new FundingQueries.GetFunding(funds));
    }, count: 4);

    [Fact]
    public void An_issuer_answers_the_same()
    {
        var (count, longOnes) = (Depth.Pick(2, 4, 40), 0);
        Worlds.Play(count, seed => longOnes += CompareIssuer(seed) > 50 ? 1 : 0,
            until: _ => longOnes >= count, summary: () => $"{longOnes} long journals");
    }

    /// <returns>The number of its events.</returns>
    private static int CompareIssuer(int seed)
    {
        var (id, random) = (EntityId.Parse("coop/issuers/own"), new Random(seed));
        var (issuer, entries, commands) = (Issuer.Empty(id), new List<JournalEntry>(), new List<IEntityCommand>());
        for (var i = 0; i < 120; i++)
        {
            IIssuerCommand command = random.Next(3) > 0
                ? new IssuerCommands.ReserveCredential(id, new($"c{i}"), ActorId.System, $"v{i}",
                    CredentialCategory.All[0].Name, "holder", "content", random.Next(30), 12)
                {
                    InPlaceOf = random.Next(2) == 0 ? random.Next(30) : null,
                    SubjectTag = $"s{random.Next(9)}",
                }
                : new IssuerCommands.SetCredentialState(id, new($"c{i}"), ActorId.System, $"v{random.Next(i)}",
                    (CredentialState)random.Next(4), StatusReason.Superseded);
            commands.Add(command);
            if (issuer.Decide(command, MetaOf(command, Decisions.Now)) is Decision<IIssuerEvent>.Accepted yes)
                foreach (var @event in yes.Events)
                    entries.Add(new(id, entries.Count + 1, @event, issuer = issuer.Apply(@event), entries.Count + 1));
        }
        Compare<Issuer, IIssuerCommand, IIssuerEvent>(entries, commands, seed,
            new IssuerQueries.ListIssued(id, "v3", 100), new IssuerQueries.GetStatusEntries(id));
        return entries.Count;
    }

    /// <summary>After each event, some commands of the past and of the future are tried on both.</summary>
    private static void Compare<TState, TCommand, TEvent>(
        List<JournalEntry> journal, List<IEntityCommand> asked, int seed, params IEntityQuery[] queries)
        where TState : class, IAggregate<TState, TCommand, TEvent>
        where TCommand : class, IEntityCommand
        where TEvent : class, IDomainEvent
    {
        var (id, random) = (queries[0].EntityId, new Random(seed));
        var entries = journal.FindAll(one => one.EntityId == id);
        TCommand[] commands = [.. asked.Where(one => one.EntityId == id).Cast<TCommand>()];
        using var data = new CheckpointFolder(entries);
        EntityState<TState, TCommand, TEvent> whole = new(TState.Empty(id), new(), 0), cut = whole;
        var checkpoint = data.NewStore().Begin(id);
        foreach (var entry in entries)
        {
            (whole, cut) = (whole.After((TEvent)entry.Event), cut.After((TEvent)entry.Event));
            var fate = random.Next(5);
            if (fate < 2) checkpoint.Store(JournalMark.Of(data.Journal, $"{id}", entry.Seq), cut.Values);
            if (fate < 1) cut = EntityState<TState, TCommand, TEvent>.Of(checkpoint = data.NewStore().Find(id)!);
            var (tried, now) = (random.GetItems(commands, 12), entry.Event.Meta.At);
            Assert.Equal(Answers(whole), Answers(cut));

            List<string> Answers(EntityState<TState, TCommand, TEvent> entity) =>
            [
                $"{entity.Version} {entity.Step?.Id}",
                .. queries.Concat(tried.Select(command => new FindCommand(id, command.CommandId)))
                    .Select(query => Json(entity.Answer(query, now))),
                .. tried.Select(command => entity.State.Decide(command, MetaOf(command, now)) switch
                {
                    Decision<TEvent>.Accepted yes => string.Concat(yes.Events.Select(Json)),
                    Decision<TEvent>.Refused no => Json(new Replies.Refused(command.CommandId, no.Refusal)),
                    _ => Json(entity.Reply(command, now)),
                }),
            ];
        }
    }

    private static EventMeta MetaOf(IEntityCommand command, DateTimeOffset at) =>
        new(Ledger.Tenant, command.CommandId, "digest", command.By, at);

    private static string Json(object said) => Encoding.UTF8.GetString(NodeTypes.All.Of(said.GetType()).Write(said));

    /// <summary>The cores of all books.</summary>
    private sealed class Shelf : IDisposable
    {
        private static readonly FeedWriter[] Writers =
            [.. Kinds.Select((_, at) => new FeedWriter(KeyPair.FromSeed([(byte)at, .. new byte[31]])))];

        private readonly MemoryCoreStorage _cores = new();

        public IEnumerable<BookHandle> Handles => Kinds.Zip(Writers,
            (kind, writer) => new BookHandle(kind, writer.CoreKey, _cores.Open(writer.CoreKey), null, false));

        public void Write(OpenBooks open, List<StoredEvent> events)
        {
            open.Take(events);
            foreach (var ((_, book), writer) in open.Books.Zip(Writers))
            {
                if (!book.HasPendingBlocks) continue;
                var core = _cores.Open(writer.CoreKey);
                core.Commit(Feed.PlanAppend(core, writer.Manifest, writer.KeyPair, book.PendingBlocks, book.UserData));
                book.Committed();
            }
        }

        public void Dispose() => _cores.Dispose();
    }
}
