using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

public sealed class PatientRouterTests
{
    private static readonly ProjectQueries.GetProject Question = new(EntityId.Parse("t/projects/a"));

    [Fact]
    public async Task The_same_is_sent_again_until_it_can_be_stored()
    {
        var away = new Replies.Refused(new CommandId("c"), new Refusal(Codes.Timeout, "Away.") { Retryable = true });
        var no = new Replies.Refused(new CommandId("c"), new Refusal(Codes.IllegalState, "No."));
        var router = new Answers(() => away, () => throw new AskTimeoutException("Late."), () => away, () => no);
        Assert.Same(no, await new PatientRouter(router).Ask(Question, TimeSpan.FromSeconds(1)));
        Assert.Equal(4, router.Asked);
    }

    private sealed class Answers(params Func<object>[] answers) : IEntityRouter
    {
        public int Asked { get; private set; }

        public void Tell(IEntityMessage message) { }

        public Task<object> Ask(IEntityMessage message, TimeSpan deadline) => Task.FromResult(answers[Asked++]());
    }
}
