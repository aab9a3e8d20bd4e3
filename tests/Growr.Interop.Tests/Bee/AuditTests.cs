using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Lending;
using Growr.Actors.Marketplace.Following;
using Growr.Actors.Tenancy;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Interop.Tests.Support;

namespace Growr.Interop.Tests.Bee;

/// <summary>JavaScript copies the investors' book of a project with senior terms, and knows only the manual.</summary>
public sealed class AuditTests
{
    private const string Seed = "Heron Fund, août 2027";
    private const int Draws = 12;

    private static readonly TenantId Tenant = new("coop");
    private static readonly ProjectKey Project = new("goats");
    private static readonly Currency Kes = Currency.Parse("KES");
    private static readonly Money None = Money.Zero(Kes);

    private readonly JournalFold _fold = AllBooks.Fold();
    private readonly List<JournalEntry> _journal = [];
    private readonly List<EntityId> _loans = [];
    private long _offset;
    private DateOnly _today = new(2026, 1, 5);

    [Fact]
    public async Task JavaScript_gets_the_share_at_risk_and_the_sample_of_lender_and_fund_at_each_length()
    {
        using var keys = KeyPair.FromSeed(new byte[KeyPair.SeedBytes]);
        var (manifest, kind) = (Manifest.ForWriter(keys.PublicKey), InvestorsBook.CoreNameOf(Tenant, Project, "one"));
        var book = new MemoryCoreStorage().Open(manifest.DeriveKey());
        var writer = new BookWriter(InvestorsBook.KindOf(kind)!, book);
        await using var node = new OurNode();
        var audits = new List<(LogHead Head, DateOnly On, PortfolioRisk Risk, List<string> Sample)>();

        Begin();
        WriteOff(_loans[3]);
        Audit();
        GoTo(new(2026, 8, 20));
        WriteOff(_loans[4]);
        GoTo(new(2027, 1, 2));
        Lend(10);
        Audit();

        Assert.All(audits, audit => Assert.InRange(audit.Risk.AtRiskPercent, 10, 90));
        Assert.All(audits, audit => Assert.True(audit.Risk.WrittenOff.IsPositive && audit.Sample.Count > 5));
        await node.OpenAsync(book.Key);
        foreach (var (head, on, risk, sample) in audits)
        {
            await using var auditor = JsProcess.Start("audit.mjs", "127.0.0.1", $"{await node.PortAsync()}",
                book.Key.ToHex(), $"{head.LengthBlocks}", $"{on:yyyy-MM}", $"{Draws}", Seed);
            var found = await auditor.ReadAsync("audit", "its result");
            await auditor.EndedAsync();
            Assert.Equal(head.TreeHash.ToHex(), found.GetProperty("treeHash").GetString());
            Assert.Equal((risk.AtRisk.MinorUnits, risk.AtRiskPercent),
                (found.GetProperty("atRisk").GetInt64(), found.GetProperty("atRiskPercent").GetInt32()));
            Assert.Equal(sample, found.GetProperty("sample").EnumerateArray().Select(one => one.GetString()));

            var followed = FollowedRows.Changes(book, Project, 0, head.LengthBlocks)!;
            Assert.Equal(risk, FollowedTotals.Of(followed).RiskOn(on, Kes));
            Assert.Equal(sample, LoanSample
                .Draw(followed, loan => (loan.LoanRef, loan.Risk!.Principal.MinorUnits), Draws, Seed)
                .Select(loan => loan.LoanRef));
        }

        // The lender counts from the accounts of its loans, and not from the book.
        void Audit()
        {
            _journal.ForEach(writer.Add);
            _journal.Clear();
            var blocks = writer.PendingBlocks;
            node.Commit(book.Key, served => Feed.PlanAppend(served, manifest, keys, blocks));
            book.Commit(Feed.PlanAppend(book, manifest, keys, blocks));
            writer.Committed();
            var loans = _loans.ConvertAll(id => (Loan)_fold.StateOf(id)!);
            var sample = LoanSample.Draw(
                loans, loan => (loan.Application!.LoanRef, RiskOf(loan).Principal.MinorUnits), Draws, Seed);
            audits.Add((book.Head, _today, RiskOf(loans), sample.ConvertAll(loan => loan.Application!.LoanRef)));
        }
    }

    private PortfolioRisk RiskOf(params IEnumerable<Loan> loans) =>
        PortfolioRisk.Of(Kes, loans.SelectMany(loan => Exposure.Of(loan.Account)), _today);

    private void Begin()
    {
        Lend(20);
        var (investor, intent) = (GuestId.Of("fund"), new IntentId("fund.1"));
        var (id, amount) = (IntentGateway.IdOf(Tenant, investor.Value), new Money(100_000_00, Kes));
        Store(id,
            new IntentEvents.InvestorInvited(Meta(), intent, Project, investor, null),
            new IntentEvents.InvitationAccepted(Meta(), intent, new(amount, "bank", "did", "to", null, new('c', 64))),
            new IntentEvents.ContractSigned(Meta(), intent, new("did", "jws", Meta().At)),
            new IntentEvents.CapitalNoted(Meta(), intent, new(1, amount, None, None, IsSettled: false)));
        var terms = new SeniorTerms([new(_today.AddYears(2), RateE4.OneHundredPercent)], CureDays: 30);
        var set = new SeniorEvents.SeniorTermsSet(Meta(), Project, terms, _today, [None]);
        _journal.Add(_journal[^1] with { Event = set, Offset = _journal[^1].Offset + 1 });
    }

    /// <summary>Imports running loans of uneven amounts. Every fourth is two months late.</summary>
    private void Lend(int count)
    {
        foreach (var at in Enumerable.Range(_loans.Count, count))
        {
            var (id, owed) = (LendingGateway.IdOf(Tenant, new($"loan-{at}")), new Money(1_000_01 + at * 733_37, Kes));
            var (began, due) = (_today.AddMonths(-7), _today.AddMonths(at % 4 == 0 ? -2 : 1));
            var application = new LoanApplication($"ref-{at * 7919 % 1000}", Project, owed + owed, 12, $"did:key:{at}",
                new(true, [], 0, "did:key:z", "", DateTimeOffset.UnixEpoch), new(PaymentRail.Cash), began);
            _loans.Add(id);
            Do(new LoanCommands.Import(id, new("import"), new("admin"), application,
                new() { Type = LoanType.Declining, InterestRate = RateE4.FromPercent(18) }, began,
                new(_today, owed, None, None, None, due, 6)));
        }
    }

    private void WriteOff(EntityId loan)
    {
        Do(new LoanCommands.ProposeWriteOff(loan, new("propose"), new("admin"), _today, "Died") { IsEarly = true });
        Do(new LoanCommands.ConfirmProposal(loan, new("confirm"), new("second"), _today));
    }

    private void GoTo(DateOnly day)
    {
        _today = day;
        Store(BusinessDay.IdOf(Tenant), new BusinessDayEvents.DayClosed(Meta(), day.AddDays(-1)) { WithRisk = true });
    }

    private void Do(ILoanCommand command)
    {
        var loan = _fold.StateOf(command.EntityId) as Loan ?? Loan.Empty(command.EntityId);
        var decision = loan.Decide(command, Meta(command.By));
        Assert.Null((decision as Decision<ILoanEvent>.Refused)?.Refusal);
        Store(command.EntityId, ((Decision<ILoanEvent>.Accepted)decision).Events);
    }

    private void Store(EntityId id, params IEnumerable<IDomainEvent> events)
    {
        foreach (var @event in events)
            _journal.Add(_fold.Next(id, _fold.SeqOf(id) + 1, @event, _offset += 2)!);
    }

    private EventMeta Meta(ActorId? by = null) =>
        new(Tenant, new("command"), "digest", by ?? ActorId.System, new(_today, new(9, 0), TimeSpan.Zero));
}
