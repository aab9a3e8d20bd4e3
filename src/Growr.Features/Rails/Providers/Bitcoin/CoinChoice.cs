using Growr.Features.Rails.Spending;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>Which coins pay a wish, and with what fee and change. Pure.</summary>
/// <param name="wish">What is to be paid.</param>
/// <param name="feeRate">In sat/vB, named or estimated; null if there is neither.</param>
/// <param name="account">Whose coins are spent.</param>
/// <param name="earlier">What is replaced. All its coins are spent again, so only one of the two can be mined.</param>
internal sealed class CoinChoice(SpendWish wish, int? feeRate, Descriptor account, EarlierSpend? earlier = null)
{
    private readonly byte[][] _targets = [.. wish.Outputs.Select(to => account.Network.ScriptOf(to.Target).ToBytes())];
    private readonly byte[] _change = new WalletKey(account, Descriptor.Change, 0).Script.ToBytes();

    /// <summary>Takes the smallest coin that is enough; while there is none, the largest.</summary>
    /// <exception cref="RefusedError">It cannot be paid so.</exception>
    public SpendPlan From(IEnumerable<WalletCoin> free)
    {
        if (feeRate is null) throw NameTheRate;
        if (feeRate is < 1 or > FeeRateMax)
            throw RefusedError.Invalid("feeRate", $"Enter a fee rate from 1 to {FeeRateMax} sat/vB.");
        foreach (var (output, dust) in wish.Outputs.Zip(_targets.Select(DustOf)))
            if (output.Sat < dust)
                throw new RefusedError(
                    Codes.Validation, $"Bitcoin does not carry less than {dust} sat to this address.");
        var left = free.Where(coin => coin.Sat > account.InputVbytes * feeRate).OrderBy(coin => coin.Sat).ToList();
        var (added, inputs, spare) =
            (new List<WalletCoin>(), earlier?.Inputs.Count ?? 0, (earlier?.InputsSat ?? 0) - wish.TotalSat);
        while (spare < FeeOf(inputs, hasChange: false))
        {
            if (left is [])
                throw new RefusedError(Codes.InsufficientFunds, "This account of the wallet has too few confirmed "
                    + "coins that no other payout uses. Add money to it, or wait for the next block.");
            if (added.Count == InputsMax)
                throw new RefusedError(
                    Codes.LimitExceeded, $"This takes more than {InputsMax} coins. Merge coins in the wallet first.");
            inputs++;
            var coin = left.Find(one => spare + one.Sat >= FeeOf(inputs, hasChange: false)) ?? left[^1];
            left.Remove(coin);
            added.Add(coin);
            spare += coin.Sat;
        }
        var change = spare - FeeOf(inputs, hasChange: true) is var rest && rest >= DustOf(_change) ? rest : 0;
        // An estimate alone must not give away a tenth of a payment.
        return wish.FeeRate is null && spare - change > wish.TotalSat / 10
            ? throw NameTheRate
            : new(added, spare - change, change);
    }

    private static RefusedError NameTheRate => RefusedError.Invalid(
        "feeRate", "The Bitcoin node has no estimate of the fee, or a very high one. Enter a fee rate.");

    // Bitcoin Core's rule: 3 sat for each vB of the output and of an input that spends it.
    private static int DustOf(byte[] script) =>
        3 * (OutputVbytes + script.Length + (script is [0 or (>= 0x51 and <= 0x60), ..] ? 67 : 148));

    private long FeeOf(int inputs, bool hasChange)
    {
        long size = HeadVbytes + (inputs * account.InputVbytes) + _targets.Sum(script => OutputVbytes + script.Length)
            + (hasChange ? OutputVbytes + _change.Length : 0);
        var fee = size * feeRate!.Value;
        // A replacement pays more in all and more for each vB, by at least 1 sat/vB (BIP-125).
        return wish.RaisesFee && earlier is { FeeSat: var paid }
            ? Math.Max(fee, Math.Max(paid, paid * size / earlier.VbytesMin) + size)
            : fee;
    }

    private const int HeadVbytes = 11, OutputVbytes = 9;
    private const int FeeRateMax = 1000;

    // Each brings its previous transaction into the PSBT, which hardware wallets must hold.
    private const int InputsMax = 50;
}

/// <param name="Added">The coins beside those of an earlier PSBT.</param>
/// <param name="FeeSat">With change that would be dust.</param>
/// <param name="ChangeSat">0 for none.</param>
internal sealed record SpendPlan(IReadOnlyList<WalletCoin> Added, long FeeSat, long ChangeSat);

/// <summary>What a PSBT spends.</summary>
internal sealed record EarlierSpend(IReadOnlyList<string> Inputs, long InputsSat, long FeeSat, int VbytesMin);
