using Growr.Actors.Marketplace.Ledgers;
using static Growr.Actors.Tests.Marketplace.Ledgers.LedgerSamples;

namespace Growr.Actors.Tests.Marketplace.Ledgers;

public sealed class AbandonedTests
{
    [Theory]
    [InlineData(180, 0, true)]
    [InlineData(179, 0, false)]
    [InlineData(180, 1, false)]
    [InlineData(900, null, false)]
    public void Capital_is_abandoned_after_180_silent_days_if_the_investor_values_it_at_zero(
        int days, int? value, bool isAbandoned)
    {
        var facts = Nothing.States(Payment("in", 5_000)) with { IsFunded = true, Silence = TimeSpan.FromDays(days) };
        if (value is { } own)
            facts = facts.Writes(new("", LineKind.Valued, Kes(own), Day) { Reason = "Nobody answers." });

        Assert.Equal(isAbandoned, facts.IsAbandoned());
    }

    [Fact]
    public void A_contract_needs_no_value_unless_the_investor_has_noted_a_payment()
    {
        var signed = Nothing with { Silence = TimeSpan.FromDays(180) };

        Assert.True(signed.IsAbandoned());
        Assert.False(signed.Writes(Paid(5_000, "REF 1")).IsAbandoned());
    }
}
