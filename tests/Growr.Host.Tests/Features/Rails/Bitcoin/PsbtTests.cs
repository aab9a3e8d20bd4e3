using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Features.Rails.Spending;
using Growr.Node.Running;
using NBitcoin;

namespace Growr.Host.Tests.Features.Rails.Bitcoin;

public sealed class PsbtTests
{
    private const BitcoinNetwork Main = BitcoinNetwork.Main;

    private static readonly WalletKey First = new(Descriptor.Read(DescriptorTests.Zpub, Main, out _)!, 0, 0);
    private static readonly SpendWish Wish =
        new("bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4", 100_000) { FeeRate = 20 };
    private static readonly string Ours = Psbts.Make(
        Wish, Plan(Wish, 60_000, 70_000), First with { Branch = 1 }, new Dictionary<string, byte[]>(), 900_000).Text;

    [Theory]
    [InlineData(102_200, 2_200, 0)]
    [InlineData(103_113, 3_113, 0)]
    [InlineData(103_114, 2_820, 294)]
    public void Change_that_would_be_dust_goes_to_the_fee(long coin, long fee, long change)
    {
        var plan = Plan(Wish, 102_199, coin, 900_000);
        Assert.Equal((coin, fee, change), (plan.Added.Single().Sat, plan.FeeSat, plan.ChangeSat));
    }

    [Theory]
    [InlineData(293, 20, 900_000, "less than 294")]
    [InlineData(100_000, 0, 900_000, "from 1 to 1000")]
    [InlineData(100_000, 1001, 900_000, "from 1 to 1000")]
    [InlineData(20_000, null, 900_000, "very high")]
    [InlineData(100_000, 20, 1_360, "too few")]
    [InlineData(100_000, 20, 3_000, "more than 50")]
    public void Dust_and_absurd_fees_are_refused(long sat, int? rate, long eachCoin, string why) => Assert.Contains(
        why,
        Assert.Throws<RefusedError>(() =>
            Plan(Wish with { Sat = sat, FeeRate = rate }, [.. Enumerable.Repeat(eachCoin, 100)])).Message,
        StringComparison.Ordinal);

    [Fact]
    public void A_signed_file_may_hold_bytes_or_text()
    {
        var text = Signed(Parsed());
        Assert.Null(FaultOf(text));
        Assert.Null(FaultOf(Convert.ToBase64String(System.Text.Encoding.ASCII.GetBytes(text + "\r\n"))));
    }

    [Fact]
    public void A_PSBT_that_comes_back_with_another_output_is_refused()
    {
        var changed = Parsed().GetGlobalTransaction();
        changed.Outputs[1].ScriptPubKey = First.Public.WitHash.ScriptPubKey;
        var other = PSBT.FromTransaction(changed, Main.Rules());
        foreach (var input in Parsed().Inputs) other.Inputs[(int)input.Index].WitnessUtxo = input.WitnessUtxo;
        Assert.Contains("not the transaction", FaultOf(Signed(other)), StringComparison.Ordinal);
    }

    [Fact]
    public void Each_input_needs_a_signature_over_its_true_amount()
    {
        Assert.Contains("not fully signed", FaultOf(Ours), StringComparison.Ordinal);
        var psbt = Parsed();
        psbt.Inputs[1].WitnessUtxo!.Value += Money.Satoshis(1);
        Assert.Contains("not valid", FaultOf(Signed(psbt)), StringComparison.Ordinal);
        psbt.Inputs[1].PartialSigs.Clear();
        Assert.Contains("not fully signed", FaultOf(psbt.ToBase64()), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(SigHash.None)]
    [InlineData(SigHash.Single)]
    [InlineData(SigHash.All | SigHash.AnyoneCanPay)]
    public void A_signature_that_does_not_cover_everything_is_refused(SigHash flag)
    {
        var psbt = Parsed();
        psbt.Settings.SigningOptions = new(flag);
        Assert.Contains("whole payment", FaultOf(Signed(psbt)), StringComparison.Ordinal);
    }

    [Fact, Slow]
    public void A_damaged_file_is_refused_or_gives_the_same_transaction()
    {
        var whole = Psbts.Finish(Ours, Signed(Parsed()), Main, out _)!;
        foreach (var bytes in (byte[][])[Convert.FromBase64String(Signed(Parsed())), Convert.FromHexString(whole)])
            for (var at = 0; at < bytes.Length; at++)
            {
                Assert.NotNull(FaultOf(Convert.ToHexString(bytes, 0, at)));
                var changed = Convert.ToHexString([.. bytes[..at], (byte)~bytes[at], .. bytes[(at + 1)..]]);
                Assert.Equal(whole, Psbts.Finish(Ours, changed, Main, out _) ?? whole);
            }
    }

    // Such valid transactions have stopped other programs that read the chain.
    [Theory]
    [InlineData(2, 1_950_000)]
    [InlineData(500_003, 0)]
    public void A_transaction_with_a_huge_witness_and_broken_scripts_is_read(int items, int bytes)
    {
        var odd = Parsed().GetGlobalTransaction();
        odd.Inputs[0].WitScript = new([.. Enumerable.Repeat(new byte[bytes], items)], true);
        odd.Inputs[1].ScriptSig = Script.FromHex("4effffff7f");
        string[] scripts = ["", "4c", "4effffffff", "51024e73", "0003010203", $"5120{new string('f', 64)}"];
        foreach (var script in scripts)
            odd.Outputs.Add(Money.Zero, Script.FromHex(script));
        Assert.Contains(Wish.Target, ChainTransaction.Load(odd.ToBytes(), Main).Addresses);
    }

    private static SpendPlan Plan(SpendWish wish, params long[] coins) =>
        new CoinChoice(wish, wish.FeeRate ?? 20, First.Wallet)
            .From(coins.Select((sat, at) => new WalletCoin($"{at + 1:x64}:0", First, sat)));

    private static PSBT Parsed() => PSBT.Parse(Ours, Main.Rules());

    private static string Signed(PSBT psbt) =>
        psbt.SignWithKeys(DescriptorTests.Account.Derive(0).Derive(0).PrivateKey).ToBase64();

    private static string? FaultOf(string signed) =>
        Psbts.Finish(Ours, signed, Main, out var fault) is null ? fault : null;
}
