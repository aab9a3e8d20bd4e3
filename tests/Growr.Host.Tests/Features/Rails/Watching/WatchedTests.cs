using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Features.Core;
using Growr.Features.Rails;
using Growr.Features.Rails.Watching;
using Growr.Features.Rates;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Watching;

/// <summary>These tests turn the clock of one node, so they take turns.</summary>
[CollectionDefinition(nameof(WalletHouse))]
public sealed class WalletTurns : ICollectionFixture<WalletHouse>;

/// <summary>Each test has an organization of its own, with a wallet on the chain in memory.</summary>
public abstract class WatchedTests(WalletHouse house) : IAsyncLifetime
{
    private protected const string Chain = "CHAIN", Invoices = "INVOICES";

    private protected WalletHouse House { get; set; } = house;

    private protected WalletOffice Office { get; set; } = null!;

    private protected string Xpub { get; } = Ids.NewRandom();

    private protected Caller Second => Office.Lender.SecondAdmin;

    public async ValueTask InitializeAsync()
    {
        Office = await House.OfficeAsync();
        await ConnectAsync(Xpub);
    }

    public virtual ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private protected static string NewAddress() => $"0x{MemoryRail.NewHash()[..40]}";

    private protected static async Task RefusedAsync(string code, Task asked, string? field = null)
    {
        var no = (await Assert.ThrowsAsync<RefusedError>(() => asked)).Refusal;
        Assert.True(no.Code == code && (field ?? no.Field) == no.Field, $"{no}");
    }

    private protected Task ConnectAsync(string xpub, bool? usedBefore = null) =>
        Office.ConnectAsync(Chain, new() { ["xpub"] = xpub }, usedBefore);

    private protected Task ConnectInvoicesAsync(string? key = null) =>
        Office.ConnectAsync(Invoices, new() { ["connection"] = key ?? Xpub });

    /// <summary>Tells a sighting, and shows what became of it; null if nothing did.</summary>
    private protected async Task<ArrivedMoney> SeeAsync(Sighting seen, string rail = Chain)
    {
        (rail == Chain ? House.Rails.Chain : House.Rails.Invoices).Tell(seen);
        return await FindAsync(seen, rail);
    }

    private protected async Task<ArrivedMoney> FindAsync(Sighting seen, string rail = Chain)
    {
        await Office.PollAsync(rail);
        return (await Office.AskAsync(new FindArrival(rail, seen.Proof)))!;
    }

    /// <summary>A new loan, and a payment of what was announced for it.</summary>
    private protected async Task<(LoanKey Loan, Sighting Paid)> RepaymentAsync(long amount = 100_000)
    {
        var loan = (await Office.LoanAsync()).Key;
        return (loan, PaymentOf(await Office.PayToAsync(Chain, loan, amount)));
    }

    /// <summary>The same for a new contract.</summary>
    private protected async Task<(IntentId Intent, Sighting Paid)> CapitalAsync(long amount = 1_000_000)
    {
        var (id, investor) =
            await Office.IntentAsync(await Office.SourceAsync(FundingNetwork.Rootstock), amount, NewAddress());
        return (id, PaymentOf((await Office.DoAsync(new AnnounceFunding(id), investor)).PayTo));
    }

    private protected static Sighting PaymentOf(PayToView to) =>
        MemoryRail.Payment(to.Address ?? to.Invoice!, to.Units, to.Token);

    private protected async Task<Money?> FundedAsync(IntentId intent) =>
        (await Office.Gate.Node.Intents.Find(Office.Tenant, intent))!.Capital?.Funded;

    private protected async Task RateAsync(string value, string token = "BTC")
    {
        foreach (var admin in (Caller[])[Office.Lender.Admin, Second])
            await Office.DoAsync(new SetExchangeRate(token, Office.Currency, value, IsUnusual: true), admin);
    }

    private protected void Pass(int minutes) => House.Portal.Clock.Advance(TimeSpan.FromMinutes(minutes));

    private protected async Task PassDaysAsync(int days)
    {
        House.Portal.Clock.GoTo(House.Portal.Clock.Today.AddDays(days));
        await new EndOfDay(Office.Gate.Node, Office.Tenant).CloseAsync(House.Portal.Clock.Today.AddDays(-1));
    }
}
