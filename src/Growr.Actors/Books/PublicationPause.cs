namespace Growr.Actors.Books;

/// <summary>
/// After a restore the node does not know what it signed between the backup and the loss. Public books are written up
/// to the restored events, from which the old node wrote the same, and take nothing newer for a while: peers that hold
/// more show it meanwhile, and such a book stands still instead of saying two things. A node with witnesses
/// does the same at every start.
/// </summary>
/// <param name="restored">Offset of the newest event that was restored.</param>
public sealed class PublicationPause(long restored)
{
    private readonly TaskCompletionSource _over = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Offset of the newest event that was restored.</summary>
    public long Restored => restored;

    /// <summary>Ends when nothing has to wait any more.</summary>
    public Task Over => _over.Task;

    /// <summary>Whether an event of this offset has to wait.</summary>
    public bool Holds(long offset) => !Over.IsCompleted && offset > restored;

    /// <summary>Whoever had something to show has shown it.</summary>
    public void End() => _over.TrySetResult();
}
