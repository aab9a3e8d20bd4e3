using System.Threading.RateLimiting;

namespace Growr.Features.Core;

/// <summary>So many requests a second for each sender, four times as many at once. Quiet ones are forgotten.</summary>
/// <param name="perSecond">0 for no limit.</param>
internal sealed class RateLimit(int perSecond) : IDisposable
{
    private const int BurstSeconds = 4;

    private readonly PartitionedRateLimiter<string>? _limiter = perSecond == 0 ? null
        : PartitionedRateLimiter.Create<string, string>(whose =>
            RateLimitPartition.GetTokenBucketLimiter(whose, _ => new TokenBucketRateLimiterOptions
            {
                TokenLimit = BurstSeconds * perSecond,
                TokensPerPeriod = perSecond,
                ReplenishmentPeriod = TimeSpan.FromSeconds(1),
                AutoReplenishment = true,
            }));

    /// <returns>False for one too many.</returns>
    public bool TryTake(string whose)
    {
        using var lease = _limiter?.AttemptAcquire(whose);
        return lease?.IsAcquired ?? true;
    }

    public void Dispose() => _limiter?.Dispose();
}
