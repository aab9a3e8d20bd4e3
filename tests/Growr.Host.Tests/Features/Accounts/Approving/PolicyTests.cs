using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Features.Erasures;
using Growr.Features.Investing;
using Growr.Features.Tenancy;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using static Growr.Actors.Tenancy.ApprovalPolicy;
using static Growr.Host.Tests.Features.Rails.ArrivalTests;

namespace Growr.Host.Tests.Features.Accounts.Approving;

public sealed class PolicyTests(WalletHouse house) : IClassFixture<WalletHouse>
{
    private Lender _lender = null!;
    private Caller _admin = null!;

    private ApprovalPolicy Policy => _lender.Stored().ApprovalPolicy;

    [Theory]
    [InlineData(Sole, Strict, false)]
    [InlineData(Strict, Sole, true)]
    public async Task One_admin_tightens_and_two_persons_relax(ApprovalPolicy from, ApprovalPolicy to, bool isWeaker)
    {
        await FoundAsync(from);
        var confirm = await _lender.WishAsync(to, _admin);
        if (isWeaker)
        {
            foreach (var by in (Caller[])[_admin, await _lender.AdminAsync(_admin), _admin with { Role = Agent }])
                await RefusesAsync(Codes.Forbidden, _lender.DoAsync(confirm!, by));
            await RefusesAsync(Codes.NotFound, _lender.DoAsync(confirm!, _admin with { Tenant = new("other") }));
            Assert.Equal(from, Policy);
            await _lender.Gate.DoAsync(_lender.SecondAdmin, "answer-lost", confirm!);
            await _lender.Gate.DoAsync(_lender.SecondAdmin, "answer-lost", confirm!);
        }
        Assert.Equal((to, isWeaker), (Policy, _lender.Stored().PolicyRelaxedAt is not null));
    }

    [Fact]
    public async Task Without_the_field_an_organization_is_STRICT_and_a_sandbox_SOLE()
    {
        await FoundAsync(null);
        Assert.Equal(Strict, Policy);
        await RefusesAsync(Codes.IllegalState, _lender.DoAsync(
            new ChooseSolePolicy { Approval = new(WalletOffice.Password, "I work alone.") }, _admin));
        await FoundAsync(null, isSandbox: true);
        Assert.Equal(Sole, Policy);
    }

    [Fact]
    public async Task After_the_upgrade_a_lone_admin_chooses_SOLE_once_with_password_and_reason()
    {
        await FoundUpgradedAsync();
        var choice = new ChooseSolePolicy { Approval = new(WalletOffice.Password, "I work alone.") };
        await RefusesAsync(Codes.Validation, _lender.DoAsync(new ChooseSolePolicy(), _admin));

        await _lender.DoAsync(choice, _admin);

        Assert.Equal(Sole, Policy);
        Assert.NotNull(_lender.Stored().ForInvestors().RelaxedAt);
        var decision = Assert.Single((await _lender.AskAsync(new ListSoleDecisions())).Edges).Node;
        Assert.Equal("I work alone.", decision.Reason);
        await _lender.WishAsync(Strict, _admin);
        await RefusesAsync(Codes.IllegalState, _lender.DoAsync(choice, _admin));
    }

    [Fact]
    public async Task That_choice_ends_with_a_second_person_even_if_that_admin_is_removed()
    {
        await FoundUpgradedAsync();
        await _lender.AdminAsync(by: _admin);
        Assert.True(_lender.Stored().MayChooseSole);

        await _lender.DoAsync(new RemoveMember((await _lender.AdminAsync(_lender.Operator)).User), _admin);

        Assert.False(_lender.Stored().MayChooseSole);
    }

    [Fact]
    public async Task Removing_the_other_admin_relaxes_nothing_and_voids_their_request()
    {
        await FoundAsync(Strict);
        var other = await _lender.AdminAsync(_lender.Operator);
        var confirm = (await _lender.WishAsync(Sole, other))!;
        await _lender.DoAsync(new RemoveMember(other.User), _admin);
        await RefusesAsync(Codes.IllegalState, _lender.DoAsync(confirm, _admin));
        await RefusesAsync(Codes.IllegalState, AsOperatorAsync(confirm));

        var own = (await _lender.WishAsync(Sole, _admin))!;
        house.Portal.Clock.Advance(Week);
        await RefusesAsync(Codes.Forbidden, _lender.DoAsync(own, _admin));
        Assert.Equal(Strict, Policy);
        Assert.Equal(Sole, (await AsOperatorAsync(own)).ApprovalPolicy);
    }

    [Fact]
    public async Task SOLE_becomes_STRICT_when_a_second_admin_is_a_separate_person()
    {
        await FoundAsync(Sole);
        var invited = await _lender.AdminAsync(_admin);
        await AsOperatorAsync(new ConfirmAdmin(_admin.User));
        Assert.Equal(Sole, Policy);
        await AsOperatorAsync(new ConfirmAdmin(invited.User));
        Assert.Equal(Strict, Policy);

        await FoundAsync(Sole);
        await _lender.AdminAsync(_lender.Operator);
        Assert.Equal(Strict, Policy);
    }

    [Fact]
    public async Task An_admin_who_is_the_operator_relaxes_alone_only_after_seven_days()
    {
        await FoundAsync(Strict, isOperator: true);
        var confirm = (await _lender.WishAsync(Sole, await _lender.AdminAsync(_lender.Operator)))!;
        house.Portal.Clock.Advance(Week);
        await WaitOutAsync(confirm);
        Assert.Equal(Strict, Policy);
        Assert.Equal(Sole, (await AsOperatorAsync(confirm)).ApprovalPolicy);
    }

    [Fact]
    public async Task She_confirms_a_replacement_alone_only_after_seven_days_and_each_notice_serves_once()
    {
        await FoundAsync(Strict);
        await RefusesAsync(Codes.Forbidden, _lender.DoAsync(new DeclareOperator(_admin.User)));
        await _lender.DoAsync(new DeclareOperator(_admin.User), _admin);
        var confirm = new ConfirmAdmin((await _lender.AdminAsync(_lender.Operator)).User);
        Assert.Equal(_admin.User, Assert.Single((await WaitOutAsync(confirm)).SetUpBy));
        Assert.Empty((await AsOperatorAsync(confirm)).SetUpBy);

        await AsOperatorAsync(new ResetSecondFactor(confirm.UserId));
        var reset = (await _lender.AskAsync(new GetUser(confirm.UserId), _admin))!;
        Assert.NotEmpty((await AsOperatorAsync(confirm with { ExpectedVersion = (int)reset.Version })).SetUpBy);
    }

    [Fact]
    public async Task The_notice_about_a_new_admin_ends_when_that_admin_is_removed()
    {
        await FoundAsync(Strict, isOperator: true);
        var invited = (await _lender.AdminAsync(_admin)).User;
        await AsOperatorAsync(new ConfirmAdmin(invited));
        Assert.NotNull(_lender.Stored().RequestAbout(invited));
        await _lender.DoAsync(new RemoveMember(invited), _admin);
        Assert.Null(_lender.Stored().PolicyRequests);
    }

    [Fact]
    public async Task A_rejected_or_replaced_request_loses_its_notice()
    {
        await FoundAsync(Strict, isOperator: true);
        var mild = (await _lender.WishAsync(Sole, _admin))!;
        await WaitOutAsync(mild);
        var other = (await _lender.WishAsync(Sole, _admin))!;
        await RefusesAsync(Codes.NotFound, AsOperatorAsync(mild));
        await WaitOutAsync(other);
        await _lender.DoAsync(new RejectPolicyRequest(_lender.Tenant, other.RequestId), _lender.SecondAdmin);
        await RefusesAsync(Codes.NotFound, AsOperatorAsync(other));
        Assert.Equal(Strict, Policy);
    }

    [Fact]
    public async Task Admins_and_investors_are_told_of_the_notice_and_of_the_relaxing()
    {
        await using var mail = new MailInbox();
        await using var own =
            new WalletHouse { Changed = usual => usual.With(new DeliverySettings(mail.Settings, null)) };
        var office = await own.OfficeAsync();
        _lender = office.Lender;
        string[] people = ["grace@ahero.example", "ines@funds.example"];
        await _lender.DoAsync(
            new AddMember(new() { Type = UserType.OriginatorAdmin, Name = "Grace", Email = people[0] }));
        _admin = _lender.Admin with { User = await JoinAsync(people[0]) };
        await _lender.DoAsync(new InviteInvestor(office.Project, Email: people[1], Name: "Ines"));
        await JoinAsync(people[1]);
        await AsOperatorAsync(new DeclareOperator(_admin.User));
        var confirm = (await _lender.WishAsync(Sole, _admin))!;

        foreach (var subject in (string[])["Seven days' notice", "now need less approval"])
        {
            await AsOperatorAsync(confirm);
            await AllReadAsync(subject);
            own.Portal.Clock.Advance(Week);
        }

        async Task AllReadAsync(string subject)
        {
            string[] letters = [await mail.NextAsync(), await mail.NextAsync()];
            Assert.All(people, one => Assert.Contains(subject, Assert.Single(letters, text => text.Contains(one))));
        }

        async Task<ActorId> JoinAsync(string email) => (await _lender.DoAsync(
            new RegisterInvited(email, await mail.CodeAsync(), WalletOffice.Password), Caller.Public)).User.Id;
    }

    /// <returns>The answer to a repeat of the command that gave notice, after the notice has ended.</returns>
    private async Task<T> WaitOutAsync<T>(Command<T> confirm)
    {
        var id = Ids.NewRandom();
        await _lender.Gate.DoAsync(_lender.Operator, id, confirm);
        house.Portal.Clock.Advance(Week - TimeSpan.FromHours(1));
        await RefusesAsync(Codes.IllegalState, AsOperatorAsync(confirm));
        house.Portal.Clock.Advance(TimeSpan.FromHours(1));
        return await _lender.Gate.DoAsync(_lender.Operator, id, confirm);
    }

    private Task<T> AsOperatorAsync<T>(Command<T> command) => _lender.DoAsync(command, _lender.Operator);

    private async Task FoundUpgradedAsync()
    {
        var gate = (await house.StartAsync()).Api.Gate;
        var number = Lender.NextNumber();
        var upgraded = DemoCommand.Cooperative(new(Ids.NewOrdered()), number) with { MayChooseSole = true };
        await gate.Node.AddOrganizationAsync(upgraded);
        _lender = await Lender.OpenAsync(gate, upgraded, number, hasProject: false);
        _admin = await _lender.AdminAsync(by: _lender.Operator);
    }

    private async Task FoundAsync(ApprovalPolicy? policy, bool isOperator = false, bool isSandbox = false)
    {
        var (gate, email) = ((await house.StartAsync()).Api.Gate, $"{Ids.NewRandom()}@ahero.example");
        _lender = new(gate, MembershipRules.Node);
        var made = await AsOperatorAsync(new CreateOrganization(new()
        {
            Name = email,
            LegalName = "Ahero",
            Kind = OrganizationKind.Guild,
            Country = "KE",
            TimeZone = "Africa/Nairobi",
            Currency = Currency.Parse("KES"),
            ApprovalPolicy = policy,
            IsSandbox = isSandbox,
        }, new() { Name = "Grace", Email = email, IsOperator = isOperator }));
        _lender = new(gate, made.Id);
        await _lender.DoAsync(new RegisterInvited(email, made.Admin!.Otp!, WalletOffice.Password), Caller.Public);
        _admin = _lender.Admin with { User = made.Admin.User.Id };
    }

    private const Role Agent = Role.OriginatorAgent;
    private static readonly TimeSpan Week = TimeSpan.FromDays(7);
}
