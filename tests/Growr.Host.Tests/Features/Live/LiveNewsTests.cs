using Akka.Actor;
using Growr.Actors.Feeds;
using Growr.Features.Live;
using Growr.Hypercore.Crypto;

namespace Growr.Host.Tests.Features.Live;

public sealed class LiveNewsTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    [Fact]
    public async Task Who_goes_before_the_answer_came_listens_no_more()
    {
        using var system = ActorSystem.Create("news");
        using var feeds = Inbox.Create(system);
        using var news = new LiveNews(null!, system, feeds.Receiver, null!);
        var keys = news.KeysAsync(new Topic.Book(new CoreKey(new byte[32])), new CancellationToken(canceled: true)).GetAsyncEnumerator(TestContext.Current.CancellationToken);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(async () => await keys.MoveNextAsync());
        Assert.IsType<FeedCommands.Subscribe>(feeds.Receive(Patience));
        Assert.IsType<FeedCommands.Unsubscribe>(feeds.Receive(Patience));
        await system.Terminate();
    }
}
