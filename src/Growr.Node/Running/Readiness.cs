namespace Growr.Node.Running;

/// <summary>Whether a node can do its work. However many ask, its parts are asked once a second at most.</summary>
internal sealed class Readiness(IReadOnlyList<NodePart> parts)
{
    private readonly Lock _turn = new();
    private Task<string?> _look = Task.FromResult<string?>(null);
    private long? _lookedAt;

    /// <summary>The part that does not answer, in plain words; null when all do.</summary>
    public Task<string?> FindSilentAsync()
    {
        lock (_turn)
        {
            var isRecent = _lookedAt is { } then && TimeProvider.System.GetElapsedTime(then) < KeptFor;
            if (!_look.IsCompleted || isRecent)
                return _look;
            _lookedAt = TimeProvider.System.GetTimestamp();
            return _look = LookAsync();
        }
    }

    private async Task<string?> LookAsync()
    {
        var answers = parts.Select(async part => await part.AnswersAsync(Deadline) ? null : part.Name);
        return (await Task.WhenAll(answers)).FirstOrDefault(silent => silent is not null);
    }

    private static readonly TimeSpan KeptFor = TimeSpan.FromSeconds(1);

    // Shorter than the patience of those who ask, so that they hear which part it is.
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(4);
}

/// <summary>A part of a node that can be asked for a sign of life.</summary>
/// <param name="name">As people call it.</param>
/// <param name="ask">Ends when there is an answer, and fails when there cannot be one.</param>
internal sealed class NodePart(string name, Func<Task> ask)
{
    private Task _asked = Task.CompletedTask;

    /// <summary>Names what the part itself waits for, if that is known.</summary>
    public Func<string?> Cause { get; init; } = () => null;

    public string Name => Cause() ?? name;

    public async Task<bool> AnswersAsync(TimeSpan within)
    {
        // A part that hangs is not asked again meanwhile: each question might hold a thread.
        if (_asked.IsCompleted)
            _asked = Task.Run(ask);
        await Task.WhenAny(_asked, Task.Delay(within));
        return _asked.IsCompletedSuccessfully;
    }
}
