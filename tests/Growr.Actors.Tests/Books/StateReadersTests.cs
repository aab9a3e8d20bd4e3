using System.Runtime.CompilerServices;
using Akka.Actor;
using Growr.Actors.Books;

namespace Growr.Actors.Tests.Books;

public sealed class StateReadersTests
{
    private readonly StateReaders _readers = new();
    private readonly JournalFold _fold = AllBooks.Fold();

    [Fact]
    public void A_read_that_began_before_the_question_does_not_answer_it()
    {
        _readers.BeginRead();
        var asker = Asker(waitsForBacklog: false);
        _readers.EndRead(_fold, hasMore: false);
        Assert.Empty(asker.Heard);
        _readers.BeginRead();
        _readers.EndRead(_fold, hasMore: false);
        Assert.Same(_fold, Assert.IsType<BooksReplies.States>(Assert.Single(asker.Heard)).Fold);
    }

    [Fact]
    public void While_the_books_are_far_behind_only_those_wait_who_want_to()
    {
        var (list, report) = (Asker(waitsForBacklog: false), Asker(waitsForBacklog: true));
        _readers.BeginRead();
        _readers.EndRead(_fold, hasMore: true);
        Assert.Null(Assert.IsType<BooksReplies.States>(Assert.Single(list.Heard)).Fold);
        Assert.Empty(report.Heard);
        _readers.Fail();
        Assert.Equal([new BooksReplies.Failing()], report.Heard);
    }

    [Fact]
    public void An_answer_does_not_keep_the_states_of_sleeping_books()
    {
        var answer = AnswerWithNewFold();
        GC.Collect();
        Assert.Null(answer.Fold);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static BooksReplies.States AnswerWithNewFold() => new(AllBooks.Fold());

    private Listener Asker(bool waitsForBacklog)
    {
        var asker = new Listener();
        _readers.Add(asker, new(waitsForBacklog));
        return asker;
    }

    private sealed class Listener : MinimalActorRef
    {
        public List<object> Heard { get; } = [];

        public override ActorPath Path { get; } = new RootActorPath(new Address("akka", "test"));

        public override IActorRefProvider Provider => throw new NotSupportedException();

        protected override void TellInternal(object message, IActorRef sender) => Heard.Add(message);
    }
}
