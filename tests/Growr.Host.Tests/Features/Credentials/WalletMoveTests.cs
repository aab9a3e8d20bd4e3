using Growr.Actors.Common;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.OpenId;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Loans;
using Growr.Features.OpenId;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Network.Partners;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.OpenId;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;
using static Growr.Actors.Identity.Issuing.CredentialState;

namespace Growr.Host.Tests.Features.Credentials;

/// <summary>A record moves to a wallet in two steps, and comes back when the wallet is lost.</summary>
public sealed class WalletMoveTests(LendingHouse house) : IAsyncLifetime
{
    private Lender _lender = null!;
    private Member _member = null!;

    public async ValueTask InitializeAsync()
    {
        _lender = await Lender.FoundAsync(house.Gate, number: Lender.NextNumber());
        _member = await _lender.BorrowerAsync();
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task The_node_keeps_its_copy_until_the_move_is_finished_and_both_steps_can_be_repeated()
    {
        var command = Copy(key: 1);
        var copy = await house.Gate.DoAsync(_member.Caller, "copy", command);
        Assert.Equal(copy.Credentials[0], (await house.Gate.DoAsync(_member.Caller, "copy", command)).Credentials[0]);
        Assert.Equal([Valid, Valid], await StatesAsync());
        Assert.Single(await HeldAsync());

        await DoAsync(new FinishWalletMove());
        var moved = await DoAsync(new FinishWalletMove(copy.Did));

        Assert.Equal((Custodian.Self, copy.Did), (moved.Custodian, moved.Did));
        Assert.Equal([Superseded, Valid], await StatesAsync());
        Assert.Equal(Codes.IllegalState, await CodeAsync(HeldAsync()));
    }

    [Fact]
    public async Task A_copy_needs_the_PIN_and_a_fresh_proof_of_a_free_key_and_works_three_times_a_day()
    {
        var others = Copy(key: 9);
        await _lender.DoAsync(others, (await _lender.BorrowerAsync("Achieng Other")).Caller);

        Assert.Equal(Codes.IllegalState, await CodeAsync(DoAsync(new FinishWalletMove())));
        Assert.Equal(Codes.IllegalState, await CodeAsync(DoAsync(new CollectHistory())));
        await Assert.ThrowsAsync<RefusedError>(() => DoAsync(Copy(key: 1) with { Pin = "7351" }));
        Assert.Equal(Codes.Validation, await CodeAsync(DoAsync(others with { Proof = "a.b.c" })));
        Assert.Equal(Codes.Validation, await CodeAsync(DoAsync(others)));
        Assert.Equal(Codes.HolderMismatch, await CodeAsync(DoAsync(Copy(key: 9))));
        for (var time = 0; time < 3; time++)
            await DoAsync(Copy(key: 1));
        Assert.Equal(Codes.RateLimited, await CodeAsync(DoAsync(Copy(key: 1))));
    }

    [Fact]
    public async Task Only_the_last_copy_counts_and_only_while_it_is_complete()
    {
        var first = await DoAsync(Copy(key: 1));
        await DoAsync(Copy(key: 2));
        Assert.Equal([Valid, Superseded, Valid], await StatesAsync());
        Assert.Equal(Codes.Conflict, await CodeAsync(DoAsync(new FinishWalletMove(first.Did))));

        await _lender.DoAsync(
            new IssueVC(new() { Category = "kyc", BorrowerId = _member.Id, Claims = TestWallet.Kyc() }));
        Assert.Equal(Codes.Conflict, await CodeAsync(DoAsync(new FinishWalletMove())));

        await _lender.DoAsync(new ResetWallet(_member.Id));
        Assert.Equal([Valid, Superseded, Superseded, Valid], await StatesAsync());
        Assert.Equal(2, (await HeldAsync()).Count);
    }

    [Fact]
    public async Task Credentials_of_other_issuers_are_given_up_only_on_request()
    {
        using var cast = house.NewCast();
        var holder = WalletGateway.HolderOf((await house.Node.Wallets.Find(Record))!);
        await DoAsync(new GetVC(cast.Registry.Issue("kyc", holder, house.Node.Now, TestWallet.Kyc())));

        Assert.Equal(Codes.IllegalState, await CodeAsync(DoAsync(Copy(key: 1))));
        Assert.Single((await DoAsync(Copy(key: 1) with { GivesUp = true })).Credentials);
    }

    [Fact]
    public async Task A_history_is_issued_once_for_each_state_of_the_loans_and_a_default_ends_it()
    {
        var (first, second) = (await _lender.LendAsync(_member), await _lender.LendAsync(_member));
        await MoveAsync(key: 1);
        Assert.Null(await DoAsync(new CollectHistory()));
        await RepayAsync(_lender, first);
        Assert.Equal(await DoAsync(new CollectHistory()), await DoAsync(new CollectHistory()));
        Assert.Equal([Valid], await StatesAsync(CreditHistories.Category));

        (await house.Node.Lending.Send(new LoanCommands.EndDay(LendingGateway.IdOf(_lender.Tenant, second),
            new("late"), ActorId.System, house.Clock.Today.AddYears(1)))).OrThrow();
        await new EndOfDay(house.Node, _lender.Tenant).CloseAsync(house.Clock.Today);

        await Wait.UntilAsync(async () => await StatesAsync(CreditHistories.Category) is [Superseded, Valid]);
        Assert.True(HeldCredential.TryRead((await DoAsync(new CollectHistory()))!, out var history));
        Assert.Equal(1, (int)history.Content.CategoryClaims()["loans_defaulted"]!);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task A_week_of_arrears_ends_the_history_in_a_wallet_or_file(bool isInWallet)
    {
        var (first, second) = (await _lender.LendAsync(_member), await _lender.LendAsync(_member));
        if (isInWallet) await MoveAsync(key: 1);
        await RepayAsync(_lender, first);
        await (isInWallet ? DoAsync(new CollectHistory()) : (Task)DoAsync(new ExportWallet("seven goats went uphill")));
        var due = (await _lender.LoanAsync(second)).NextDue!.On;
        List<CredentialState> later = [Superseded, Valid];

        Assert.Equal([Valid], await StatesAfterAsync(daysLate: 6));
        Assert.Equal(later, await StatesAfterAsync(daysLate: 7));
        Assert.Equal(later, await StatesAfterAsync(daysLate: 8));

        async Task<List<CredentialState>> StatesAfterAsync(int daysLate)
        {
            (await house.Node.Lending.Send(new LoanCommands.EndDay(LendingGateway.IdOf(_lender.Tenant, second),
                new($"late-{daysLate}"), ActorId.System, due.AddDays(daysLate)))).OrThrow();
            await house.Gate.Get<WalletDefaults>().RunNowAsync(_lender.Tenant);
            return await StatesAsync(CreditHistories.Category);
        }
    }

    [Fact]
    public async Task A_default_ends_the_history_in_an_exported_file()
    {
        var (first, second) = (await _lender.LendAsync(_member), await _lender.LendAsync(_member));
        await RepayAsync(_lender, first);
        await DoAsync(new ExportWallet("seven goats went over the hill"));
        Assert.Equal([Valid], await StatesAsync(CreditHistories.Category));

        (await house.Node.Lending.Send(new LoanCommands.EndDay(LendingGateway.IdOf(_lender.Tenant, second),
            new("late"), ActorId.System, house.Clock.Today.AddYears(1)))).OrThrow();
        await new EndOfDay(house.Node, _lender.Tenant).CloseAsync(house.Clock.Today);

        await Wait.UntilAsync(async () => await StatesAsync(CreditHistories.Category) is [Superseded, Valid]);
    }

    [Fact]
    public async Task A_reset_revokes_the_lost_credentials_and_keeps_history_and_debts()
    {
        await RepayAsync(_lender, await _lender.LendAsync(_member));
        var running = await _lender.LendAsync(_member);
        var reset = new ResetWallet(_member.Id);
        Assert.Equal(Codes.IllegalState, await CodeAsync(_lender.DoAsync(reset)));
        await MoveAsync(key: 1);
        Assert.Equal(Codes.Forbidden, await CodeAsync(DoAsync(reset)));
        Assert.Equal(Codes.Forbidden, await CodeAsync(_lender.DoAsync(reset, _lender.Agent.Caller)));

        await house.Gate.DoAsync(_lender.Admin, "reset", reset);

        Assert.Equal([Revoked, Revoked, Revoked, Revoked], await StatesAsync());
        Assert.Equal(CreditHistories.Category, Assert.Single(await HeldAsync()).Category);
        Assert.NotNull(await _lender.AskAsync(new GetLoan(running), _member.Caller));
        await MoveAsync(key: 2);
        await house.Gate.DoAsync(_lender.Admin, "reset", reset);
        Assert.Equal(Custodian.Self, (await house.Node.Wallets.Find(Record))!.Custodian);
    }

    [Fact]
    public async Task A_renewal_waits_for_its_own_wallet_and_ends_the_old_credential_once_it_is_stored()
    {
        var renewal = new IssueVC(new() { Category = "kyc", BorrowerId = _member.Id, Claims = TestWallet.Kyc() });
        var other = (await _lender.BorrowerAsync("Achieng Other")).Caller;
        await _lender.DoAsync(renewal);
        await MoveAsync(key: 1);
        Assert.Equal(Codes.IllegalState, await CodeAsync(_lender.DoAsync(renewal)));
        renewal = renewal with { WaitsForWallet = true };

        var stored = new ConfirmCredentialStored((await _lender.DoAsync(renewal)).Id);
        Assert.Empty(await WaitingAsync(other));
        Assert.Equal(Codes.NotFound, await CodeAsync(_lender.DoAsync(stored, other)));
        Assert.Equal(stored.Id, Assert.Single(await WaitingAsync(_member.Caller)).Id);
        Assert.Equal([Superseded, Valid, Valid], await StatesAsync("kyc"));

        await DoAsync(stored);
        Assert.Empty(await WaitingAsync(_member.Caller));
        Assert.Equal([Superseded, Superseded, Valid], await StatesAsync("kyc"));

        await _lender.DoAsync(renewal);
        await _lender.DoAsync(new ResetWallet(_member.Id));
        await MoveAsync(key: 2);
        Assert.Empty(await WaitingAsync(_member.Caller));

        Task<IReadOnlyList<WaitingCredential>> WaitingAsync(Caller borrower) =>
            _lender.AskAsync(new ListWaitingCredentials(), borrower);
    }

    [Fact]
    public async Task Staff_are_offered_no_application_once_the_record_has_moved()
    {
        var agent = await new Membership(_lender, _lender.Agent).BrowserAsync(house.Public.Endpoint);
        var person = $"office/people/{_member.Id}";
        (await agent.GetAsync(person)).Says("Apply for a loan");

        await MoveAsync(key: 1);

        foreach (var below in (string[])["", "/apply", $"/apply/{_lender.Project}?amount=6000&duration=3"])
        {
            var page = await agent.GetAsync(person + below);
            page.Says("Staff cannot apply for them.");
            Assert.DoesNotMatch("Apply for a loan|Choose a project|Send the borrower a code", page.Html);
        }
    }

    [Fact]
    public async Task Neither_borrowers_nor_other_agents_learn_who_keeps_a_record()
    {
        var custodian = new GetRecordCustodian(_member.Id);
        await _lender.DoAsync(new Growr.Features.Accounts.AssignBorrower(_member.Id, null));

        Assert.Equal(Custodian.Custodial, await _lender.AskAsync(custodian));
        Assert.Equal(Codes.NotFound, await CodeAsync(_lender.AskAsync(custodian, _lender.Agent.Caller)));
        Assert.Equal(Codes.Forbidden, await CodeAsync(_lender.AskAsync(custodian, _member.Caller)));
    }

    internal static async Task RepayAsync(Lender lender, LoanKey loan) => await lender.DoAsync(new AddRepayment(
        loan, (await lender.AskAsync(new GetPayoff(loan)))!.Amount, PaymentRail.Bank, Ids.NewRandom()));

    private EntityId Record => WalletGateway.IdOf(_lender.Tenant, _member.Id);

    private CopyRecordToWallet Copy(byte key)
    {
        using var pair = KeyPair.FromSeed([.. Enumerable.Repeat(key, KeyPair.SeedBytes)]);
        var nonce = (string)house.Gate.Get<OpenIdDesks>().Issuance.Nonce()["c_nonce"]!;
        var issuer = $"{house.Node.Settings.PublicUrl}/openid4vci/{_lender.Tenant}";
        return new(KeyProof.Sign(issuer, nonce, house.Node.Now, new Ed25519Signer(pair)), Lender.Pin);
    }

    private async Task MoveAsync(byte key) => await DoAsync(new FinishWalletMove((await DoAsync(Copy(key))).Did));

    private Task<T> DoAsync<T>(Command<T> command) => _lender.DoAsync(command, _member.Caller);

    private Task<IReadOnlyList<CredentialView>> HeldAsync() => _lender.AskAsync(new ListVC(), _member.Caller);

    private async Task<List<CredentialState>> StatesAsync(string? category = null) =>
        [.. (await _lender.AskAsync(new ListIssued(Category: category))).Edges.Select(edge => edge.Node.State)];

    private static async Task<string> CodeAsync(Task refused) =>
        (await Assert.ThrowsAsync<RefusedError>(() => refused)).Refusal.Code;
}
