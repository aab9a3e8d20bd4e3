using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Ledgers;
using Growr.Features.Projects;

namespace Growr.Host.Tests.Simulation;

/// <summary>Capital comes and goes by bank.</summary>
internal static class CapitalMoves
{
    [Move]
    public static async Task InvestAsync(Play play)
    {
        if (!await TermsMoves.AllowAsync(play, 0))
            return;
        var (tranche, amount) = (play.Dice.Pick(Tranche.Senior, Tranche.Junior), play.Dice.Hundreds(100, 600));
        var investor = await SignAsync(play, Source($"fund{play.Investors.Count}", tranche), amount, "0110223344");
        var slip = play.World.Receive(Purse.Bank, amount, play.Today);
        investor.Pocket.Pay(amount, play.Today);
        investor.Transfer = (slip, await EnterAsync(play, slip, (office, typed) => Incoming(office, typed, investor)));
        if (play.Dice.Next(3) == 0)
            await play.BothAsync(office => office.DoAsync(
                new NotePayment(investor.Contract[office].Id, amount.Kes(), slip.On, slip.Reference),
                investor.Contract[office].Caller));
    }

    [Move(2)]
    public static async Task AddOwnAsync(Play play)
    {
        var kind = play.Dice.Pick(FundingKind.Principal, FundingKind.Donation);
        var slip = play.World.Receive(Purse.Bank, play.Dice.Hundreds(10, 300), play.Today);
        play.Tell($"The office adds {slip.Amount:N2} as {kind}.");
        await EnterAsync(play, slip, (office, typed) => Incoming(office, typed, null, kind));
    }

    [Move]
    public static async Task AssignAsync(Play play)
    {
        var slip = play.World.Receive(Purse.Bank, play.Dice.Hundreds(10, 300), play.Today);
        play.Tell($"{slip.Amount:N2} arrive without a source, and are assigned to the office's own.");
        await play.BothAsync(async office =>
        {
            var entry = await office.DoAsync(new Fund(
                office.Project, new() { Amount = slip.Amount.Kes(), Proof = slip.Reference, ValueDate = slip.On }));
            await office.DoAsync(new AssignUnmatched(office.Project, entry.Row.Key, "own"));
        });
    }

    [Move]
    public static async Task BounceAsync(Play play)
    {
        if (AnyInvestor(play) is not { Transfer: var (slip, keys), WasPaid: false } investor)
            return;
        await play.Careless.CorrectAsync();
        play.Tell($"The bank takes {investor.Name}'s transfer back.");
        var day = play.Today;
        play.World.Bounce(slip, day);
        investor.Pocket.Bounce(slip, day);
        investor.Transfer = null;
        await play.SoonerOrLaterAsync(
            office => PostAsync(office, new RevertFunding(office.Project, keys[office], "Bounced", false, day)));
    }

    [Move(4)]
    public static async Task RepayAsync(Play play)
    {
        if (AnyInvestor(play) is not { } investor || await RefundAsync(play, investor) is not { Slip: var slip }
            || play.Dice.Next(3) > 0)
            return;
        var (id, caller) = investor.Contract[play.Careful];
        var own = await play.Careful.DoAsync(new ConfirmRefundReceived(id, slip.Amount.Kes(), slip.On), caller);
        if (own.Ledger.Items.Any(item => item.State == ItemState.NotStated))
            throw new FailedCheckException("a ledger", $"the confirmation of {slip.Amount:N2} has found no entry");
    }

    /// <summary>Pays an investor some of what is due; null if nothing is.</summary>
    public static async Task<Transfer?> RefundAsync(Play play, Investor investor, int backdated = 0)
    {
        if (await investor.ClaimAsync(play.Careful) is not { } claim)
            return null;
        // The office's own node refuses yield that was not earned by the day of its entry.
        var (kind, amount) = backdated == 0 && claim.YieldNow.IsPositive && play.Dice.Next(2) == 0
            ? (FundingKind.Yield, claim.YieldNow.Units())
            : (FundingKind.Principal, Math.Floor(claim.PrincipalNow.Units() / play.Dice.Pick(1, 2, 20)));
        if (amount == 0 || (claim.Tranche == Tranche.Junior && !await TermsMoves.AllowAsync(play, amount)))
            return null;
        play.Tell($"{investor.Name} is paid {amount:N2} of {kind}.");
        investor.Pocket.Get(amount, play.Today);
        var step = play.Step;
        var slip = play.World.Pay(Purse.Bank, amount, play.Today);
        var keys = await play.EnterAsync(slip, EnterAsync, ReverseAsync, backdated == 0
            ? null
            : ($"dates it {backdated} days back", slip with { On = slip.On.AddDays(-backdated) }));
        return new(FundingDirection.Outgoing, slip, EnterAsync, keys) { Kind = kind };

        // Less may be due by the time of a correction. The refusal then tells the office to give a reason.
        async Task<FundingKey> EnterAsync(Office office, Slip typed)
        {
            var (money, key) = (Outgoing(office, typed, investor) with { Kind = kind }, default(FundingKey));
            if (play.Step == step)
                return await PostAsync(office, new Refund(office.Project, money));
            if (await Office.IsAcceptedAsync(
                async () => key = await PostAsync(office, new Refund(office.Project, money))))
                return key;
            key = (await office.DoAsync(new ProposeRefund(office.Project, money, "It was due on its day"))).Row.Key;
            return (await office.DoAsync(new ConfirmRefund(office.Project, key), office.Second)).Row.Key;
        }
    }

    [Move]
    public static async Task RepayOutOfOrderAsync(Play play)
    {
        var amount = play.Dice.Hundreds(5, 50);
        await play.Careless.CorrectAsync();
        await play.BothAsync(SpendingMoves.ShareAsync);
        if (await LendingMoves.FreeAsync(play.Careful) < amount || await CostCheck.ShownAsync(play.Careful) > 0)
            return;
        var slip = play.World.Pay(Purse.Bank, amount, play.Today);
        await play.AloneAsync($"take {amount:N2} of the office's capital out of order", async office =>
        {
            var key = await ProposeAsync(office);
            await office.TryAloneAsync(new ConfirmRefund(office.Project, key));
            await office.TryAsync(new RejectRefund(office.Project, key), office.Second);
        });
        play.Tell("Two admins do that.");
        await play.BothAsync(async office =>
            await office.DoAsync(new ConfirmRefund(office.Project, await ProposeAsync(office)), office.Second));

        async Task<FundingKey> ProposeAsync(Office office) =>
            (await office.DoAsync(new ProposeRefund(office.Project, Outgoing(office, slip, null), "Rent"))).Row.Key;
    }

    public static Investor? AnyInvestor(Play play) =>
        play.Investors.FindAll(one => one.Transfer is not null) is [_, ..] some ? play.Dice.Pick([.. some]) : null;

    public static async Task<Investor> SignAsync(Play play, FundingSource source, decimal amount, string address)
    {
        var name = $"Investor {play.Investors.Count + 1}";
        play.Tell($"{name} gives {amount:N2} of {source.Tranche} capital, by {source.NetworkName}.");
        play.Investors.Add(new(name, source.Id, await play.BothAsync(async office =>
        {
            var email = $"{Ids.NewRandom()}@funds.example";
            await office.DoAsync(new AddProjectFunding(office.Project, source));
            var invited = await office.DoAsync(new InviteInvestor(office.Project, Email: email, Name: name));
            await office.DoAsync(new RegisterInvited(email, invited.Otp!, Office.Password), Caller.Public);
            var id = invited.Intent.Id;
            var investor = new Caller(Role.Investor, invited.Intent.InvestorId, MembershipRules.Node, "test");
            var terms = new CommitmentForm { Amount = amount.Kes(), SourceId = source.Id, InvestorAddress = address };
            var contract = await office.DoAsync(new AcceptInvitation(id, terms), investor);
            await office.DoAsync(new SignContract(id, contract.Hash, Office.Password), investor);
            await CountersignAsync(office, source, new CountersignContract(id, contract.Hash));
            return (id, investor);
        })));
        return play.Investors[^1];
    }

    public static async Task CountersignAsync(Office office, FundingSource source, CountersignContract countersign)
    {
        if ((source.Bank ?? (object?)source.FundingAddress) is not null && await office.TryAloneAsync(countersign))
            throw new FailedCheckException("one admin", "she signed a contract with an account of her choice");
        await office.DoAsync(countersign, office.Second);
    }

    public static FundingSource Source(string id, Tranche tranche) => new()
    {
        Id = id,
        Type = FundingType.Bank,
        NetworkName = FundingNetwork.Bank,
        TokenName = "KES",
        Bank = new("Lake Bank", "0110 2233 4455"),
        Tranche = tranche,
        InterestRate = RateE4.FromPercent(tranche == Tranche.Senior ? 10 : 0),
        LeverageFactor = tranche == Tranche.Senior ? FactorE4.Parse("4") : null,
        FundingMinAmount = 100m.Kes(),
        FundingMaxAmount = 9_000_000m.Kes(),
    };

    /// <summary>Without an investor it is the office's own money.</summary>
    public static Command<FundingRowView> Incoming(
        Office office, Slip slip, Investor? from, FundingKind kind = FundingKind.Principal) =>
        new Fund(office.Project, new()
        {
            SourceId = from?.Source ?? "own",
            IntentId = from?.Contract[office].Id.Value,
            Amount = slip.Amount.Kes(),
            Kind = kind,
            Proof = slip.Reference,
            ValueDate = slip.On,
            IsSeparate = true,
        });

    public static OutgoingFunding Outgoing(Office office, Slip slip, Investor? to) => new()
    {
        Kind = FundingKind.Principal,
        SourceId = to?.Source ?? "own",
        IntentId = to?.Contract[office].Id.Value,
        Amount = slip.Amount.Kes(),
        Proof = slip.Reference,
        ValueDate = slip.On,
    };

    public static Task ReverseAsync(Office office, FundingKey key) =>
        PostAsync(office, new RevertFunding(office.Project, key, "Mistyped", EnteredWrongly: true));

    private static Task<Dictionary<Office, FundingKey>> EnterAsync(
        Play play, Slip slip, Func<Office, Slip, Command<FundingRowView>> entry) =>
        play.EnterAsync(slip, (office, typed) => PostAsync(office, entry(office, typed)), ReverseAsync);

    public static async Task<FundingKey> PostAsync(Office office, Command<FundingRowView> command)
    {
        var entry = await office.DoAsync(command);
        if (entry.Status == FundingRowStatus.Proposed)
            await office.DoAsync(new ConfirmFunding(office.Project, entry.Row.Key), office.Second);
        return entry.Row.Key;
    }
}
