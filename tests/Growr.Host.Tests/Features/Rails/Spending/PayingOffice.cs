using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Investing;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Features.Rates;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Spending;

/// <summary>A node whose rails in memory pay.</summary>
public sealed class PayingHouse : IAsyncDisposable
{
    internal WalletHouse House { get; } = new() { Rails = PayingRail.Both };

    internal async Task<PayingOffice> OfficeAsync(PayoutManner manner, string currency = "SAT") =>
        await new PayingOffice(await House.OfficeAsync(currency), manner).ConnectAsync();

    internal void Pass(int hours) => House.Portal.Clock.Advance(TimeSpan.FromHours(hours));

    internal async Task PassDaysAsync(Lender lender, int days)
    {
        await House.Portal.Node.IdleAsync();
        Pass(hours: 24 * days);
        if (days > 0)
            await new EndOfDay(House.Portal.Node, lender.Tenant).CloseAsync(House.Portal.Clock.Today.AddDays(-1));
    }

    public ValueTask DisposeAsync() => House.DisposeAsync();
}

/// <summary>An organization with a wallet on a <see cref="PayingRail"/>.</summary>
internal sealed record PayingOffice(WalletOffice Office, PayoutManner Manner)
{
    public const string Target = "0x52908400098527886e0f7030069857d2e4169ee7";

    /// <summary>As a wallet shows it, and safeguards demand it.</summary>
    public static string WithChecksum(string address = Target) => RootstockAddress.WithChecksum(address, chain: null);

    public PayingRail Rail =>
        (PayingRail)Office.Gate.Get<Wallets>().Named(Manner == PayoutManner.Invoice ? "INVOICES" : "CHAIN")!;

    public PayingRail.Outside Outside => Rail.Of(Office.Tenant);

    public async Task<PayingOffice> ConnectAsync()
    {
        Outside.Clock = Office.Gate.Node.Settings.Clock;
        var key = (Manner == PayoutManner.Signature ? PayingRail.BySignature : "") + Ids.NewRandom();
        await Office.ConnectAsync(Rail.Name, new() { [Rail.Settings[0].Name] = key });
        return this;
    }

    public Task<T> FirstAsync<T>(Command<T> command) => Office.DoAsync(command);

    public Task<T> SecondAsync<T>(Command<T> command) => Office.DoAsync(command, Office.Lender.SecondAdmin);

    public async Task<T> BothAsync<T>(Command<T> command)
    {
        await FirstAsync(command);
        return await SecondAsync(command);
    }

    public Task RateAsync(string price) => BothAsync(new SetExchangeRate("BTC", Office.Currency, price));

    /// <summary>The payout of a loan, by default of a new one, which waits for the second admin.</summary>
    public async Task<PaymentKey> WaitingAsync(LoanKey? loan = null, long amount = 60_000) => (await FirstAsync(
        new AddDisbursement(loan ?? (await Office.SignedAsync(amount, new(Rail.Rail, Target))).Key))).Key;

    /// <summary>The same with an address that no other payout has.</summary>
    public async Task<PaymentKey> WaitingElsewhereAsync() =>
        (await Office.WaitingAsync(Rail.Rail, Rootstock.Anvil.NewAddress())).Key;

    public async Task<SentMoney> SendAsync(LoanKey? loan = null) =>
        await SecondAsync(new SendPayout(await WaitingAsync(loan)));

    /// <summary>An investor who has paid in 100,000.</summary>
    public async Task<(IntentId Id, string Source)> InvestedAsync(string repaidTo = Target)
    {
        var source = await Office.SourceAsync(FundingNetwork.Rootstock, "DOC");
        var (intent, _) = await Office.IntentAsync(source, 100_000, repaidTo);
        await FirstAsync(new Fund(Office.Project, new()
        {
            SourceId = source,
            IntentId = intent.Value,
            Amount = Office.Of(100_000),
            Proof = MemoryRail.NewHash(),
            ValueDate = await Office.TodayAsync(),
        }));
        return (intent, source);
    }

    /// <summary>The rail shows these, and the node does all that is due.</summary>
    public async Task SeeAsync(params Sighting[] spends)
    {
        Array.ForEach(spends, Outside.Spends.Enqueue);
        await Office.SettleAsync();
    }

    public async Task<SentMoney> IsAsync(SentMoney sent, PayoutStatus status, PayoutDoubt? doubt = null)
    {
        await SeeAsync();
        var now = (await Office.AskAsync(new FindPayout(sent.Key)))!;
        Assert.Equal((status, doubt), (now.Status, now.Doubt));
        return now;
    }

    public async Task<LoanStatus> LoanAsync(SentMoney sent) => (await Office.Lender.LoanAsync(sent.LoanKey)).Status;

    public async Task<List<PaymentKey>> ListedAsync() =>
        [.. (await Office.AskAsync(new ListWalletPayouts())).Edges.Select(edge => edge.Node.Key)];

    public Task<List<string>> UnknownAsync() => Office.UnknownAsync();

    public async Task<List<(DateOnly On, Money Amount)>> FeesAsync() =>
    [
        .. from posting in await Office.Lender.JournalAsync()
           from line in posting.Lines
           where line.Account == LedgerAccount.NetworkFees
           select (posting.On, line.Amount),
    ];
}
