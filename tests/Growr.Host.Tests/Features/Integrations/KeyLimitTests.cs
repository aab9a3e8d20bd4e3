using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Guarantees;
using Growr.Features.Payments;
using Growr.Features.Tenancy;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Integrations;

/// <summary>What a key with all rights still cannot do.</summary>
public sealed class KeyLimitTests(LendingHouse house) : IAsyncLifetime
{
    private Lender _lender = null!;

    private Caller Key => _lender.Admin.WithKey();

    public async ValueTask InitializeAsync() =>
        _lender = await Lender.FoundAsync(house.Gate, number: Lender.NextNumber());

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public void No_field_of_a_key_approves_or_goes_beyond_its_owner()
    {
        Act?[] closed = [null, Act.ManageNode, Act.ManageOrganization, Act.ApplyForLoans, Act.ReadCreditRecord];
        var open = UseCaseInfo.In(Composition.Features).Where(info => info.Access.ForKeys is not null).ToList();
        Assert.NotEmpty(open);
        Assert.All(open, info =>
        {
            // The next test holds that a key cannot reach the part of this command that needs an approval.
            var isOpenInPart = info.Type == typeof(SetGuaranteeLimit);
            Assert.False(info.Type.IsAssignableTo(typeof(IApproving)) && !isOpenInPart, info.Name);
            Assert.DoesNotContain(info.Access.Act, closed);
            Assert.Equal(Gate.ScopeOf(_lender.Admin, info.Access), Gate.ScopeOf(Key, info.Access));
        });
    }

    [Fact]
    public async Task A_key_sets_a_members_limit_on_guarantees_but_not_the_default()
    {
        var member = await _lender.BorrowerAsync();
        var limit = await _lender.DoAsync(new SetGuaranteeLimit(Lender.Kes("500"), member.Id), Key);
        Assert.Equal(Lender.Kes("500"), limit.Amount);
        await ForbidsAsync(new SetGuaranteeLimit(Lender.Kes("500")));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Under_STRICT_an_admin_needs_a_second_person_with_a_key_as_without(bool hasKey)
    {
        var owner = await _lender.AdminAsync(_lender.Operator);
        var second = await _lender.AdminAsync(_lender.Operator);
        var version = (int)house.Node.FindOrganization(_lender.Tenant)!.Version;
        await _lender.DoAsync(new UpdateOrganization(new() { ApprovalPolicy = ApprovalPolicy.Strict }, version), owner);
        var puppet = await _lender.AdminAsync(owner);
        var maker = hasKey ? owner.WithKey() : owner;

        var payout = await _lender.WaitingPayoutAsync(await _lender.BorrowerAsync(), by: maker);
        await NeedsSecondAsync(new ConfirmDisbursement(payout.Key, Proof: "OUT-1"));
        var repayment = await _lender.DoAsync(
            new AddRepayment(payout.Facts.LoanKey, Lender.Kes("100"), PaymentRail.Bitcoin, "tx-1"), maker);
        await NeedsSecondAsync(new ConfirmRepayment(repayment.Key, Proof: "tx-1"));

        async Task NeedsSecondAsync(Command<PaymentView> confirm)
        {
            foreach (var caller in (Caller[])[owner, owner.WithKey(), puppet, second.WithKey()])
                await RefusesAsync(Codes.Forbidden, _lender.DoAsync(confirm, caller));
            Assert.Equal(PaymentStatus.Confirmed, (await _lender.DoAsync(confirm, second)).Status);
        }
    }

    [Fact]
    public async Task A_key_manages_borrowers_and_nobody_else()
    {
        foreach (var type in Enum.GetValues<UserType>().Except([UserType.Borrower]))
            await ForbidsAsync(new AddMember(Borrower("+254798000001") with { Type = type, Email = "a@coop.example" }));
        await ForbidsAsync(new AddMember(Borrower(null) with { HasNoPhone = true }));
        var admin = await _lender.AdminAsync(_lender.Operator);
        foreach (var change in ChangesOf(admin.User).Concat(ChangesOf(_lender.Agent.Id)))
            await ForbidsAsync(change);
        await RefusesAsync(Codes.Forbidden, _lender.DoAsync(new UpdateUser(new() { Name = "Me" }, 1), admin.WithKey()));

        var borrower = await _lender.BorrowerAsync();
        foreach (var change in ChangesOf(borrower.Id))
            Assert.Equal("Renamed", (await _lender.DoAsync(change, Key)).Name);
        var consent = new UpdateUser(new() { ConsentVersion = "1" }, 2, borrower.Id);
        Assert.Contains("Only borrowers", await RefusesAsync(Codes.Validation, _lender.DoAsync(consent, Key)));

        static Command<User>[] ChangesOf(ActorId id) =>
            [new UpdateUser(new() { Name = "Renamed" }, 1, id), new BlockUser(id, "Lost"), new UnblockUser(id, "Back")];
    }

    [Fact]
    public async Task A_key_gets_no_code_of_a_member_whom_a_person_has_added()
    {
        var add = new AddMember(Borrower("+254798000002"));
        var member = (await house.Gate.DoAsync(_lender.Admin, "known-invitation", add)).User;
        await RefusesAsync(Codes.Conflict, house.Gate.DoAsync(Key, "known-invitation", add));
        await ForbidsAsync(new ResendInvitation(member.Id));
        await ForbidsAsync(new CorrectInvitation(member.Id, "+254798000003"));
        Assert.Equal(member.Phone, (await _lender.AskAsync(new GetUser(member.Id)))!.Phone);
    }

    [Fact]
    public async Task A_key_gets_the_codes_of_its_members_until_they_register()
    {
        const string Phone = "+254798000005";
        var add = new AddMember(Borrower("+254798000004"));
        var added = await house.Gate.DoAsync(Key, "own-invitation", add);
        Assert.Equal(added.Otp, (await house.Gate.DoAsync(Key, "own-invitation", add)).Otp);
        await _lender.DoAsync(new CorrectInvitation(added.User.Id, Phone), Key);
        var resend = new ResendInvitation(added.User.Id);
        var code = (await _lender.DoAsync(resend, _lender.SecondAdmin.WithKey())).Otp!;
        await _lender.DoAsync(new RegisterBorrower(Phone, code, Lender.Pin), Caller.Public);

        await ForbidsAsync(new ResetPIN(Phone));
        await house.Gate.DoAsync(_lender.Admin, "known-reset", new ResetPIN(Phone));
        await RefusesAsync(Codes.IllegalState, house.Gate.DoAsync(Key, "known-reset", resend));
        var redirect = new CorrectInvitation(added.User.Id, "+254798000006");
        await RefusesAsync(Codes.IllegalState, _lender.DoAsync(redirect, Key));
    }

    private static NewMember Borrower(string? phone) =>
        new() { Type = UserType.Borrower, Name = "Neema", Phone = phone };

    private Task<string> ForbidsAsync<T>(Command<T> command) =>
        RefusesAsync(Codes.Forbidden, _lender.DoAsync(command, Key));

    private static async Task<string> RefusesAsync(string code, Task attempt)
    {
        var refusal = (await Assert.ThrowsAsync<RefusedError>(() => attempt)).Refusal;
        Assert.Equal(code, refusal.Code);
        return refusal.Message;
    }
}
