using Growr.Host.Node;
using Growr.Host.UseCases.Live;

namespace Growr.Host.Api.Live;

/// <summary>Everything that stays open, wired. Its end closes all of it.</summary>
internal sealed class LiveServices : IDisposable
{
    private readonly CancellationTokenSource _stopping = new();

    public LiveServices(GrowrNode node)
    {
        Sessions = new LiveSessions(node.Sessions, node.Settings.Clock);
        News = new LiveNews(node, Sessions);
    }

    public LiveSessions Sessions { get; }

    public LiveNews News { get; }

    public CancellationToken Stopping => _stopping.Token;

    public void Dispose()
    {
        _stopping.Cancel();
        News.Dispose();
    }
}
