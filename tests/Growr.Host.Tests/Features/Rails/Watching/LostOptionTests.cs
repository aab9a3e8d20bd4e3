using System.Diagnostics.Metrics;
using Growr.Actors.Common;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Rails.Watching;

[Slow]
public sealed class LostOptionTests : WatchedTests
{
    private readonly TestFolder _place = new();

    public LostOptionTests() : base(null!) => House = new()
    {
        Changed = usual => usual with { DataFolder = Path.Combine(_place.Path, "data") },
    };

    public override async ValueTask DisposeAsync()
    {
        await House.DisposeAsync();
        _place.Dispose();
        await base.DisposeAsync();
    }

    [Fact]
    public async Task A_node_without_the_option_of_a_connected_rail_says_so_and_counts_nothing_twice()
    {
        var (loan, paid) = await RepaymentAsync();
        await SeeAsync(paid);
        var stray = await SeeAsync(MemoryRail.Payment(MemoryRail.AddressAt(Xpub, Branch.Loans, 4), 80_000));
        await House.DisposeAsync();
        House = new() { Changed = House.Changed, Rails = new(Off(House.Rails.Chain), Off(House.Rails.Invoices)) };
        Office = Office with { Lender = new((await House.StartAsync()).Api.Gate, Office.Tenant) };

        await Assert.AllAsync<Func<Task>>([
            () => RefusedAsync(Codes.Duplicate,
                Office.DoAsync(new AddRepayment(loan, Office.Of(100_000), PaymentRail.Rootstock, paid.Proof[..64]))),
            () => RefusedAsync(Codes.Validation,
                Office.DoAsync(new AddRepayment(loan, Office.Of(700), PaymentRail.Rootstock, "SLIP 7"))),
            async () => Assert.Equal(stray.Token,
                (await Office.Lender.BothAsync(new DismissArrival(stray.Key, "Ours"))).Token),
            async () => Assert.Contains("is not set up", Assert.Single(
                (await Office.AskAsync(new ListRails())).SelectMany(rail => rail.Refusals)).Advice),
            async () =>
            {
                await Office.Gate.Get<WalletMetrics>().RunNowAsync(default)
                    .WaitAsync(TimeSpan.FromSeconds(30));
                Assert.Equal(1, Gauges.Read(
                    Office.Gate.Get<IMeterFactory>().Create("Growr.Wallets"), "growr.wallets.silent"));
            }], check => check());

        static MemoryRail Off(MemoryRail rail) => new(rail.Name, rail.Rail) { IsOffered = false };
    }
}
