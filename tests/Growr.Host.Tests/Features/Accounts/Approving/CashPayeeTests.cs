using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Accounts.Approving;

/// <summary>A member whose account an admin has set up is not that admin's second person for cash.</summary>
public sealed class CashPayeeTests(WalletHouse house) : IClassFixture<WalletHouse>
{
    private WalletOffice _office = null!;
    private Caller _admin = null!;

    private Lender Lender => _office.Lender;

    [Fact]
    public async Task Neither_an_invented_member_nor_an_invented_agent_confirms_300_000()
    {
        await OpenAsync();
        var member = await InviteAsync(_admin);
        var ownAgent = await InviteAsync(_admin, UserType.OriginatorAgent);
        await Lender.DoAsync(new AssignBorrower(member.Id, ownAgent.Id), _admin);
        var confirm = await OrderAsync(member, 300_000);

        await IsRefusedAsync(confirm, member.Caller);
        await IsRefusedAsync(confirm, ownAgent.Caller);

        await Lender.DoAsync(new ConfirmAdmin(ownAgent.Id, await VersionAsync(ownAgent)), Lender.SecondAdmin);
        await IsPaidAsync(confirm, ownAgent.Caller);
    }

    [Fact]
    public async Task A_member_whom_the_admins_own_agent_or_key_has_invited_counts_as_the_admin()
    {
        await OpenAsync();
        var ownAgent = await InviteAsync(_admin, UserType.OriginatorAgent);
        var key = _admin with { Key = new KeyGrant(new("key"), _admin.User, [ApiRight.ManageMembers]) };

        foreach (var inviter in (Caller[])[ownAgent.Caller, key])
        {
            var member = await InviteAsync(inviter);
            await IsRefusedAsync(await OrderAsync(member, 30_000), member.Caller);
        }
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task Cash_from_a_second_person_confirms_a_member_until_the_next_reset(bool isByAgent)
    {
        await OpenAsync();
        var member = await InviteAsync(_admin);
        await Lender.DoAsync(new AssignBorrower(member.Id, Lender.Agent.Id), _admin);
        await IsPaidAsync(await OrderAsync(member, 1_000), isByAgent ? Lender.Agent.Caller : Lender.SecondAdmin);
        await IsPaidAsync(await OrderAsync(member, 2_000), member.Caller);

        var reset = await Lender.DoAsync(new ResetPIN(member.Phone), _admin);
        await Lender.DoAsync(new SetPIN(member.Phone, reset.Otp!, Lender.Pin), Caller.Public);
        house.Portal.Clock.Advance(TimeSpan.FromHours(25));

        await IsRefusedAsync(await OrderAsync(member, 60_000), member.Caller);
    }

    [Fact]
    public async Task A_member_of_another_admin_and_any_member_under_SOLE_confirms_alone()
    {
        await OpenAsync();
        var other = await InviteAsync(Lender.SecondAdmin);
        await IsPaidAsync(await OrderAsync(other, 1_000), other.Caller);

        await Lender.ChooseAsync(ApprovalPolicy.Sole);
        var own = await InviteAsync(_admin);
        await IsPaidAsync(await OrderAsync(own, 1_000), own.Caller);
    }

    [Fact]
    public async Task A_member_of_an_earlier_release_counts_as_confirmed_once_she_has_had_a_payout()
    {
        await OpenAsync();
        var paid = await InviteAsync(_admin);
        var unpaid = await InviteAsync(Lender.SecondAdmin);
        await _office.LoanAsync(1_000, paid);
        await Lender.Gate.Get<AccountsStore>().ChangeAsync(db => db.Users
            .Where(row => row.Id == paid.Id.Value || row.Id == unpaid.Id.Value)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.SetUpBy, (string?)null)));

        await IsPaidAsync(await OrderAsync(paid, 2_000), paid.Caller);
        await IsRefusedAsync(await OrderAsync(unpaid, 2_000), unpaid.Caller);
    }

    private async Task OpenAsync()
    {
        _office = await (await house.OfficeAsync("KES")).WithProjectAsync("KES", openLoans: 3);
        _admin = await Lender.AdminAsync(by: Lender.Operator);
    }

    private async Task<Member> InviteAsync(Caller by, UserType type = UserType.Borrower)
    {
        var member = await Lender.RegisterAsync(await Lender.InviteAsync($"Member {Ids.NewRandom()}", type, by));
        if (type == UserType.Borrower)
            await Lender.IssueAsync(member);
        return member;
    }

    private async Task<int> VersionAsync(Member member) =>
        (int)(await Lender.AskAsync(new GetUser(member.Id)))!.Version;

    private async Task<ConfirmDisbursement> OrderAsync(Member member, long amount)
    {
        var loan = await _office.SignedAsync(amount, new PayoutTo(PaymentRail.Cash, null), member);
        var payout = await Lender.DoAsync(new AddDisbursement(loan.Key), _admin);
        return new(payout.Key, Assert.Single(await Lender.AskAsync(new ListMyCodes(), member.Caller)).Code);
    }

    private async Task IsPaidAsync(ConfirmDisbursement confirm, Caller by) =>
        Assert.Equal(PaymentStatus.Confirmed, (await Lender.DoAsync(confirm, by)).Status);

    private Task IsRefusedAsync(ConfirmDisbursement confirm, Caller by) =>
        ResetAccountTests.RefusesAsync("The admin who ordered this cash", Lender.DoAsync(confirm, by));
}
