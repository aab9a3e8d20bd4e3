using System.Numerics;

namespace Growr.Features.Rails.Balances;

/// <summary>A wallet that tells its balance. On a chain it is the adapter that reads for all wallets.</summary>
internal interface IHasBalance
{
    /// <summary>The pause between two readings, which depends on how many requests one takes.</summary>
    TimeSpan BalanceEvery { get; }

    /// <summary>True while the list is only partly read, so that a balance may have money that is not listed.</summary>
    bool IsBehind => false;

    /// <param name="addresses">The wallets' first addresses, and those that were given or paid.</param>
    /// <param name="height">The last block that was read.</param>
    /// <param name="stop">Ends the waiting.</param>
    /// <returns>The units of each token; empty if the balance cannot be had now.</returns>
    Task<Dictionary<string, BigInteger>> BalanceAsync(
        IReadOnlyList<string> addresses, long? height, CancellationToken stop);
}
