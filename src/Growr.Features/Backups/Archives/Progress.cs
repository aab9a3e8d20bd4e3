namespace Growr.Features.Backups.Archives;

/// <summary>Reports how far long work has come, and lets it be stopped. Short work reports nothing.</summary>
internal sealed class Progress(Action<string> tell, CancellationToken stop)
{
    public const int BytesPerLine = 50_000_000;

    public static Progress None => new(_ => { }, CancellationToken.None);

    /// <summary>What has been said with <see cref="Warn"/>, for programs, which see no progress.</summary>
    public IReadOnlyList<string> Warnings { get; private set; } = [];

    public void Tell(string line) => tell(line);

    public void Warn(string line)
    {
        Warnings = [.. Warnings, line];
        tell(line);
    }

    public IEnumerable<T> UntilStopped<T>(IEnumerable<T> items)
    {
        foreach (var item in items)
        {
            stop.ThrowIfCancellationRequested();
            yield return item;
        }
    }

    /// <summary>Passes the parts on, and reports their size from time to time.</summary>
    public IEnumerable<ArchivePart> Over(IEnumerable<ArchivePart> parts, string step)
    {
        var bytes = 0L;
        foreach (var part in UntilStopped(parts))
        {
            yield return part;
            var lines = bytes / BytesPerLine;
            bytes += part.Content.Length;
            if (bytes / BytesPerLine > lines) tell($"{step}: {bytes / 1_000_000} MB so far.");
        }
    }
}
