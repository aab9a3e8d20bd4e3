namespace Growr.Features.Rails;

/// <summary>Spaces the payouts of one account after its provider has called them too many. Thread-safe.</summary>
internal sealed class PayoutPace
{
    public static readonly TimeSpan Gap = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan SlowFor = TimeSpan.FromHours(1);

    private readonly Lock _gate = new();
    private DateTimeOffset _slowUntil, _nextAt;

    public void SlowDown(DateTimeOffset now)
    {
        lock (_gate)
            (_slowUntil, _nextAt) = (now + SlowFor, now + Gap);
    }

    public bool TryTake(DateTimeOffset now)
    {
        lock (_gate)
        {
            if (now < _slowUntil && now < _nextAt)
                return false;
            _nextAt = now + Gap;
            return true;
        }
    }
}
