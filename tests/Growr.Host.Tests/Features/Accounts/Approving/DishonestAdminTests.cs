using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Simulation;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Accounts.Approving;

/// <summary>
/// One admin under STRICT, with every account that she can invite or reset, and with her API key. The entries of money
/// that one admin can invent are in <c>LoneMoves</c>, where the bank's statement or the investor finds each.
/// </summary>
[Slow]
public sealed class DishonestAdminTests(PayingHouse house) : IClassFixture<PayingHouse>
{
    private PayingOffice _paying = null!;
    private Caller _thief = null!;
    private ActorId _ownAgent;
    private List<Caller> _hers = [];

    private WalletOffice Office => _paying.Office;

    private Lender Lender => Office.Lender;

    [Theory]
    [MemberData(nameof(EveryDecisionTests.Names), MemberType = typeof(EveryDecisionTests))]
    public async Task None_of_her_accounts_completes_a_decision(string name)
    {
        await GatherAccountsAsync();
        var confirm = await Decisions.All[name].ProposeAsync(new(_paying, _thief));

        foreach (var account in _hers)
            Assert.False(await CountsAsync(confirm(account, new(WalletOffice.Password, "Mine."), Ids.NewRandom())));

        Assert.True(await confirm(Lender.SecondAdmin, null, Ids.NewRandom()));
    }

    [Fact]
    public async Task She_neither_confirms_one_of_her_accounts_nor_relaxes_the_policy()
    {
        await GatherAccountsAsync();
        var relax = (await Lender.WishAsync(ApprovalPolicy.Sole, _thief))!;

        await AllAreRefusedAsync(relax);
        await AllAreRefusedAsync(new ChooseSolePolicy { Approval = new(WalletOffice.Password, "Mine.") });
        foreach (var account in _hers.Where(account => account.User != _thief.User))
        {
            var version = (int)(await Lender.AskAsync(new GetUser(account.User)))!.Version;
            await AllAreRefusedAsync(new ConfirmAdmin(account.User, version));
        }

        Assert.Equal(ApprovalPolicy.Strict, Lender.Stored().ApprovalPolicy);
    }

    [Fact]
    public async Task No_cash_reaches_a_member_whom_she_has_invented_or_reset()
    {
        await GatherAccountsAsync();
        var (paid, real) = await Office.LoanAsync(6_000);
        var payoff = (await Lender.AskAsync(new GetPayoff(paid)))!.Amount;
        await Lender.DoAsync(new AddRepayment(paid, payoff + Office.Of(100), PaymentRail.Bank, "QK1234"));
        await TakeOverAsync(real);
        List<Member> members = [real];
        foreach (var inviter in _hers.ToList())
        {
            members.Add(await Lender.RegisterAsync(await Lender.InviteAsync(Ids.NewRandom(), by: inviter)));
            await Lender.IssueAsync(members[^1]);
        }
        var before = await MoneyAsync();

        foreach (var member in members)
        {
            await Lender.DoAsync(new AssignBorrower(member.Id, _ownAgent), _thief);
            var loan = await Office.SignedAsync(150_000, new(PaymentRail.Cash, null), member);
            var payout = await Lender.DoAsync(new AddDisbursement(loan.Key), _thief);
            var code = Assert.Single(await Lender.AskAsync(new ListMyCodes(), member.Caller)).Code;
            await AllAreRefusedAsync(new ConfirmDisbursement(payout.Key, code), member.Caller);
            await AllAreRefusedAsync(new ConfirmDisbursement(payout.Key, Proof: "QK9999"), member.Caller);
        }

        Assert.Equal(before, await MoneyAsync());
    }

    [Fact]
    public async Task She_lowers_no_debt_and_takes_out_no_capital()
    {
        await GatherAccountsAsync();
        var (loan, _) = await Office.LoanAsync(150_000);
        var today = await Office.TodayAsync();
        var before = await MoneyAsync();

        Command<LoanView>[] changes =
        [
            new WriteOffLoan(loan, "Moved away.", true),
            new WaiveCharges(loan, WaivedCharge.Principal, Office.Of(100_000), "Illness."),
            new PauseDelinquency(loan, today, today.AddYears(1), "Flood."),
        ];
        foreach (var change in changes)
        {
            await AllAreRefusedAsync(
                new ConfirmLoanChange(loan, (await Lender.DoAsync(change, _thief)).Proposal!.Number));
            await Lender.DoAsync(new RejectLoanChange(loan));
        }
        await AllAreRefusedAsync(new CancelLoan(loan, "Never paid."));
        var source = (await Office.AccountAsync()).Sources[0].Source.Id;
        var withdrawal = await Lender.DoAsync(new Refund(Office.Project, new()
        {
            Kind = FundingKind.Principal,
            SourceId = source,
            Amount = Office.Of(80_000),
            Proof = "QK1234",
            ValueDate = today,
        }), _thief);
        await AllAreRefusedAsync(new ConfirmFunding(Office.Project, withdrawal.Row.Key));

        Assert.Equal(before, await MoneyAsync());
    }

    [Fact]
    public async Task She_repays_no_investor_whose_contract_nobody_has_countersigned()
    {
        await GatherAccountsAsync();
        var source = await Office.SourceAsync(FundingNetwork.Rootstock, "DOC");
        var (intent, _, _) = await Office.SignedByInvestorAsync(source, 200_000, PayingOffice.WithChecksum());
        var today = await Office.TodayAsync();
        await Lender.DoAsync(new Fund(Office.Project, new()
        {
            SourceId = source,
            IntentId = intent.Value,
            Amount = Office.Of(200_000),
            Proof = MemoryRail.NewHash(),
            ValueDate = today,
        }), _thief);
        var before = await MoneyAsync();

        var refund = await Lender.DoAsync(new Refund(Office.Project, new()
        {
            Kind = FundingKind.Principal,
            SourceId = source,
            IntentId = intent.Value,
            Amount = Office.Of(180_000),
            Proof = MemoryRail.NewHash(),
            ValueDate = today,
        }), _thief);

        Assert.Equal(FundingRowStatus.Proposed, refund.Status);
        await AllAreRefusedAsync(new ConfirmFunding(Office.Project, refund.Row.Key));
        Assert.Equal(before, await MoneyAsync());
    }

    /// <summary>A new way to give an approval must be tried above, or name the test that tries a second account.
    /// </summary>
    [Fact]
    public void Every_command_that_approves_money_is_tried()
    {
        string[] elsewhere =
        [
            "ChangeRemoteDetails", "SignRemoteContract", "WaiveRemoteBreach", // FundTests
            "ApproveSheet", // Decisions has it from ApprovalAsync.
            "ConfirmInvestorAccount", // NewAccountTests
            "EraseUser", // It only proposes, as in BouncingPaymentTests.
            "SetCreditCommittee", // CommitteeTests
            "SetGuaranteeLimit", // It only proposes, as in GuaranteeTests.
            "SetFileRules", // It only proposes, as in Decisions.
            "ConfirmReturn", // It is one Confirmation with ConfirmDisbursement.
            "SendPayouts", // It is SendPayout for several.
        ];
        var table = File.ReadAllText(
            Path.Combine(Sources.Root, "tests/Growr.Host.Tests/Features/Accounts/Approving/Decisions.cs"));

        var approving = MoneyCommandTests.Simulated().Where(typeof(IApproving).IsAssignableFrom);
        Assert.All(approving.Select(command => command.Name).Except(elsewhere),
            name => Assert.Contains($"new {name}(", table, StringComparison.Ordinal));
    }

    private async Task GatherAccountsAsync()
    {
        _paying = await house.OfficeAsync(PayoutManner.Transfer);
        _thief = await Lender.AdminAsync(by: Lender.Operator);
        var invited = await Lender.AdminAsync(by: _thief);
        var colleague = await Lender.AdminAsync(by: Lender.Operator);
        var email = (await Lender.AskAsync(new GetUser(colleague.User)))!.Email!;
        var reset = await Lender.DoAsync(new ResetPassword(colleague.User), _thief);
        await Lender.DoAsync(new SetPassword(email, reset.Otp!, WalletOffice.Password), Caller.Public);
        await Lender.DoAsync(new ResetSecondFactor(colleague.User), _thief);
        var ownAgent = await Lender.RegisterAsync(await Lender.InviteAsync("Own", UserType.OriginatorAgent, _thief));
        _ownAgent = ownAgent.Id;
        var realAgent = await Lender.RegisterAsync(await Lender.InviteAsync("Real", UserType.OriginatorAgent));
        await TakeOverAsync(realAgent);
        var key = _thief with { Key = new KeyGrant(new("key"), _thief.User, [.. Enum.GetValues<ApiRight>()]) };
        var invitedTwice = await Lender.AdminAsync(by: invited);
        _hers = [_thief, key, invited, invitedTwice, colleague, ownAgent.Caller, realAgent.Caller];
    }

    /// <summary>She gives somebody a new PIN, and waits until the account can act again.</summary>
    private async Task TakeOverAsync(Member person)
    {
        var reset = await Lender.DoAsync(new ResetPIN(person.Phone), _thief);
        await Lender.DoAsync(new SetPIN(person.Phone, reset.Otp!, Lender.Pin), Caller.Public);
        house.House.Portal.Clock.Advance(TimeSpan.FromHours(25));
    }

    private async Task AllAreRefusedAsync<T>(Command<T> command, params Caller[] others)
    {
        foreach (var account in _hers.Concat(others))
            await Assert.ThrowsAsync<RefusedError>(() => Lender.DoAsync(command, account));
    }

    private static async Task<bool> CountsAsync(Task<bool> attempt)
    {
        try
        {
            return await attempt;
        }
        catch (RefusedError)
        {
            return false;
        }
    }

    /// <summary>The balance of each account of the ledger.</summary>
    private async Task<List<string>> MoneyAsync() =>
    [
        .. from posting in await Lender.JournalAsync()
           from line in posting.Lines
           group line.Amount.MinorUnits by (line.Account.Number, line.Amount.Currency) into account
           select $"{account.Key}: {account.Sum()}",
    ];
}
