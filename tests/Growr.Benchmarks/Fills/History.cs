using System.Diagnostics;
using System.Security.Cryptography;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Custody;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Benchmarks.Fills;

/// <summary>
/// The past of an organization, by the pure rules. Each member's story is played alone, from the newly
/// funded projects: no event about one loan depends on another loan, as long as the capital lasts.
/// </summary>
internal sealed class History(GrowrNode node, FilledLender lender, IPersonKeys keys, ActorId admin, Fill fill)
{
    private readonly PureEntities _founded = new(WireSerializer.In(node.Actors), fill.IsOfLastRelease);
    private readonly DateOnly _today = node.Dates.DayAt(node.FindOrganization(lender.Tenant)!);
    private readonly string _verifier = node.Verifiers.SignerOf(lender.Tenant).Did();

    private DateOnly First => _today.AddDays(-Days).AddYears(-lender.Years);

    /// <summary>Opens the projects, and closes all days until yesterday. Call it first.</summary>
    public List<MadeEvent> Found()
    {
        var calendar = BusinessDay.IdOf(lender.Tenant);
        _founded.Now = At(First, hours: 1);
        _founded.Send(new BusinessDayCommands.OpenDays(calendar, Next(), ActorId.System, First));
        for (var number = 0; number < lender.Projects; number++) Open(lender.Project(number), $"Project {number + 1}");
        for (var day = First; day < _today; day = day.AddDays(1))
        {
            _founded.Now = At(day, hours: 24);
            _founded.Send(new BusinessDayCommands.CloseDay(calendar, EndOf(day), ActorId.System, day));
        }
        return _founded.Events;
    }

    /// <returns>The events, and the member's DID in the project; null for an applicant.</returns>
    public async Task<(List<MadeEvent> Events, string? Subject)> PlayAsync(int member)
    {
        var (all, dice, user) = (_founded.Fork(), new Random(member ^ (fill.Seed << 12)), lender.UserOf(member));
        var on = _today.AddDays(dice.Next(Days) - Days);
        var hours = 8 + 9 * dice.NextDouble();
        all.Now = At(on.AddYears(-lender.Years), hours);
        var id = WalletGateway.IdOf(lender.Tenant, user);
        var wallets = new WalletGateway(all, keys, TimeProvider.System, default, _ => throw new UnreachableException());
        var record = await wallets.BeginAsync(id, new($"begin:{user}"), user);
        if (member >= lender.Loans) return (all.Events, null);

        using var names = wallets.NamesOf(id, record)!;
        var (project, loan) = (lender.ProjectOf(member), LendingGateway.IdOf(lender.Tenant, lender.LoanOf(member)));
        all.Send(new CreditRecordCommands.NoteProject(id, Next(), user, names.Seal(project)));
        var application = new LoanApplication(
            Ids.NewRandom(), project, Kes(1_200 * dice.Next(5, 40)), Duration: 12, names.In(project),
            new(true, [], 1, _verifier, NewHash(), At(on, hours).AddDays(1)), new(PaymentRail.Cash), on);
        var agent = lender.UserOf(lender.AgentOf(member));
        for (var years = lender.EndedEach; years > 0; years--)
        {
            var earlier = LendingGateway.IdOf(lender.Tenant, new(Ids.NewRandom()));
            var lentOn = on.AddYears(-years).AddDays(member % 150);
            all.Now = At(lentOn, hours);
            Lend(all, earlier, application with { LoanRef = Ids.NewRandom(), Duration = 6, On = lentOn }, agent);
            Repay(all, earlier, agent, hours, isLate: false);
        }
        all.Now = At(on, hours);
        if (member % 3 == 0) Lend(all, loan, application, agent);
        else Import(all, loan, application, dueOn: on.AddDays(dice.Next(1, 28)));
        Repay(all, loan, agent, hours, isLate: member % 19 == 1);
        return (all.Events, application.SubjectDid);
    }

    private void Lend(PureEntities all, EntityId loan, LoanApplication form, ActorId agent)
    {
        var (borrower, payout, code) = (new ActorId(form.SubjectDid), NewPayment(), NewHash());
        all.Send(new LoanCommands.Apply(loan, Next(), borrower, form));
        if (fill.Mode == ApprovalMode.Manual) all.Send(new LoanCommands.Approve(loan, Next(), admin, form.On));
        // A fill has no documents, and a backup expects one for each signature that came through the API.
        all.Send(new LoanCommands.Sign(loan, new($"sign:{loan.Key}"), borrower, NewHash(), SignatureMethod.Pin));
        all.Send(new PaymentCommands.AddDisbursement(
            payout, Next(), admin, new(loan.Key), form.ProjectKey, PaymentRail.Cash, null, form.Amount, form.On,
            NeedsChecker: true, code));
        all.Send(new PaymentCommands.ConfirmByCode(payout, Next(), agent, code, ConfirmationMethod.AgentCode));
    }

    private void Import(PureEntities all, EntityId loan, LoanApplication form, DateOnly dueOn)
    {
        var (paidOutOn, owed) = (dueOn.AddMonths(-2), new Money(form.Amount.MinorUnits / 12 * 11, Fill.Kes));
        all.Send(new LoanCommands.Import(
            loan, new($"import:{loan.Key}"), admin,
            form with { On = paidOutOn, Verification = new(true, [], 0, _verifier, "", DateTimeOffset.UnixEpoch) },
            Terms, paidOutOn, new(form.On, owed, Kes(0), Kes(0), Kes(0), dueOn, Instalments: 11)));
    }

    /// <summary>Each instalment is paid in cash on its day, or none is paid and the loan ages every night.</summary>
    private void Repay(PureEntities all, EntityId id, ActorId agent, double hours, bool isLate)
    {
        var loan = (LoanView)all.Send(new LoanQueries.GetLoan(id));
        var due = loan.Schedule.Where(line => line.SettledOn is null).ToList();
        for (var day = due[0].Due; isLate && day < _today; day = day.AddDays(1))
        {
            all.Now = At(day, hours: 23.99);
            all.Send(new LoanCommands.EndDay(id, EndOf(day), ActorId.System, day));
        }
        foreach (var line in due.TakeWhile(line => !isLate && line.Due < _today))
        {
            all.Now = At(line.Due, hours);
            var (payment, code) = (NewPayment(), NewHash());
            all.Send(new PaymentCommands.RequestPaymentCode(
                payment, Next(), agent, loan.Key, loan.ProjectKey, PaymentRail.Cash, line.Principal + line.Interest,
                line.Due, code));
            all.Send(new PaymentCommands.ConfirmByCode(payment, Next(), agent, code, ConfirmationMethod.AgentCode));
        }
    }

    private void Open(ProjectKey key, string name)
    {
        var (id, capital) = (ProjectGateway.IdOf(lender.Tenant, key), Kes(50_000L * (lender.Members + 1)));
        _founded.Send(new ProjectCommands.CreateProject(id, Next(), admin, new()
        {
            Name = name,
            IsPublic = true,
            StartDate = First,
            EndDate = _today.AddYears(9),
            Amount = capital,
            EligibilityCriteria = fill.Seed == 0 ? Applicants.Criteria : Lender.Criteria,
            ApprovalMode = fill.Mode,
            LoanMinDuration = 3,
            LoanMaxDuration = 12,
            LoanMinAmount = Kes(5_000),
            LoanMaxAmount = Kes(50_000),
            LoanTerms = Terms,
        }));
        _founded.Send(new ProjectCommands.AddProjectFunding(id, Next(), admin, new()
        {
            Id = "own",
            Type = FundingType.Bank,
            NetworkName = FundingNetwork.Bank,
            TokenName = "KES",
            Tranche = Tranche.Junior,
            FundingMinAmount = Kes(100),
            FundingMaxAmount = capital,
        }));
        _founded.Send(new ProjectCommands.ActivateProject(id, Next(), admin, First));
        _founded.Send(new FundingCommands.Fund(
            FundingGateway.IdOf(lender.Tenant, key), Next(), admin, new(Ids.NewRandom()), "own", capital,
            FundingKind.Principal, InvestorRef: null, IntentId: null, Reference.Canonical(name), First));
    }

    private EntityId NewPayment() => PaymentGateway.IdOf(lender.Tenant, new(Ids.NewRandom()));

    private static DateTimeOffset At(DateOnly day, double hours) =>
        new DateTimeOffset(day, TimeOnly.MinValue, Fill.ZoneOffset).AddHours(hours).ToUniversalTime();

    private static CommandId EndOf(DateOnly day) => new($"end-of-day:{day:O}");

    private static CommandId Next() => new($"api:{NewHash()[..40]}");

    private static string NewHash() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32));

    private static Money Kes(long shillings) => new(shillings * 100, Fill.Kes);

    private const int Days = 65;

    private static readonly LoanTerms Terms = new()
    {
        Type = LoanType.Declining,
        InterestRate = RateE4.FromPercent(18),
        CashBackRate = RateE4.FromPercent(1),
    };
}
