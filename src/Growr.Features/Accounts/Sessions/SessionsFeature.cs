using Growr.Node.Hosting;

namespace Growr.Features.Accounts;

/// <summary>Access tokens outlive a restart and a take-over, but not a restore.</summary>
internal sealed class SessionsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<StoredSessions>().BeforeServing(AttachAsync)
        .AfterRestore("refresh_tokens", (tables, _) => StoredSessions.ForgetAll(tables));

    private static Task AttachAsync(GrowrNode node)
    {
        node.Sessions.Stored = node.Get<StoredSessions>();
        return Task.CompletedTask;
    }
}
