using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Rails;
using Growr.Features.Core;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Balances;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Rails.Balances;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Jobs;
using Growr.Node.Outbound;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Lightning;

/// <summary>Each seed is an organization with a random wallet. Many share a node, and so its restarts.</summary>
[Slow]
public sealed class RandomWalletTests(ITestOutputHelper output)
{
    /// <summary>The first seed of each node, and how many it has.</summary>
    public static IEnumerable<TheoryDataRow<int, int>> Nodes => Enumerable.Range(Depth.Seed, Depth.Pick(4, 8, 1000))
        .GroupBy(seed => seed / SeedsPerNode, (_, seeds) => new TheoryDataRow<int, int>(seeds.First(), seeds.Count()));

    [Theory, MemberData(nameof(Nodes))]
    public async Task No_payout_leaves_twice_and_each_satoshi_is_booked_or_listed(int first, int count)
    {
        var ends = await PlayAsync(Enumerable.Range(first, count), restarts: new(first / SeedsPerNode));
        output.WriteLine(string.Join('\n', ends.Order().CountBy(end => end)));
    }

    [Fact, Requires(Need.Deep)]
    public async Task With_a_wallet_that_answers_at_once_money_waits_for_an_admin_only_if_it_has_no_proof()
    {
        using var web = new OutsideWeb(isLoopbackAllowed: true);
        var clock = new SilentClock();
        var rail = new RandomRail(web, clock);
        await using var house = HouseOf(rail, clock);
        var portal = await house.StartAsync();
        foreach (var seed in Enumerable.Range(Depth.Seed, SeedsPerNode))
        {
            var office = await WalletOffice.FoundSmallAsync(portal.Api.Gate);
            var wallet = rail.Wallets[office.Tenant] = new(seed, clock) { IsCalm = true };
            await office.ConnectAsync(RandomRail.Provider, new() { ["connection"] = $"{seed}" });
            var (loan, _) = await office.LoanAsync();
            wallet.Receive((await office.PayToAsync(RandomRail.Provider, loan, 5000)).Invoice!);
            var payment = await office.WaitingAsync(PaymentRail.Lightning, PayingOffice.Target);
            await office.DoAsync(new SendPayout(payment.Key), office.Lender.SecondAdmin);
            await portal.Node.IdleAsync();
            wallet.Tick();

            var came = Assert.Single(await office.PaymentsAsync());
            var sent = (await office.AskAsync(new FindPayout(payment.Key)))!;
            var status = wallet.ProvesIncome ? ArrivalStatus.Booked : ArrivalStatus.Unmatched;
            Assert.Equal((seed, status, wallet.ProvesPayouts, !wallet.ProvesPayouts),
                (seed, came.Status, sent.Status == PayoutStatus.Paid, sent.Doubt == PayoutDoubt.PaidWithoutProof));
        }
    }

    private static WalletHouse HouseOf(RandomRail rail, TimeProvider clock) => new()
    {
        Rails = new(new("OFF", PaymentRail.Bitcoin) { IsOffered = false }, rail),
        Changed = usual => usual with { Clock = clock },
    };

    private static async Task<List<string>> PlayAsync(IEnumerable<int> seeds, Random restarts)
    {
        using var web = new OutsideWeb(isLoopbackAllowed: true);
        var clock = new SilentClock();
        var rail = new RandomRail(web, clock);
        await using var house = HouseOf(rail, clock);
        var portal = await house.StartAsync();
        var worlds = await Task.WhenAll(seeds.Select(async seed =>
        {
            var office = await WalletOffice.FoundSmallAsync(portal.Api.Gate);
            var world = new World(seed, portal, office, rail.Wallets[office.Tenant] = new(seed, clock));
            await world.BeginAsync();
            return world;
        }));
        int[] restartsAt = [restarts.Next(3), restarts.Next(3, Minutes.Length - CalmSteps)];
        foreach (var (step, minutes) in Minutes.Index())
        {
            await Task.WhenAll(worlds.Select(world => world.StepAsync(isCalm: step >= Minutes.Length - CalmSteps)));
            if (restartsAt.Contains(step)) await portal.RestartAsync(() => { });
            await portal.Node.IdleAsync();
            clock.Advance(TimeSpan.FromMinutes(minutes));
            Array.ForEach(worlds, world => world.WakeJobs());
            await portal.Node.IdleAsync();
        }
        return [.. await Task.WhenAll(worlds.Select(world => world.CheckAsync()))];
    }

    /// <summary>Its timers never fire, so a step runs only the jobs of wallets, and each of them once.</summary>
    private sealed class SilentClock() : DemoClock(new(2026, 1, 12, 9, 0, 0, TimeSpan.Zero))
    {
        private readonly TestClock _standing = new();

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            _standing.CreateTimer(callback, state, dueTime, period);
    }

    private sealed class World(int seed, PortalNode portal, WalletOffice founded, RandomWallet wallet)
    {
        private LoanKey _repaid, _paidOut;
        private PaymentKey _payment;
        private bool _isPaid;

        private WalletOffice Office => founded.On(portal.Api.Gate);

        public async Task BeginAsync()
        {
            await founded.ConnectAsync(RandomRail.Provider, new() { ["connection"] = $"{seed}" });
            _repaid = (await founded.LoanAsync()).Key;
            _paidOut = (await founded.SignedAsync(PayoutSat, new(PaymentRail.Lightning, PayingOffice.Target))).Key;
            _payment = (await founded.DoAsync(new AddDisbursement(_paidOut))).Key;
            foreach (var sat in (long[])[5000, UnpaidSat, 5000])
                if (await founded.PayToAsync(RandomRail.Provider, _repaid, sat) is var to && sat != UnpaidSat)
                    wallet.Receive(to.Invoice!);
            wallet.Spend(OwnersSat);
            wallet.Spend(OwnersSat);
        }

        /// <summary>Admins stop a payout as early as the node and the wallet's history allow, and pay again.</summary>
        public async Task StepAsync(bool isCalm)
        {
            wallet.IsCalm = isCalm;
            wallet.Tick();
            if (_isPaid) return;
            var sent = await Office.AskAsync(new FindPayout(_payment));
            _isPaid = sent?.Status == PayoutStatus.Paid;
            var looksUnpaid = sent is { FromWallet.IsRefused: true } ? seed % 2 == 0 || sent.Doubt is not null
                : sent is { Status: PayoutStatus.Sending } && !wallet.ShowsPayment(PayoutSat);
            if (looksUnpaid && await TryAsync(new SettlePayout(_payment), Office.Lender.Admin, Codes.IllegalState))
                sent = await Office.DoAsync(new SettlePayout(_payment), Office.Lender.SecondAdmin);
            if (sent is { Status: PayoutStatus.Failed })
                (_payment, sent) = ((await Office.DoAsync(new AddDisbursement(_paidOut))).Key, null);
            if (sent is null)
                await TryAsync(new SendPayout(_payment), Office.Lender.SecondAdmin, Codes.RailUnavailable);
        }

        public void WakeJobs()
        {
            var (gate, key) = (portal.Api.Gate, new PollKey(founded.Tenant, RandomRail.Provider, 1));
            gate.Get<WalletPolls>().Wake(key);
            gate.Get<PayoutJob>().Wake(new SpendingRail(key.Tenant, gate.Get<Wallets>().Named(key.Provider)!));
            gate.Get<BalanceJob>().Wake(key);
        }

        /// <returns>How the payout has ended.</returns>
        public async Task<string> CheckAsync()
        {
            var listed = (await Office.PaymentsAsync()).Where(one => one.Status == ArrivalStatus.Unmatched)
                .Sum(one => one.Amount.MinorUnits);
            var (came, booked) = (wallet.Settled(isOut: false).Sum(), (await Office.RepaidAsync(_repaid)).MinorUnits);
            Require(came == booked + listed, $"Of {came} sat, {booked} are booked and {listed} listed.");

            var differences = Assert.Single(await Office.AskAsync(new ListWalletBalances())).Differences();
            Require(differences is (null, null), $"The balance differs by {differences}.");

            var (left, sent) = (wallet.Settled(isOut: true), await Office.AskAsync(new FindPayout(_payment)));
            Require(sent is not null, "The payout could not be sent.");
            var (times, isBooked) = (left.Count(sat => sat == PayoutSat), sent!.Status == PayoutStatus.Paid);
            var end = $"paid {times} times, {sent.Status} {sent.Doubt}";
            Require(isBooked ? times == 1 : times <= 1 && sent.Doubt is not null, end);
            Require(isBooked == ((await Office.Lender.LoanAsync(_paidOut)).Status == LoanStatus.Disbursed), end);
            var unknown = (await Office.AskAsync(new ListUnknownSpends())).Edges
                .Sum(edge => (long)edge.Node.Tokens!.Count());
            var own = times == 1 && sent.Proof is not null ? PayoutSat : 0;
            Require(left.Sum() == unknown + own, $"Of {left.Sum()} sat that left, {unknown} are unknown; {end}.");
            return end;
        }

        private async Task<bool> TryAsync(Command<SentMoney> command, Caller by, string allowedCode)
        {
            var fault = await Record.ExceptionAsync(() => Office.DoAsync(command, by));
            Require(fault is null || (fault as RefusedError)?.Refusal.Code == allowedCode, $"{fault}");
            return fault is null;
        }

        private void Require(bool isSo, string what) => Assert.True(isSo, $"World {seed}: {what} {Depth.Again(seed)}");
    }

    private const int SeedsPerNode = 50, CalmSteps = 3, PayoutSat = 30_000, OwnersSat = 800, UnpaidSat = 700;
    private static readonly double[] Minutes = [0.5, 0.5, 1, 1, 3, 10, 50, 61, 61, 61];
}
