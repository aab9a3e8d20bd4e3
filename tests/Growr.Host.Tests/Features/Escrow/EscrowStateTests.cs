using Growr.Actors.Common;
using Growr.Features.Escrow;
using Growr.Features.Investing;

namespace Growr.Host.Tests.Features.Escrow;

public sealed class EscrowStateTests
{
    private static readonly DateTimeOffset Start = DateTimeOffset.UnixEpoch;
    private static readonly Currency Shillings = Currency.Parse("KES");

    private static readonly EscrowState Escrow = new(new("i", "o", "a", "project", "back"), "escrow", "")
    {
        Coins = [new("small", 30_000, 1), .. Enumerable.Range(0, 10).Select(n => new EscrowCoin($"{n}", 90_000, 2))],
    };

    [Theory, InlineData("7000000", 1), InlineData("6000000", 0)]
    public void A_signature_is_not_kept_for_a_claim_that_counts_as_another_amount(string rate, int kept)
    {
        var signed = Claim() with { Signatures = Claim().Signatures.Add(EscrowParty.Investor, ["00"]) };
        Assert.Equal(kept, Escrow.With(signed).With(Claim(rate)).Drafts.Single().Signatures.Count);
    }

    [Fact]
    public void A_rate_holds_for_a_day_and_for_good_once_two_have_signed()
    {
        var (prepared, worth) = (Escrow.With(Claim()), new Money(203_000, Shillings));
        Assert.Equal(worth, prepared.ValueOf("claim:0", Start.AddHours(23))?.Amount);
        Assert.Null(prepared.ValueOf("claim:0", Start.AddHours(25)));
        var replaced = prepared.Finishing(Claim(), "00").With(Claim("6000000") with { Id = "next" });
        Assert.Equal(worth, replaced.ValueOf("claim:0", Start.AddDays(20))?.Amount);
        Assert.Null(replaced.ValueOf("other:0", Start));
    }

    [Theory, InlineData(true), InlineData(false)]
    public void A_new_claim_spends_the_deposits_of_one_that_can_still_be_mined(bool isSentByWallet)
    {
        var escrow = isSentByWallet
            ? Escrow with { Spends = [new("small", "claim", EscrowFate.Claimed, null)] }
            : Escrow.Finishing(Claim(), "00");
        Assert.Contains(Escrow.Coins[0], EscrowPlan.Of(EscrowExit.Claim, escrow, 9, 5, 100_000).Coins);
    }

    private static EscrowDraft Claim(string rate = "7000000") =>
        new(EscrowExit.Claim, "claim", "", ["small"], 29_000, 0, 1_000)
        {
            Price = new(new(10_000_000, Shillings), new("BTC", Shillings, rate, ExchangeRate.ByAdmins, Start), Start),
        };
}
