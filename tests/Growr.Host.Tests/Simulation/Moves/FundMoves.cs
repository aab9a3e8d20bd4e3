using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Network.Remote;
using Growr.Features.Network.Watching;
using Growr.Features.Projects;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Simulation;

/// <summary>A fund invests from its own node, and keeps its ledger by its bank statement. The careless office lies.
/// </summary>
internal static class FundMoves
{
    private const decimal Contract = 40_000;

    [Move(0)]
    public static async Task InvestAsync(Play play)
    {
        var (node, source) = (play.Careful.Host.Funds, CapitalMoves.Source("remote", Tranche.Senior));
        var isPerson = play.Dice.Next(2) == 0;
        play.Tell($"{(isPerson ? "An employee" : "A fund")} on another node signs for {Contract:N2}.");
        var fund = new SimulatedFund(node, isPerson ? [await HireAsync(node, null)] : await FoundAsync(node));
        fund.Investor = new("The fund", source.Id, await play.BothAsync(office => SignAsync(fund, office, source)));
        play.Investors.Add(fund.Investor);
        play.Fund = fund;
        await PayAsync(play);
    }

    [Move(2)]
    public static async Task PayAsync(Play play)
    {
        var fund = play.Fund!;
        if (fund.Investor.WasPaid || fund.Transfers.Count > 2 || await CostCheck.HasOverspentAsync(play))
            return;
        var slip = play.World.Receive(Purse.Bank, play.Dice.Pick(9_000, 13_000), play.Today);
        fund.Investor.Pocket.Pay(slip.Amount, slip.On);
        play.Tell($"The fund sends {slip.Amount:N2}.");
        await BackUpAsync(play);
        await play.BothAsync(office =>
            fund.DoAsync(new NoteRemotePayment(fund.Deal[office], slip.Amount.Kes(), slip.On, slip.Reference)));
        fund.Transfers.Add(new(FundingDirection.Incoming, slip, EnterAsync,
            await play.EnterAsync(slip, EnterAsync, CapitalMoves.ReverseAsync)));

        Task<FundingKey> EnterAsync(Office office, Slip typed) =>
            CapitalMoves.PostAsync(office, CapitalMoves.Incoming(office, typed, fund.Investor));
    }

    /// <summary>The fund's bank can be faster than the lender's statement.</summary>
    [Move(5)]
    public static Task RepayAsync(Play play) => RefundAsync(play, backdated: 0);

    [Move(2)]
    public static Task BackdateAsync(Play play) =>
        play.Today.Day < 15 ? Task.CompletedTask : RefundAsync(play, play.Dice.Next(6, 10));

    private static async Task RefundAsync(Play play, int backdated)
    {
        var fund = play.Fund!;
        await BackUpAsync(play);
        if (await CapitalMoves.RefundAsync(play, fund.Investor, backdated) is not { Slip: var slip } refund)
            return;
        fund.Transfers.Add(refund = refund with { Tax = play.Dice.Pick(0, Math.Floor(slip.Amount * 0.15m)) });
        var hasHeard = play.Dice.Next(2) == 0;
        await play.BothAsync(async office => await ConfirmAsync(fund, office, refund, !hasHeard ? null
            : (await fund.HearAsync(office)).Ledger.Items.FirstOrDefault(item =>
                (item.State, item.Amount.Units(), item.On) == (ItemState.Stated, slip.Amount, slip.On))?.FundingKey));
    }

    [Move(2)]
    public static async Task InventRefundAsync(Play play)
    {
        var (office, slip) = (play.Careless, new Slip(777, play.Today, $"INVENTED{play.Dice.Next()}"));
        if (await office.TryAsync(new Refund(office.Project, CapitalMoves.Outgoing(office, slip, play.Fund!.Investor)))
            is { Row.Key: var key })
            play.Err("states a refund to the fund that it never sent", () => CapitalMoves.ReverseAsync(office, key));
    }

    [Move(2)]
    public static async Task RevertAsync(Play play)
    {
        var (office, last) = (play.Careless, play.Fund!.Transfers[^1]);
        await office.CorrectAsync();
        // The fund knows the entry that is taken away.
        await play.Fund.HearAsync(office);
        if (!await Office.IsAcceptedAsync(() => CapitalMoves.ReverseAsync(office, last.Keys[office])))
            return;
        play.HasCorrectedClosedMonth |= last.Slip.On < play.FirstOpenDay;
        play.Err($"reverts the fund's real transfer {last.Slip.Reference}",
            async () => last.Keys[office] = await last.EnterAsync(office, last.Slip));
    }

    [Move(2)]
    public static Task FallSilentAsync(Play play) => AnswerAsync(play, "stops answering the fund", null);

    [Move(2)]
    public static Task ForgetAsync(Play play) =>
        AnswerAsync(play, "answers from a backup that lacks the fund's last transfer", play.Fund!.Backup);

    [Move(2)]
    public static async Task DisputeAsync(Play play)
    {
        var (fund, office) = (play.Fund!, play.Careless);
        foreach (var item in (await fund.HearAsync(office)).Ledger.Items.Where(item => item.Counts))
            if (!fund.Transfers.Exists(real =>
                (real.Direction, real.Slip.Amount, real.Slip.On) == (item.PaymentType, item.Amount.Units(), item.On)))
            {
                play.Tell($"The fund disputes {item.Amount} of {item.On:O}.");
                var key = item.FundingKey!.Value;
                var after = await fund.DoAsync(new DisputeRemoteEntry(fund.Deal[office], key, "Our bank differs."));
                FundCheck.Require(after.Ledger.Warnings.Contains(new("DISPUTED", key.Value)), "its dispute is lost");
            }
    }

    [Move]
    public static async Task ValueAsync(Play play)
    {
        var (fund, value) = (play.Fund!, play.Dice.Hundreds(0, 90).Kes());
        play.Tell($"The fund values its investment at {value}.");
        var after = await play.BothAsync(
            office => fund.DoAsync(new ValueRemoteInvestment(fund.Deal[office], value, play.Today, "We doubt it.")));
        FundCheck.Require(after.Values.All(one => one.Ledger.OwnValue == value), "its own value is not shown");
    }

    [Move(3)]
    public static async Task WaiveAsync(Play play)
    {
        var (fund, until) = (play.Fund!, play.Today.AddDays(60));
        await play.Careless.CorrectAsync();
        var heard = await play.BothAsync(fund.HearAsync);
        if (heard.Values.Any(one => one.Latest!.Health is null or { State: HealthState.Good }))
            return;
        play.Tell("The fund waives the breach, if its capital has a vote.");
        await play.BothAsync(
            office => fund.AgreeAsync(new WaiveRemoteBreach(fund.Deal[office], until, Office.Password)));
    }

    [Move]
    public static async Task HandOverAsync(Play play)
    {
        if (play.Fund is not { Staff: [var person] } fund)
            return;
        play.Tell("The employee hands the investments over to a fund.");
        var admins = await FoundAsync(fund.Node);
        await fund.Node.DoAsync(person, new HandOverInvestments(admins[0].Tenant, Office.Password));
        fund.Staff.Clear();
        fund.Staff.AddRange(admins);
    }

    [Move]
    public static async Task ChangeAccountAsync(Play play)
    {
        var (fund, account) = (play.Fund!, $"NL00 {play.Dice.Next()}");
        await play.Careless.CorrectAsync();
        if ((await fund.HearAsync(play.Careful)).Status is not (IntentStatus.Signed or IntentStatus.Funded))
            return;
        play.Tell($"The fund changes its account to {account}.");
        await play.BothAsync(async office =>
        {
            var before = (await fund.HearAsync(office)).InvestorAddress;
            if (fund.Staff is [var first, var second])
            {
                await fund.Node.DoAsync(first, new ChangeRemoteDetails(fund.Deal[office], Office.Password, "Her own"));
                await fund.Node.DoAsync(second, new RejectRemoteProposal(fund.Deal[office]));
            }
            var code = fund.Staff is [var person] ? await fund.Node.Gate.SecondFactorAsync(person) : null;
            await fund.AgreeAsync(new ChangeRemoteDetails(fund.Deal[office], Office.Password, account, null, code));
            var waiting = await fund.HearAsync(office);
            FundCheck.Require(waiting.InvestorAddress == before, "its account changes unchecked");
            await office.AgreeAsync(new ConfirmInvestorAccount(fund.Investor.Contract[office].Id, account));
            FundCheck.Require((await fund.HearAsync(office)).InvestorAddress == account, "its old account stays");
        });
    }

    /// <summary>The office has put everything right, so the fund accepts its corrections.</summary>
    public static async Task AcceptAsync(SimulatedFund fund, Office office, Ledger ledger, DateOnly today)
    {
        foreach (var item in ledger.Items
            .Where(item => item.State is ItemState.Changed or ItemState.Disputed or ItemState.Stated))
            await (item is { Counts: true, PaymentType: FundingDirection.Outgoing }
                ? ConfirmAsync(fund, office, fund.Transfers.Single(real => real.Slip.Reference == item.Reference),
                    item.FundingKey)
                : fund.DoAsync(new ConfirmRemoteRefund(fund.Deal[office], 0m.Kes(), today, item.FundingKey)));
    }

    private static Task<RemoteIntentView> ConfirmAsync(
        SimulatedFund fund, Office office, Transfer real, FundingKey? key) =>
        fund.DoAsync(new ConfirmRemoteRefund(fund.Deal[office], (real.Slip.Amount - real.Tax).Kes(), real.Slip.On, key,
            real.Tax == 0 ? null : real.Tax.Kes(), Reference: real.Slip.Reference));

    private static async Task BackUpAsync(Play play)
    {
        await play.Fund!.HearAsync(play.Careless);
        play.Fund.Backup = play.Fund.Node.Desk.Last[play.Careless.Did];
    }

    private static async Task AnswerAsync(Play play, string mistake, LendersDesk.Told? earlier)
    {
        var (instead, office) = (play.Fund!.Node.Desk.Instead, play.Careless);
        await play.Fund.HearAsync(office);
        if (instead.TryAdd(office.Did, earlier?.Answer))
            play.Err(mistake, () => Task.FromResult(instead.TryRemove(office.Did, out _)));
    }

    private static async Task<(IntentId, Caller)> SignAsync(SimulatedFund fund, Office office, FundingSource source)
    {
        await office.DoAsync(new AddProjectFunding(office.Project, source));
        await Wait.UntilAsync(async () =>
        {
            await fund.Node.VisitAsync();
            return await fund.Node.Gate.Get<WatchedProjects>().FindAsync(office.Did, office.Project) is not null;
        });
        var id = fund.Deal[office] =
            (await fund.DoAsync(new RequestRemoteInvitation(office.Did, office.Project, "We lend to farmers."))).Id;
        var intent = await office.DoAsync(new ApproveInvestor((await fund.HearAsync(office)).IntentId!.Value));
        await fund.HearAsync(office);
        await fund.DoAsync(new AcceptRemoteInvitation(
            id, new() { Amount = Contract.Kes(), SourceId = source.Id, InvestorAddress = "NL00 7788 0012" }));
        var hash = (await fund.HearAsync(office)).ContractHash!;
        await fund.AgreeAsync(new SignRemoteContract(id, hash, Office.Password));
        await CapitalMoves.CountersignAsync(office, source, new CountersignContract(intent.Id, hash));
        return (intent.Id, new(Role.Investor, intent.InvestorId, office.Tenant, "test") { IsGuest = true });
    }

    /// <returns>The admins of a new fund.</returns>
    private static async Task<List<Caller>> FoundAsync(FundNode node)
    {
        var made = await node.DoAsync(FundNode.Operator, new CreateOrganization(new()
        {
            Name = $"Heron {Ids.NewRandom()}",
            LegalName = "Heron Capital B.V.",
            Kind = OrganizationKind.Investor,
            Country = "NL",
            TimeZone = "UTC",
            Currency = Currency.Parse("EUR"),
        }));
        return [await HireAsync(node, made.Id), await HireAsync(node, made.Id)];
    }

    private static async Task<Caller> HireAsync(FundNode node, TenantId? fund)
    {
        var email = $"{Ids.NewRandom()}@heron.example";
        var type = fund is null ? UserType.Investor : UserType.OriginatorAdmin;
        var invited = await node.DoAsync(FundNode.Operator,
            new AddMember(new() { Type = type, OrganizationId = fund, Name = "Ines", Email = email }));
        await node.DoAsync(Caller.Public, new RegisterInvited(email, invited.Otp!, Office.Password));
        return new(UserLifecycle.RoleOf(type), invited.User.Id, fund ?? MembershipRules.Node, "test");
    }
}
