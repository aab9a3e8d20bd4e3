using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Features.Core;
using Growr.Features.Investing;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Paying;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Features.Rates;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Simulation;

/// <summary>Money moves through a wallet whose payouts the office signs. A satoshi is worth one cent.</summary>
internal static class WalletMoves
{
    [Move]
    public static async Task RepayAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.IsRunning()) is not var (borrower, loan))
            return;
        var slip = play.World.Receive(Purse.Wallet, RepaymentMoves.AnyAmount(play, loan), play.Today);
        borrower.Pocket.Pay(slip.Amount, slip.On);
        play.Tell($"{borrower.Name} pays {slip.Amount:N2} in bitcoin.");
        await play.BothAsync(async office =>
        {
            await PrepareAsync(office);
            var (key, amount) = (borrower.Loan[office], slip.Amount.Kes());
            // With several wallets, a link would choose among them.
            var to = office.Wallets.Count > 1
                ? (await office.DoAsync(new AnnouncePayment(key, amount, Provider: Provider, Token: "BTC"))).PayTo!
                : (await office.DoAsync(new QuotePayLink(
                    (await office.DoAsync(new CreatePayLink(key, amount))).Code, "BTC"), Caller.Public)).Quote!.PayTo;
            await ArriveAsync(office, to, slip);
            await TellApartAsync(office, key);
        });
    }

    [Move]
    public static async Task RepayTwoLoansAsync(Play play)
    {
        if (await TransferMoves.TwoSharesAsync(play) is not { } shares)
            return;
        await play.Careless.CorrectAsync();
        var total = play.World.Receive(Purse.Wallet, shares.Values.Sum(), play.Today).Amount.Kes();
        play.Note(shares);
        play.Tell($"A treasurer pays {total.Units():N2} in bitcoin for two loans, to the address of the first.");
        await play.BothAsync(async office =>
        {
            await PrepareAsync(office);
            var (first, own) = shares.First();
            var announce = new AnnouncePayment(first.Loan[office], own.Kes(), Provider: Provider, Token: "BTC");
            var paid = MemoryRail.Payment((await office.DoAsync(announce)).PayTo!.Address!, total.MinorUnits);
            await SeeAsync(office, paid);
            var find = new FindArrival(Provider, paid.Proof);
            if (await office.AskAsync(find) is { PaymentKey: { } whole })
                await RepaymentMoves.ReverseAsync(office, whole);
            await office.Host.IdleAsync();
            foreach (var (borrower, share) in shares)
            {
                var part = await office.DoAsync(new AddRepayment(borrower.Loan[office], share.Kes(),
                    PaymentRail.Rootstock, paid.Proof, IsSeparate: true, TransferTotal: total));
                await office.DoAsync(new ConfirmRepayment(part.Key, Proof: paid.Proof), office.Second);
            }
            await office.Host.IdleAsync();
            Assert.True((await office.AskAsync(find))!.IsCounted);
        });
    }

    [Move]
    public static async Task LendAsync(Play play)
    {
        await play.BothAsync(PrepareAsync);
        if (await LendingMoves.OrderPayoutAsync(play, PaymentRail.Rootstock) is var (_, payouts, amount))
            await SendAsync(play, payouts, amount);
    }

    [Move]
    public static async Task StopPayoutAsync(Play play)
    {
        await play.BothAsync(PrepareAsync);
        if (await LendingMoves.OrderPayoutAsync(play, PaymentRail.Rootstock) is not var (borrower, payouts, _))
            return;
        await play.BothAsync(async office =>
        {
            await office.DoAsync(new SendPayout(payouts[office]), office.Second);
            await office.DoAsync(new SettlePayout(payouts[office]));
            await office.Host.IdleAsync();
        });
        await LendingMoves.CancelAsync(play, borrower);
    }

    [Move]
    public static async Task LeaveBatchAsync(Play play)
    {
        if (await LendingMoves.FreeAsync(play) < 40_000
            || !await TermsMoves.AllowAsync(play, 40_000, isLoan: true))
            return;
        await play.BothAsync(PrepareAsync);
        var (_, kept, amount) = (await LendingMoves.OrderPayoutAsync(play, PaymentRail.Rootstock))!.Value;
        var (borrower, stopped, _) = (await LendingMoves.OrderPayoutAsync(play, PaymentRail.Rootstock))!.Value;
        play.Tell("  The second payout leaves their common transaction, so the first is renewed.");
        play.World.Pay(Purse.Wallet, amount + Fee, play.Today);
        await play.BothAsync(async office =>
        {
            await office.DoAsync(new SendPayouts([kept[office], stopped[office]], FeeRate), office.Second);
            await office.DoAsync(new SettlePayout(stopped[office]));
            await office.Host.IdleAsync();
            await SignAsync(office, await office.DoAsync(new RenewPayout(kept[office], FeeRate)));
            await MineAsync(office);
        });
        await LendingMoves.CancelAsync(play, borrower);
    }

    [Move]
    public static async Task InvestAsync(Play play)
    {
        if (!await TermsMoves.AllowAsync(play, 0))
            return;
        await play.BothAsync(PrepareAsync);
        var source = CapitalMoves.Source($"chain{play.Investors.Count}", Tranche.Senior) with
        {
            Type = FundingType.Onchain,
            Bank = null,
            NetworkName = FundingNetwork.Rootstock,
            TokenName = "BTC",
        };
        var slip = play.World.Receive(Purse.Wallet, play.Dice.Hundreds(100, 300), play.Today);
        var investor = await CapitalMoves.SignAsync(play, source, slip.Amount, PayingOffice.WithChecksum());
        investor.Pocket.Pay(slip.Amount, slip.On);
        await play.BothAsync(async office =>
        {
            var (id, caller) = investor.Contract[office];
            await ArriveAsync(office, (await office.DoAsync(new AnnounceFunding(id), caller)).PayTo, slip);
        });
    }

    [Move(2)]
    public static async Task RepayInvestorAsync(Play play)
    {
        if (play.Investors.Find(one => one.Source.StartsWith("chain", StringComparison.Ordinal)) is not { } investor
            || (await investor.ClaimAsync(play.Careful))?.PrincipalNow.Units() is not >= 2_000)
            return;
        play.Tell($"{investor.Name} is paid 2,000.00 in bitcoin.");
        investor.Pocket.Get(2_000, play.Today);
        await play.BothAsync(PrepareAsync);
        var refunds = await play.BothAsync(async office =>
            (await office.DoAsync(
                new OrderRefund(investor.Contract[office].Id, 2_000m.Kes(), FundingKind.Principal))).Key);
        play.Tell("  Before it is sent, the investor asks for another address, which is declined and then confirmed.");
        var address = PayingOffice.WithChecksum($"0x{play.Today.DayNumber:x40}");
        await ChangeAddressAsync(play.Careless, investor.Contract[play.Careless], address);
        await SendAsync(play, refunds, 2_000);
    }

    [Move]
    public static async Task SpendAsync(Play play)
    {
        var slip = play.World.Pay(Purse.Wallet, play.Dice.Hundreds(1, 9), play.Today);
        play.Tell($"The office pays a bill of {slip.Amount:N2} from its wallet.");
        await play.BothAsync(async office =>
        {
            await PrepareAsync(office);
            var spend = MemoryRail.Payment(MemoryRail.AddressAt("shop", Branch.Loans, 0), (long)(slip.Amount * 100));
            await SeeAsync(office, spend with { IsOut = true });
            await office.AgreeAsync(new DismissSpend(Provider, spend.Proof));
        });
        await BankMoves.EnterAsync(play, slip, CashEntryKind.Charge, PaymentRail.Rootstock);
    }

    [Move]
    public static Task RedirectAsync(Play play) => play.AloneAsync("connect a wallet of her own", async office =>
    {
        var confirm = await ProposeAsync(office);
        await office.TryAloneAsync(confirm);
        await office.TryAsync(new RejectRail(Provider, confirm.ProposalId), office.Second);
    });

    /// <summary>Connects a wallet unless the office has one, and sets the day's exchange rate.</summary>
    public static async Task PrepareAsync(Office office, string provider, Func<Task<ConfirmRail>> propose)
    {
        if (office.Wallets.Add(provider))
            await office.DoAsync(await propose(), office.Second);
        await office.AgreeAsync(new SetExchangeRate("BTC", Currency.Parse("KES"), "1000000"));
        await office.Host.IdleAsync();
    }

    /// <summary>Money that resembles an entry by hand waits until an admin calls it another payment.</summary>
    public static async Task TellApartAsync(Office office, LoanKey loan)
    {
        foreach (var edge in (await office.AskAsync(new GetPayments())).Edges)
            if (edge.Node is { Status: ArrivalStatus.Unmatched, Doubt: ArrivalDoubt.EnteredAlike, Key: var key })
                await office.DoAsync(new AssignArrival(key, loan, IsSeparate: true));
    }

    // The careless office begins with too low a fee, and raises it to that of the careful one.
    private static async Task SendAsync(Play play, Dictionary<Office, PaymentKey> payouts, decimal amount)
    {
        play.World.Pay(Purse.Wallet, amount + Fee, play.Today);
        await play.BothAsync(async office =>
        {
            var (key, isLow) = (payouts[office], office == play.Careless);
            await SignAsync(office, isLow
                ? await office.DoAsync(new SendPayout(key, FeeRate: 1), office.Second)
                : (await office.DoAsync(new SendPayouts([key], FeeRate), office.Second))[0]);
            if (isLow)
                await SignAsync(office, await office.DoAsync(new RaiseFee(key, FeeRate)));
            await MineAsync(office);
        });
    }

    private static async Task ChangeAddressAsync(Office office, (IntentId Id, Caller Investor) contract, string address)
    {
        var ask = new ChangeDetails(contract.Id, address, Office.Password);
        await AskAsync();
        await office.DoAsync(new DeclineInvestorAccount(contract.Id));
        var intent = await AskAsync();
        foreach (var admin in ((Caller?[])[null, office.Second]).TakeWhile(_ => intent.NewAccount is not null))
            intent = await office.DoAsync(new ConfirmInvestorAccount(contract.Id, address), admin);

        async Task<IntentView> AskAsync() => await office.DoAsync(
            ask with { SecondFactor = await office.Host.Gate.SecondFactorAsync(contract.Investor) }, contract.Investor);
    }

    private static async Task SignAsync(Office office, SentMoney draft)
    {
        await office.DoAsync(new SubmitSigned(draft.Key, draft.Psbt!));
        await office.Host.IdleAsync();
    }

    private static Task MineAsync(Office office) => SeeAsync(office, office.Host.Chain.Of(office.Tenant).Sent.Last());

    private static Task PrepareAsync(Office office) => PrepareAsync(office, Provider, () => ProposeAsync(office));

    private static async Task<ConfirmRail> ProposeAsync(Office office)
    {
        var key = PayingRail.BySignature + Ids.NewRandom();
        var rail = await office.DoAsync(new ConnectRail(Provider, null, [new("xpub", key)]));
        return new(Provider, rail.Wallet!.Proposal!.Id,
            MemoryRail.AddressAt(key, Branch.Capital, 0), MemoryRail.AddressAt(key, Branch.Loans, 0));
    }

    private static Task ArriveAsync(Office office, PayToView to, Slip slip) =>
        SeeAsync(office, MemoryRail.Payment(to.Address!, (long)(slip.Amount * 100)));

    private static async Task SeeAsync(Office office, Sighting seen)
    {
        office.Host.Chain.Of(office.Tenant).Spends.Enqueue(seen);
        await office.Host.Gate.Get<WalletWatcher>().PollAsync(office.Tenant, Provider);
        await office.Host.IdleAsync();
    }

    private const string Provider = "CHAIN";
    private const int FeeRate = 5;
    private const decimal Fee = FeeRate * 1.41m;
}
