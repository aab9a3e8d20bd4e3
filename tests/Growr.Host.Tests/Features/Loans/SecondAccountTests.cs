using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Imports;
using Growr.Features.Loans;
using Growr.Features.Origination;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Lending;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>One person with two accounts, in a project that approves by itself.</summary>
public sealed class SecondAccountTests(LendingHouse house) : IAsyncLifetime
{
    private const string Passphrase = "nine goats under the tree";

    private const string Criteria = """
        { "version": 1, "credentials": [{"id": "kyc", "categories": ["kyc"]}],
          "rule": {"and": [{">=": [{"age": [{"var": "kyc.birthdate"}, {"var": "today"}]}, 18]},
                           {"==": [{"var": "kyc.aml_clear"}, true]}]} }
        """;

    private Lender _lender = null!;

    private Identities Identities => house.Gate.Get<Identities>();

    public async ValueTask InitializeAsync()
    {
        _lender = await Lender.FoundAsync(house.Gate, number: Lender.NextNumber(), hasProject: false);
        _lender.Project = await _lender.ProjectAsync("Adults", criteria: Criteria);
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task A_move_to_a_wallet_that_hides_the_name_gets_the_same_person_no_loan()
    {
        await _lender.LendAsync(await MemberAsync("NATIONAL_ID", "123"));
        var declined = await MemberAsync("NATIONAL_ID", "123");
        var cautious = await MemberAsync("NATIONAL_ID", "123");
        var first = await Assert.ThrowsAsync<RefusedError>(() => _lender.ApplyAsync(declined, _lender.Project));
        var second = await Assert.ThrowsAsync<RefusedError>(() => ApplyHidingAsync(declined));
        Assert.All([first, second], no => Assert.Equal([IdentityMarks.SamePerson], no.Refusal.FailedChecks!.Value));
        Assert.Equal([IdentityMarks.Namesake], Waiting(await ApplyHidingAsync(cautious)));
    }

    [Theory]
    [InlineData(null, null)]
    [InlineData("PASSPORT", "A77")]
    public async Task A_namesake_waits_for_an_admin_who_sees_the_other_account(string? type, string? number)
    {
        var first = await MemberAsync("NATIONAL_ID", "123");
        var second = await MemberAsync(type, number);
        await _lender.LendAsync(first);
        var loan = await _lender.ApplyAsync(second, _lender.Project);
        Assert.Equal([IdentityMarks.Namesake], Waiting(loan));
        Assert.Equal(first.Id, Assert.Single(await _lender.AskAsync(new ListNamesakes(loan.Key))).Id);
        await Assert.ThrowsAsync<RefusedError>(() => _lender.AskAsync(new ListNamesakes(loan.Key), second.Caller));
        Assert.Equal(LoanStatus.Approved, (await _lender.DoAsync(new ApproveLoan(loan.Key))).Status);
    }

    [Fact]
    public async Task An_applicant_whom_nothing_identifies_waits_for_an_admin()
    {
        var member = await MemberAsync(null, null);
        await Identities.ForgetAsync(member.Id);
        Assert.Equal([IdentityMarks.Unidentified], Waiting(await ApplyHidingAsync(member)));
    }

    [Fact]
    public async Task Criteria_that_take_another_credential_in_its_place_need_no_identity()
    {
        var project = await _lender.ProjectAsync("Either", criteria: """
            { "version": 1, "rule": {"==": [1, 1]}, "sets": [{"options": [["kyc"], ["mem"]]}],
              "credentials": [{"id": "kyc", "categories": ["kyc"]},
                              {"id": "mem", "categories": ["community-membership"]}] }
            """);
        Assert.Equal(LoanStatus.Approved, (await _lender.ApplyAsync(await _lender.BorrowerAsync(), project)).Status);
    }

    [Theory]
    [InlineData("Somebody Else", false)]
    [InlineData("Wekesa Halima", true)]
    public async Task A_running_loan_of_an_earlier_release_is_found(string accountName, bool hasLeft)
    {
        var first = await MemberAsync("NATIONAL_ID", "123", accountName);
        await _lender.LendAsync(first);
        if (hasLeft) await LeaveAsync(first);
        var documents = new IdentityMarks(await Identities.OfAsync(first.Id)).OfSamePerson;
        await Identities.ForgetAsync(first.Id);
        await Identities.NoteAsync(first.Id, documents);

        await house.Gate.Get<EarlierIdentities>().RunNowAsync(_lender.Tenant);
        Assert.Empty(await Identities.NamelessAsync(_lender.Tenant));
        var loan = await _lender.ApplyAsync(await MemberAsync(null, null), _lender.Project);
        Assert.Equal([IdentityMarks.Namesake], Waiting(loan));
    }

    [Fact]
    public async Task An_imported_loan_is_found_at_once()
    {
        var today = await house.Node.TodayAsync(_lender.Tenant);
        await _lender.ImportMembersAsync("Member number,Name,Phone\n7,Wekesa Halima,0722410007");
        await _lender.ImportLoansAsync(
            "Member number,Loan amount,Paid out on,Instalments,Principal owed,Interest owed,Next due date\n"
            + $"7,6000,{today.AddDays(-3):O},6,6000,0,{today.AddDays(-3).AddMonths(1):O}",
            ImportForm.Of(_ => null) with { IsDryRun = false, ProjectKey = _lender.Project, On = today });

        Assert.Empty(await Identities.NamelessAsync(_lender.Tenant));
        var loan = await _lender.ApplyAsync(await MemberAsync(null, null), _lender.Project);
        Assert.Equal([IdentityMarks.Namesake], Waiting(loan));
    }

    [Fact]
    public async Task The_page_of_the_application_says_why_it_waits()
    {
        var first = await house.BorrowerAsync("+254749000301", name: "First Account", provenName: "On The Page");
        var second = await house.BorrowerAsync("+254749000302", provenName: "On The Page");
        await house.AppliedAsync(first.Client, first.Person);
        var loan = await house.AppliedAsync(second.Client, second.Person);
        (await PageClient.Of(house.Admin).GetAsync($"office/loans/{loan}")).Reads(
            "The borrower has no loan under another account.", "Not proven",
            "Compare the identity document with that of First Account", IdentityMarks.Namesake.Reason);
    }

    private static IEnumerable<FailedCheck> Waiting(LoanView loan)
    {
        Assert.Equal(LoanStatus.Draft, loan.Status);
        return loan.Unproven;
    }

    private async Task<Member> MemberAsync(string? type, string? number, string accountName = "Halima")
    {
        var member = await _lender.RegisterAsync(await _lender.InviteAsync(accountName));
        var claims = new JsonObject
        {
            ["given_name"] = "Halima",
            ["family_name"] = "Wekesa",
            ["birthdate"] = "1988-04-17",
            ["kyc_level"] = "BASIC",
            ["aml_clear"] = true,
            ["checked_at"] = "2026-01-05",
        };
        if (type is not null) claims["national_id_type"] = type;
        await _lender.DoAsync(
            new IssueVC(new() { Category = "kyc", BorrowerId = member.Id, Claims = claims, DocumentNumber = number }));
        return member;
    }

    private async Task LeaveAsync(Member member)
    {
        var file = await _lender.DoAsync(new ExportWallet(Passphrase), member.Caller);
        await _lender.DoAsync(new LeaveCustody(file, Passphrase), member.Caller);
    }

    /// <summary>Takes the record away, and shows only what the project's rule reads.</summary>
    private async Task<LoanView> ApplyHidingAsync(Member member)
    {
        using var wallet = (await house.Node.Wallets.OpenAsync(WalletGateway.IdOf(_lender.Tenant, member.Id)))!;
        await LeaveAsync(member);
        var request = await _lender.DoAsync(new CreatePresentationRequest(_lender.Project), member.Caller);
        var chosen = new ChosenCredential("kyc", wallet.Credentials.Single(held => held.Category == "kyc").Text,
            [ClaimPath.Of("birthdate"), ClaimPath.Of("aml_clear")]);
        var terms = new PresentationTerms(request.Audience, request.Nonce, house.Clock.GetUtcNow());
        return await _lender.DoAsync(new ApplyForLoan(new()
        {
            ProjectKey = _lender.Project,
            Amount = Lender.Kes("6000"),
            Duration = 3,
            RequestId = new(request.Id),
            Presentations = WalletChoice.Present([chosen], terms, new Ed25519Signer(wallet.Holder)),
        }), member.Caller);
    }
}
