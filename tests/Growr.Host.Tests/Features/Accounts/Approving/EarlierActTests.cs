using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Integrations;
using Growr.Features.Investing;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Rootstock;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Simulation;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Accounts.Approving;

/// <summary>What was begun in an account before its confirmation. AdminAccountTests has all orders of events.</summary>
public sealed class EarlierActTests(PayingHouse house) : IClassFixture<PayingHouse>
{
    private const string Counts = "counts", Waits = "waits";

    private PayingOffice _paying = null!;
    private Caller _invited = null!;

    // Whoever receives an admin's cash confirms no earlier act of that admin.
    public static TheoryData<string> Names =>
        [.. Decisions.All.Where(one => one.Value.Rule != ApprovalRule.ReceivingCash).Select(one => one.Key)];

    private Lender Lender => _paying.Office.Lender;

    private Caller Inviter => Lender.SecondAdmin;

    [Theory]
    [MemberData(nameof(Names))]
    public async Task The_inviter_is_not_the_second_person_of_a_proposal_from_before_the_confirmation(string name)
    {
        await InviteAsync();
        var confirm = await ProposeAsync(name);
        await ConfirmAccountAsync();

        Assert.Contains(await TryAsync(confirm, Inviter), (string[])[Codes.Forbidden, Waits]);
        Assert.Equal(Counts, await TryAsync(confirm, Lender.Admin));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public async Task The_inviter_is_the_second_person_of_a_proposal_from_after_it(string name)
    {
        await InviteAsync();
        await ConfirmAccountAsync();
        Assert.Equal(Counts, await TryAsync(await ProposeAsync(name), Inviter));
    }

    [Theory]
    [InlineData("connect a wallet", "A wallet for")]
    [InlineData("post a manual entry", "An entry of the cash book is to be posted")]
    [InlineData("reverse a payment", "is to be reversed")]
    [InlineData("set a rate", "An exchange rate is proposed")]
    public async Task Today_offers_an_earlier_proposal_to_a_third_admin_and_not_to_the_inviter(string name, string task)
    {
        _paying = await house.OfficeAsync(PayoutManner.Transfer);
        var inviter = await Lender.AdminAsync(by: Lender.Operator);
        var third = await Lender.AdminAsync(by: Lender.Operator);
        _invited = await Lender.AdminAsync(by: inviter);
        await ProposeAsync(name);
        await ConfirmAccountAsync();

        var scene = new Scene(new(), house.House.Portal, Lender);
        (await (await scene.BrowserAsync(third)).GetAsync("office")).Says(task);
        (await (await scene.BrowserAsync(inviter)).GetAsync("office")).Omits(task);
    }

    [Fact]
    public async Task A_later_order_does_not_take_an_earlier_one_along_in_a_batch()
    {
        await InviteAsync(manner: PayoutManner.Signature);
        var earlier = await OrderAsync();
        await ConfirmAccountAsync();
        var batch = new SendPayouts([await OrderAsync(), earlier]);

        await RefusesAsync(Lender.DoAsync(batch, Inviter));
        Assert.Empty(await _paying.ListedAsync());

        await Lender.DoAsync(batch, Lender.Admin);
        Assert.Equal(PayoutStatus.ToSign, (await Lender.AskAsync(new FindPayout(earlier)))!.Status);

        async Task<PaymentKey> OrderAsync()
        {
            var (loan, _) = await _paying.Office.SignedAsync(60_000, new(_paying.Rail.Rail, Anvil.NewAddress()));
            return (await Lender.DoAsync(new AddDisbursement(loan), _invited)).Key;
        }
    }

    [Fact]
    public async Task An_earlier_request_relaxes_nothing()
    {
        await InviteAsync();
        var earlier = (await Lender.WishAsync(ApprovalPolicy.Sole, _invited))!;
        await ConfirmAccountAsync();
        await RefusesAsync(Lender.DoAsync(earlier, Inviter));

        var later = (await Lender.WishAsync(ApprovalPolicy.Sole, _invited))!;
        Assert.Equal(ApprovalPolicy.Sole, (await Lender.DoAsync(later, Inviter)).ApprovalPolicy);
    }

    [Fact]
    public async Task The_inviter_signs_no_contract_with_an_account_that_was_entered_earlier()
    {
        await InviteAsync("KES");
        var earlier = await ContractAsync("earlier");
        await ConfirmAccountAsync();
        await RefusesAsync(Lender.DoAsync(earlier, Inviter));
        Assert.NotNull((await Lender.DoAsync(await ContractAsync("later"), Inviter)).Contracts[^1].OriginatorSignedAt);

        async Task<CountersignContract> ContractAsync(string source)
        {
            var office = _paying.Office;
            await Lender.DoAsync(
                new AddProjectFunding(office.Project, CapitalMoves.Source(source, Tranche.Junior)), _invited);
            var (id, hash, _) = await office.SignedByInvestorAsync(source, 100_000, "0220 3344");
            return new(id, hash);
        }
    }

    [Fact]
    public async Task An_earlier_key_records_no_money_once_its_account_is_confirmed()
    {
        await InviteAsync();
        var (loan, _) = await _paying.Office.LoanAsync();
        var earlier = await KeyAsync();
        await RepayAsync(earlier);

        await ConfirmAccountAsync();
        await RefusesAsync(RepayAsync(earlier));
        await RepayAsync(await KeyAsync());

        async Task<ApiKeyToken> KeyAsync() => ApiKeyToken.Read((await Lender.DoAsync(
            new CreateApiKey("Till", [ApiRight.RecordRepayments], Lender.Gate.Node.Now.AddYears(1)), _invited)).Token)!;

        async Task RepayAsync(ApiKeyToken token) => await Lender.DoAsync(
            new AddRepayment(loan, _paying.Office.Of(900), PaymentRail.Bank, Ids.NewRandom()),
            _invited with { Session = null, Key = await Lender.Gate.Get<ApiKeys>().UseAsync(token) });
    }

    [Fact]
    public async Task Whom_the_operator_has_vouched_for_needs_a_notice_once_an_admin_proves_to_be_the_operator()
    {
        await InviteAsync();
        await ConfirmAccountAsync();
        var declared = await Lender.AdminAsync(Lender.Operator);
        var confirm = await ProposeAsync("close a month");

        await Lender.DoAsync(new DeclareOperator(declared.User), Lender.Operator);

        Assert.Equal(Codes.Forbidden, await TryAsync(confirm, declared));
        var waiting = await Lender.DoAsync(new ConfirmAdmin(_invited.User), Lender.Operator);
        Assert.Equal(declared.User, Assert.Single(waiting.SetUpBy));
        Assert.NotNull(Lender.Stored().RequestAbout(_invited.User)?.NoticeEndsAt);
    }

    [Fact]
    public async Task Whom_a_former_host_has_confirmed_stays_confirmed_when_an_admin_proves_to_be_the_operator()
    {
        await InviteAsync();
        await ConfirmAccountAsync();
        house.Pass(hours: 1);
        var arrivedAt = Lender.Gate.Node.Now;
        var declared = await Lender.AdminAsync(Lender.Operator);
        var later = await Lender.AdminAsync(Lender.Operator);
        var admins = Lender.Gate.Get<AdminAccounts>();

        await admins.DeclareOperatorAsync(declared.User, arrivedAt);

        Assert.Empty((await admins.FindAsync(_invited.User)).SetUpBy);
        Assert.Equal(declared.User, Assert.Single((await admins.FindAsync(later.User)).SetUpBy));
    }

    private async Task InviteAsync(string currency = "SAT", PayoutManner manner = PayoutManner.Transfer)
    {
        _paying = await house.OfficeAsync(manner, currency);
        _invited = await Lender.AdminAsync(by: Inviter);
    }

    private async Task ConfirmAccountAsync()
    {
        house.House.Portal.Clock.Advance(TimeSpan.FromSeconds(1));
        await Lender.DoAsync(new ConfirmAdmin(_invited.User), Lender.Operator);
    }

    private Task<Confirm> ProposeAsync(string name) => Decisions.All[name].ProposeAsync(new(_paying, _invited));

    private static async Task<string> TryAsync(Confirm confirm, Caller by)
    {
        try
        {
            return await confirm(by, null, Ids.NewRandom()) ? Counts : Waits;
        }
        catch (RefusedError refused)
        {
            return refused.Refusal.Code;
        }
    }

    private static async Task RefusesAsync(Task work) =>
        Assert.Equal(Codes.Forbidden, (await Assert.ThrowsAsync<RefusedError>(() => work)).Refusal.Code);
}
