using Growr.Features.Investing;

namespace Growr.Features.Escrow;

/// <summary>Which deposits leave an escrow, and who gets how much. Pure.</summary>
internal sealed record EscrowPlan(EscrowExit Kind, List<EscrowCoin> Coins, long ClaimSat, long RefundSat)
{
    public long FeeSat => Coins.Sum(one => one.Sat) - ClaimSat - RefundSat;

    /// <summary>The project gets no more than it is owed, and the investor the rest.</summary>
    /// <exception cref="RefusedError">Nothing is there, or the fee is absurd.</exception>
    public static EscrowPlan Of(EscrowExit kind, EscrowState escrow, int tip, int feeRate, long owedSat)
    {
        var held = escrow.Held();
        if (held is [])
            throw new RefusedError(Codes.IllegalState, "No confirmed deposit is in this escrow.");
        // A late deposit must not delay the refund of earlier ones.
        var wait = held.Min(one => one.BlocksToRefund(tip));
        // Two claims without a common deposit could both be mined.
        var taken = kind == EscrowExit.Claim ? escrow.WaitingClaims().Select(one => one.Coin).ToHashSet() : [];
        var coins = held.Where(one => kind != EscrowExit.Refund || one.BlocksToRefund(tip) == wait)
            .Where(one => taken.Contains(one.Coin) || one.Sat > (long)feeRate * InputVbytes)
            .OrderByDescending(one => (taken.Contains(one.Coin), one.Sat))
            .ThenBy(one => one.Coin, StringComparer.Ordinal).Take(InputsMax).ToList();
        var (sum, fee) = (coins.Sum(one => one.Sat), (long)feeRate * (FrameVbytes + (coins.Count * InputVbytes)));
        if (feeRate is < 1 or > FeeRateMax || fee > sum / 10)
            throw RefusedError.Invalid(
                "feeRate", "Give a fee rate from 1 to 1,000 that costs at most a tenth of the money.");
        var claimed = Math.Min(owedSat, sum - fee);
        return new(kind, coins, claimed, sum - fee - claimed is >= DustSat and var rest ? rest : 0);
    }

    public const long DustSat = 546;

    // With two signatures, and two outputs of the longest kind.
    private const int InputVbytes = 116, FrameVbytes = 97;
    private const int InputsMax = 10, FeeRateMax = 1_000;
}
