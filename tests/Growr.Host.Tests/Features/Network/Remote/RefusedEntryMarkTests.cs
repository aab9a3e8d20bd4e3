using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Features.Ledgers;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>A lender of release 1.5.0 states a payment that its node has refused, and then restores a backup.</summary>
[Slow]
public sealed class RefusedEntryMarkTests
{
    [Fact]
    public async Task The_fund_does_not_hold_it_against_the_lender_and_forgets_its_earlier_warnings()
    {
        await using var nodes = new TwoNodes();
        var deal = await nodes.UpToAsync(Move.Fund);
        var paid = "";
        nodes.Lie(deal, said =>
        {
            paid = said.Entries[0].Key.Value;
            return said with { Entries = [.. said.Entries, RefusedLike(said.Entries[0])] };
        });
        await nodes.VisitAsync();
        await deal.UntilAsync(() => paid != "");
        await nodes.Fund.Gate.Get<WarningPost>().TellAsync(
            deal.Id, [new(LedgerWarnings.EntryChanged, paid), new(LedgerWarnings.TakenBack, "refused")],
            (_, _) => Task.CompletedTask);

        nodes.Instead = null;
        await nodes.VisitAsync();
        await deal.LookAsync();

        Assert.Empty(deal.Warnings);
        var ledger = Assert.Single(
            await deal.Investor.ListAsync("ledgers(network: true)", "warningHistory { warning { code } }"));
        Assert.Equal("[]", ledger.GetProperty("warningHistory").GetRawText());
    }

    private static StatedEntry RefusedLike(StatedEntry entry) =>
        entry with { Key = new("refused"), Status = FundingRowStatus.Reverted, Receipt = null };
}
