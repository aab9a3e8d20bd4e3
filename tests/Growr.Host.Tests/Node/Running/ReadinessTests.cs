using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

public sealed class ReadinessTests
{
    private int _asked;

    [Fact]
    public async Task However_many_ask_at_once_the_parts_are_asked_once()
    {
        var readiness = new Readiness([new NodePart("the database", AnswerAsync)]);
        Assert.All(await Task.WhenAll(Enumerable.Range(0, 100).Select(_ => readiness.FindSilentAsync())), Assert.Null);
        Assert.Equal(1, _asked);
    }

    [Fact]
    public async Task The_part_that_fails_is_named_and_asked_again_later()
    {
        var isAway = true;
        var readiness = new Readiness([
            new NodePart("the books", AnswerAsync),
            new NodePart("the database", () => isAway ? throw new IOException("away") : Task.CompletedTask),
        ]);
        Assert.Equal("the database", await readiness.FindSilentAsync());
        isAway = false;
        await Wait.UntilAsync(async () => await readiness.FindSilentAsync() is null);
    }

    [Fact]
    public async Task A_part_that_knows_what_it_waits_for_names_that()
    {
        var database = new NodePart("the database", () => throw new IOException("waits")) { Cause = () => "a standby" };
        Assert.Equal("a standby", await new Readiness([database]).FindSilentAsync());
    }

    [Fact]
    public async Task A_part_that_hangs_does_not_get_a_second_question()
    {
        TaskCompletionSource asked = new(), answer = new();
        var part = new NodePart("the database", () =>
        {
            _asked++;
            asked.TrySetResult();
            return answer.Task;
        });
        Assert.False(await part.AnswersAsync(TimeSpan.FromMilliseconds(50)));
        await asked.Task.WaitAsync(Wait.Patience);
        Assert.False(await part.AnswersAsync(TimeSpan.FromMilliseconds(50)));
        Assert.Equal(1, _asked);
        answer.SetResult();
        Assert.True(await part.AnswersAsync(TimeSpan.FromSeconds(30)));
    }

    private async Task AnswerAsync()
    {
        Interlocked.Increment(ref _asked);
        await Task.Yield();
    }
}
