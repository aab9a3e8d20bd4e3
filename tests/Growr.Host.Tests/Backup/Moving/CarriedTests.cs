using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Record;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Credentials;
using Growr.Features.Imports;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Network.Partners;
using Growr.Features.Newcomers;
using Growr.Features.Nostr;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.OpenId;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>An organization that shares its node's keys does today's work, and goes on at another host.</summary>
[Slow]
public sealed class CarriedTests(PostgresServer server) : IAsyncDisposable
{
    private readonly TestHost _second = new() { Changed = usual => usual with { PublicUrl = "https://next.example" } };
    private TestHost _first = null!;
    private Lender _lender = null!;

    private GrowrNode Node => _lender.Gate.Node;

    private TenantId Tenant => _lender.Tenant;

    public async ValueTask DisposeAsync()
    {
        await _first.DisposeAsync();
        await _second.DisposeAsync();
    }

    [Fact]
    public async Task A_repeated_import_adds_nothing_even_for_a_loan_taken_back_or_a_borrower_erased()
    {
        await FoundAsync();
        string[] loans = ["M1,L-1,12000", "M2,,13000", "M3,L-3,14000", "M4,L-4,15000"];
        await ImportAsync(loans);
        var takenBack = await _lender.DoAsync(new TakeBackImport(KeyOf("L-3"), "Wrong list"));
        await _lender.DoAsync(new ConfirmLoanChange(takenBack.Key, takenBack.Proposal!.Number), _lender.SecondAdmin);
        await ImportAsync(loans);
        var erased = await Node.Get<LoanLookup>().BorrowerOfImportedAsync(Tenant, "L-4");
        await RepayAndEraseAsync(KeyOf("L-4"), erased!.Id);
        var before = await LoanKeysAsync();
        Assert.Equal(5, before.Count);

        await MoveAsync();
        Assert.Equal(1, (await ImportAsync(loans)).Counts["REFUSED"]);
        await _lender.DoAsync(new AddMember(
            new() { Type = Actors.Tenancy.UserType.Borrower, Name = "Wanjiru E", Phone = "+254711000774" }));
        var answer = await ImportAsync(loans);
        Assert.Equal(before, await LoanKeysAsync());
        Assert.Equal(4, answer.Counts["KNOWN"]);
        await ImportAsync("M1,L-5,16000");
        Assert.Equal([KeyOf("L-5")], (await LoanKeysAsync()).Except(before));

        LoanKey KeyOf(string number) => Node.Get<LoanLookup>().ImportedKeyOf(Tenant, number)!.Value;
    }

    [Fact]
    public async Task What_is_derived_again_stays_the_same_and_a_changed_audit_entry_stays_broken()
    {
        await FoundAsync();
        var member = await _lender.BorrowerAsync();
        var repaid = await _lender.BorrowerAsync("Atieno Odhiambo");
        await _lender.DoAsync(
            new IssueVC(new() { Category = "kyc", BorrowerId = member.Id, Claims = TestWallet.Kyc() }));
        var repayment = new AddRepayment(await _lender.LendAsync(member), Lender.Kes("500"), PaymentRail.Bank, "BK1");
        await RepayAsync(await _lender.LendAsync(repaid));
        var record = WalletGateway.IdOf(Tenant, member.Id);
        var wallet = WalletGateway.HolderOf((await Node.Wallets.Find(record))!);
        // The earliest records had no seed for their names.
        var seedless = WalletGateway.IdOf(Tenant, (await _lender.InviteAsync("Auma Otieno")).Member.Id);
        (await Node.Wallets.Send(new CreditRecordCommands.CreateRecord(
            seedless, new("begin"), ActorId.System, DidKey.Format(wallet), Custodian.Self, null))).OrThrow();
        var note = new NoteKind<string>("keeper", KeptFor: null);
        await Node.Get<RecordNotes>().PutAsync(record, note, "Bomet Growers");
        await Node.Get<GuestAccounts>().KeepAsync(Tenant, new("did:key:zHeron", "Heron Capital"));
        await Node.Get<AccountsStore>().WriteAsync(new Sql("""UPDATE audit SET "Actor" = 'x' WHERE "Seq" = 3"""));
        var before = await DerivedAsync();
        await MoveAsync();
        Assert.Equal(before, await DerivedAsync());

        async Task<List<string>> DerivedAsync()
        {
            var guest = Node.Get<GuestAccounts>().IdOf(Tenant, "did:key:zHeron");
            Assert.Equal("Heron Capital", (await Node.Get<GuestAccounts>().FindAsync(guest))?.Name);
            Assert.Equal("Bomet Growers", await Node.Get<RecordNotes>().FindAsync(record, note));
            var audit = await Node.Get<AuditLog>().ReadAsync(Tenant, after: 0, int.MaxValue);
            Assert.Equal([3], audit.Where(entry => !entry.IsIntact).Select(entry => entry.Row.Seq));
            using var opened = await Node.Wallets.OpenAsync(record);
            var identity = opened!.Credentials.SelectMany(held => KycIdentity.Of(held.Content)).First();
            var identities = Node.Get<Identities>();
            Assert.Contains(identities.HashOf(Tenant, identity), await identities.OfAsync(member.Id));
            var subject = (await _lender.LoanAsync(repayment.LoanKey)).UserDid;
            Assert.Equal([member.Id], (await Node.Get<Subjects>().FindAsync(Tenant, [subject])).Values);
            Assert.Equal([repayment.LoanKey], await Node.Get<Subjects>().LastApplicationsAsync(Tenant, member.Id));
            var requests = Node.Get<JoinRequests>();
            await requests.AddAsync(Attempt.New(), Tenant, _lender.Project, new("Akinyi", "+254722000001", null, "en"));
            using var names = await Node.Wallets.NamesAsync(seedless);
            await Node.Get<CreditHistories>().CollectAsync(WalletGateway.IdOf(Tenant, repaid.Id), wallet);
            var histories = await _lender.AskAsync(new ListIssued(Category: CreditHistories.Category));
            return
            [
                names!.In(_lender.Project),
                Assert.Single(histories.Edges).Node.Id,
                Assert.Single(await requests.OpenAsync(Tenant)).Id,
                (await _lender.Gate.DoAsync(_lender.Admin, "lost-answer", repayment)).Key.Value,
                Node.Get<ProjectIdentities>().KeyOf(Tenant, _lender.Project).Public,
                Node.Get<ProjectIdentities>().ZapKeyOf(Tenant, _lender.Project).Public,
            ];
        }
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task Erasures_before_and_after_the_move_hold_and_no_text_of_a_neighbour_is_carried()
    {
        await FoundAsync(await server.NewDatabaseAsync());
        var early = await _lender.BorrowerAsync("Halima Njeri");
        var late = await _lender.BorrowerAsync("Atieno Odhiambo");
        var earlyLoan = await _lender.LendAsync(early);
        var lateLoan = await _lender.LendAsync(late);
        await RepayAndEraseAsync(earlyLoan, early.Id);
        var neighbour = await Lender.FoundAsync(_lender.Gate, number: 1, hasProject: false);
        var foreign = Node.Get<AccountKeys>().SealReason(neighbour.Tenant, "Fraud");
        var own = Node.Get<AccountKeys>().SealReason(Tenant, "Flood");
        await Node.Get<GuestAccounts>().KeepAsync(Tenant, new("did:key:zHeron", "Heron", $"{foreign} {own}"));

        await MoveAsync();
        var keys = Node.Get<AccountKeys>();
        Assert.Equal("Flood", keys.OpenReason(Tenant, own));
        Assert.ThrowsAny<CryptographicException>(() => keys.OpenReason(Tenant, foreign));
        Assert.ThrowsAny<CryptographicException>(() =>
            keys.Of(Tenant).OpenAlike(neighbour.Tenant.Value, "reason", foreign.Split(':')[2]));
        Assert.Equal((null, null), await TracesAsync(earlyLoan));
        Assert.Equal((late.Id, late.Phone), await TracesAsync(lateLoan));
        await RepayAndEraseAsync(lateLoan, late.Id);
        Assert.Equal((null, null), await TracesAsync(lateLoan));

        async Task<(ActorId?, string?)> TracesAsync(LoanKey key)
        {
            var loan = (await Node.Lending.Find(Tenant, key))!;
            var borrower = await Node.Get<LoanLookup>().BorrowerOfAsync(Tenant, loan);
            return (borrower?.Id, await Node.Get<BorrowerTexts>().OpenedAsync(Tenant, loan.PayoutTo.Target!));
        }
    }

    [Fact]
    public async Task Old_credentials_count_at_home_and_are_issued_again_for_others()
    {
        await FoundAsync();
        var member = await _lender.BorrowerAsync();
        var revoked = await _lender.BorrowerAsync("Atieno Odhiambo");
        var old = await HeldAsync(member);
        var did = Node.Identities.KeyOf(Tenant).KeyId;
        await MoveAsync();

        Assert.Equal(did, Node.Identities.KeyOf(Tenant).KeyId);
        var issued = Assert.Single((await _lender.AskAsync(new ListIssued(revoked.Id))).Edges).Node;
        await _lender.DoAsync(new RevokeVC(issued.Id, StatusReason.HolderAsked));
        await Assert.ThrowsAsync<RefusedError>(() => _lender.ApplyAsync(revoked, _lender.Project));
        await _lender.LendAsync(member);
        Assert.Equal(old, await HeldAsync(member));

        foreach (var holder in (Member[])[member, member, revoked])
            await _lender.DoAsync(new ExportWallet("four random words here"), holder.Caller);
        var renamed = await HeldAsync(member);
        Assert.Equal((old.ExpiresAt, LocalStatus.Valid), (renamed.ExpiresAt, renamed.LocalStatus));
        Assert.Equal(LocalStatus.Revoked, (await HeldAsync(revoked)).LocalStatus);
        Assert.Equal([CredentialState.Valid, CredentialState.Superseded],
            (await _lender.AskAsync(new ListIssued(member.Id))).Edges.Select(edge => edge.Node.State).Order());

        // A copy can claim the ID of an issuer whom the neighbour trusts.
        var neighbour = await Lender.FoundAsync(_lender.Gate, number: 1, hasProject: false);
        var known = Node.Verifiers.Of(neighbour.Tenant).Environment.Dids;
        Assert.Null(known.Resolve(old.Issuer));
        Assert.NotNull(known.Resolve(renamed.Issuer));

        async Task<CredentialView> HeldAsync(Member holder) =>
            Assert.Single(await _lender.AskAsync(new ListVC(), holder.Caller));
    }

    private async Task FoundAsync(string? database = null)
    {
        _first = new(database) { Changed = usual => usual.With(new OlderOrganizations()) };
        _lender = await Lender.FoundAsync(await _first.StartAsync());
    }

    private async Task MoveAsync()
    {
        Assert.False(Node.FindOrganization(Tenant)!.HasOwnKeys);
        await Node.IdleAsync();
        TestMove.Run(_first.Place, Tenant, _second.Place, _first.Clock);
        await _second.StartAsync();
        _lender = _second.Find(_lender);
    }

    private async Task RepayAndEraseAsync(LoanKey loan, ActorId borrower)
    {
        await RepayAsync(loan);
        await _lender.EraseAsync(borrower);
    }

    private async Task RepayAsync(LoanKey loan)
    {
        var payoff = await _lender.AskAsync(new GetPayoff(loan));
        await _lender.DoAsync(new AddRepayment(loan, payoff!.Amount, PaymentRail.Bank, Ids.NewRandom()));
        await Node.IdleAsync();
    }

    private async Task<List<LoanKey>> LoanKeysAsync() =>
        [.. (await _lender.AskAsync(new ListLoans())).Edges.Select(edge => edge.Node.Key).OrderBy(key => key.Value)];

    /// <summary>Imports four members, and loans that are given by their member, number and amount.</summary>
    private async Task<ImportAnswer> ImportAsync(params string[] loans)
    {
        var today = await Node.TodayAsync(Tenant);
        var form = ImportForm.Of(_ => null) with { IsDryRun = false, ProjectKey = _lender.Project, On = today };
        var scope = Gate.ScopeOf(_lender.Admin, MemberImport.Use.Access);
        await UploadAsync("Member number,Name,Phone",
            Enumerable.Range(1, 4).Select(number => $"M{number},Wanjiru {(char)('A' + number)},+25471100077{number}"),
            file => Node.Get<MemberImport>().RunAsync(_lender.Admin, scope, file, form));
        return await _lender.ImportLoansAsync(
            "Member number,Loan number,Loan amount,Date issued,Term,Principal balance,Next due date"
            + string.Concat(loans.Select(loan => $"\n{loan},{today.AddDays(-45):O},12,9000,{today.AddDays(6):O}")),
            form);
    }

    private Task<ImportAnswer> UploadAsync(
        string heading, IEnumerable<string> rows, Func<SentFile, Task<ImportAnswer>> import)
    {
        var list = new MemoryStream(Encoding.UTF8.GetBytes(string.Join('\n', rows.Prepend(heading))));
        return Node.Get<FileTurns>().WorkAsync(Tenant, list, import, default);
    }
}
