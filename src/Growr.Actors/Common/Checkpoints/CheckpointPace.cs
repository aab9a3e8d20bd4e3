namespace Growr.Actors.Common.Checkpoints;

/// <summary>
/// Says when an owner stores its next checkpoint. The keys of its maps are random, so a checkpoint rewrites a page for
/// nearly every change, and a busy owner lets more of them gather. The first one comes early, because an owner that
/// often leaves memory would read the same events each time.
/// </summary>
/// <param name="events">The usual number between two checkpoints.</param>
/// <param name="clock">Tells whether the owner is busy.</param>
public sealed class CheckpointPace(int events, TimeProvider clock)
{
    private long? _savedAt;

    public bool IsDue(long unsaved) => unsaved > 0 && unsaved >= EventsMax;

    public void NoteSaved() => _savedAt = clock.GetTimestamp();

    private int EventsMax => _savedAt switch
    {
        null => events / 10,
        { } at when clock.GetElapsedTime(at) < Recently => events * 10,
        _ => events,
    };

    private static readonly TimeSpan Recently = TimeSpan.FromMinutes(1);
}
