namespace Growr.Features.Rails.Providers.Rootstock;

internal static class Bisection
{
    /// <summary>The first height above <paramref name="low"/> from which something holds; at most the other.</summary>
    public static async Task<long> FirstAsync(long low, long high, Func<long, Task<bool>> holds)
    {
        while (high - low > 1)
        {
            var middle = low + ((high - low) / 2);
            (low, high) = await holds(middle) ? (low, middle) : (middle, high);
        }
        return high;
    }
}
