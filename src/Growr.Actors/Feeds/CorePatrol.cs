using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Feeds;

/// <summary>
/// Goes through the stored blocks of one core again and again. Only what seems damaged wakes the feed, which decides.
/// </summary>
internal sealed class CorePatrol(OpenFeed feed, FeedPatrol pace)
{
    private readonly ICoreReader _core = CoreCheck.Stored(feed.Store);
    private ulong _next;
    private ulong? _passedBlocks;
    private TimeSpan _idleTime;
    private TimeSpan _passTime;

    public CoreKey Key => _core.Key;

    public bool IsOver => feed.IsForgotten || !feed.Guard.IsSound;

    /// <summary>Whether nothing was added since the last pass, and that was not long ago.</summary>
    public bool IsIdle =>
        _next == 0 && _core.Head.LengthBlocks == _passedBlocks && _idleTime + BetweenLooks < pace.IdlePassTimeMin;

    private TimeSpan BetweenLooks => pace.PassTimeMin > Second ? pace.PassTimeMin : Second;

    /// <summary>Verifies what one second allows.</summary>
    /// <returns>The time until the next step.</returns>
    public TimeSpan Step()
    {
        if (IsIdle)
        {
            _idleTime += BetweenLooks;
            return BetweenLooks;
        }
        try
        {
            if (!Verify()) return Second;
            _passedBlocks = _next;
            _idleTime = TimeSpan.Zero;
        }
        catch (CoreDamagedException) { feed.Guard.Suspect(FlatTree.Leaf(_next)); }
        catch (IOException) { }      // the disk refuses now; those who need it say so
        return Rest();
    }

    /// <summary>Ends the pass.</summary>
    /// <returns>The time until the next one.</returns>
    public TimeSpan Rest()
    {
        var rest = pace.PassTimeMin - _passTime;
        _next = 0;
        _passTime = TimeSpan.Zero;
        return rest;
    }

    /// <returns>Whether the pass is complete.</returns>
    private bool Verify()
    {
        var length = _core.Head.LengthBlocks;
        // The head is looked at with the first block of each pass.
        if (_next == 0 && length > 0 && CoreCheck.Find(feed.Store, FlatTree.Leaf(0)) is not null)
            feed.Guard.Suspect(FlatTree.Leaf(0));
        var end = Math.Min(length, _next + (ulong)pace.BlocksPerSecondMax);
        for (var bytes = 0L; _next < end && bytes < pace.BytesPerSecondMax; _next++)
        {
            if (BlockCheck.WithNodes(_core, _next, out var sizeBytes) is not null)
                feed.Guard.Suspect(FlatTree.Leaf(_next));
            bytes += sizeBytes;
        }
        _passTime += Second;
        return _next >= length;
    }

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
}
