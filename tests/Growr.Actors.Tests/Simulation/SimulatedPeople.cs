using System.Globalization;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using static Growr.Actors.Tests.Funding.FundingExamples;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Simulation;

/// <summary>People who ask for anything at any time: often sensible, sometimes absurd, and again when they heard nothing.</summary>
internal sealed class SimulatedPeople(Random random, SimulatedNode node)
{
    private static readonly string Hash = new('a', 64);
    private readonly List<(int Question, IEntityCommand Command)> _said = [];
    private readonly List<LoanKey> _loans = [];
    private readonly List<PaymentKey> _payments = [];
    private readonly List<FundingKey> _rows = [];
    private int _commands;
    private DateOnly _today = Today;

    public IEnumerable<(IEntityCommand Command, object Answer)> Heard =>
        _said.Select(one => (one.Command, node.AnswerTo(one.Question)!)).Where(one => one.Item2 is not null);

    /// <summary>The loans as the node reads them for a command; they may have changed when it arrives.</summary>
    public IReadOnlyList<LoanPosition> Positions => [.. Loans.Select(loan => LoanPosition.Of(LoanViews.Of(loan)))];

    public LoanSums Sums => LoanPosition.Sum(Positions, Shilling, _today);

    private List<Loan> Loans => [.. node.Entities.Select(one => one.Value.State).OfType<Loan>()
        .Where(loan => loan.Status is not null)];

    private FundingAccount Funds => node.State<FundingAccount>(Account)!;

    /// <summary>An open project with 40,000: the organization's own, or mostly of investors.</summary>
    public void Open()
    {
        var terms = new LoanTerms
        {
            Type = Any(LoanType.Flat, LoanType.Declining, LoanType.EqualPrincipal), InterestRate = RateE4.Parse("24"),
            FeeMode = Any(FeeMode.Deduct, FeeMode.Finance, FeeMode.Add), DisbursementFeeRate = RateE4.Parse("2"),
            GracePeriod = random.Next(3), GraceMode = Any(GraceMode.InterestPaid, GraceMode.Defer, GraceMode.Capitalise),
            EarlySettlementRebate = Any(EarlySettlementRebate.None, EarlySettlementRebate.ProRata, EarlySettlementRebate.Actuarial),
            Penalty = new PenaltyTerms { LateFee = Kes(20), AfterDays = 5, InterestRate = RateE4.Parse("12") },
            DefaultAfterDays = 60, CashBackRate = RateE4.FromPercent(1), RiskDepositRate = RateE4.FromPercent(Any(0, 4)),
            TotalCostCap = RateE4.FromPercent(Any(100, 20, 8)),
        };
        var offer = Offer() with { LoanTerms = terms, DebtSharing = DebtSharing.Community, ApprovalMode = Any(ApprovalMode.Auto, ApprovalMode.Manual), OpenLoansPerBorrowerMax = 2 };
        IEntityCommand[] opening = [Create(offer) with { CommandId = NextId() }, AddFunding() with { CommandId = NextId() },
            AddFunding(Source("friends")) with { CommandId = NextId() }, AddFunding(Source("senior",
                Tranche.Senior)) with { CommandId = NextId() }, Activate() with { CommandId = NextId() }];
        foreach (var command in opening) Do(command);
        long[] paid = random.Next(4) == 0 ? [40_000] : [4_000, 3_000, 2_000, 20_000, 11_000];
        foreach (var (shillings, investor) in paid.Zip(SimulatedInvestors.All)) Do(NewRow(Kes(shillings), investor));
    }

    /// <summary>Nobody pays any more: open loans are written off, and the project is closed.</summary>
    public void WindUp()
    {
        foreach (var payment in node.Entities.Select(one => one.Value.State).OfType<Payment>()
            .Where(one => one is { Status: PaymentStatus.Pending, Facts: not null }).ToList())
            Do(new PaymentCommands.FailPayment(payment.Id, NextId(), ActorId.System, "closing"));
        _today = _today.AddYears(2);
        foreach (var loan in Loans.Where(loan => loan.Status is LoanStatus.Draft or LoanStatus.Approved))
            Do(new LoanCommands.Cancel(loan.Id, NextId(), Admin, "closing"));
        foreach (var loan in Loans.Where(loan => loan.Status is LoanStatus.Disbursed or LoanStatus.Defaulted))
        {
            Do(new LoanCommands.RejectProposal(loan.Id, NextId(), Admin));
            Do(new LoanCommands.EndDay(loan.Id, NextId(), ActorId.System, _today));
            Do(new LoanCommands.ProposeWriteOff(loan.Id, NextId(), Admin, _today, "gone"));
            Do(new LoanCommands.ConfirmProposal(loan.Id, NextId(), new ActorId("other"), _today));
        }
        foreach (var loan in Loans.Where(loan => loan.Status == LoanStatus.WrittenOff && random.Next(3) == 0))
            Do(Transfer(loan.Key, Key));
        Do(UseDeposits());
        Do(Close(acceptLoss: true) with { CommandId = NextId(), On = _today });
    }

    /// <summary>Investors ask for what is left, and for more, in any order.</summary>
    public void AskForCapital() => Say(OfCapital());

    public void SaySomething()
    {
        if (_said.Count > 0 && random.Next(6) == 0) Repeat();
        else Say(random.Next(100) switch
        {
            < 12 => Apply(),
            < 50 => WhatComesNext(),
            < 70 => OfLoan(AnyOf(_loans, "l")),
            < 86 => OfPayment(AnyOf(_payments, "x")),
            < 91 => OfFunds(),
            < 98 => OfCapital(),
            _ => OfProject(),
        });
        if (random.Next(8) == 0) _today = _today.AddDays(random.Next(12) == 0 ? 150 : random.Next(1, 25));
    }

    /// <summary>What a sensible person does with some loan or payment as it stands.</summary>
    private IEntityCommand WhatComesNext()
    {
        var open = node.Entities.Select(one => one.Value.State).Where(state => state
            is Loan { Status: LoanStatus.Repaid, Account: not null, Returns.Count: < 3 } or Loan { Status: LoanStatus.Draft or LoanStatus.Approved or LoanStatus.Disbursed or LoanStatus.Defaulted }
            or Loan { Status: LoanStatus.WrittenOff } or Payment { Status: PaymentStatus.Pending, Facts: not null }
            || (state is Payment { Status: PaymentStatus.Confirmed } && random.Next(12) == 0)).ToList();
        return open.Count == 0 ? Apply() : open[random.Next(open.Count)] switch
        {
            Loan { Status: LoanStatus.Draft } loan => new LoanCommands.Approve(loan.Id, NextId(), Admin, _today),
            Loan { Status: LoanStatus.Approved, Signature: null } loan => new LoanCommands.Sign(loan.Id, NextId(), Admin, Hash, SignatureMethod.Pin),
            Loan { Status: LoanStatus.Approved } loan => PayOut(loan.Key, PaymentRail.Cash, Key),
            Loan { Status: LoanStatus.Repaid } loan => GiveBack(loan.Key, Key),
            Loan { Offer: not null } loan =>
                new LoanCommands.SignPlan(loan.Id, NextId(), Admin, _today, Hash, SignatureMethod.Pin,
                ((LoanView)loan.Answer(new LoanQueries.GetLoan(loan.Id) { On = _today })).PlanOffer!.OutstandingAmount),
            Loan { Status: LoanStatus.WrittenOff, Proposal: null } loan =>
                random.Next(2) == 0 ? Correction(loan.Id) : Transfer(loan.Key, Key),
            // A plan above the cost cap cannot be confirmed, and would block all other proposals.
            Loan { Proposal.Terms: not null } loan when random.Next(4) == 0 =>
                new LoanCommands.RejectProposal(loan.Id, NextId(), Admin),
            Loan { Proposal: not null } loan => new LoanCommands.ConfirmProposal(loan.Id, NextId(), new ActorId("other"), _today),
            Loan loan when random.Next(5) == 0 => new LoanCommands.EndDay(loan.Id, NextId(), ActorId.System, _today),
            Loan { Status: LoanStatus.Defaulted } loan when random.Next(2) == 0 => new LoanCommands.ProposeWriteOff(loan.Id, NextId(), Admin, _today, "gone"),
            Loan loan when random.Next(6) == 0 => NewPlan(loan.Id) with { DueDates = SomeDueDates() },
            Loan loan when random.Next(6) == 0 => Transfer(loan.Key, Key) with { Amount = loan.Account!.PayoffOn(_today) },
            Loan loan => random.Next(2) == 0 ? RequestCode(loan.Key, Key) : Transfer(loan.Key, Key),
            Payment { Status: PaymentStatus.Confirmed } payment => new PaymentCommands.ReversePayment(payment.Id, NextId(), Admin, new ActorId("other"), "bounced"),
            Payment { Code: null } payment => new PaymentCommands.ConfirmByProof(payment.Id, NextId(), Admin, AnyProof(), ConfirmationMethod.Checker) { On = _today, ValueDate = SomeDay() },
            Payment payment => new PaymentCommands.ConfirmByCode(payment.Id, NextId(), Admin, Hash, ConfirmationMethod.AgentCode) { On = _today },
            var other => throw new InvalidOperationException(other.ToString()),
        };
    }

    /// <summary>The same again: word for word, under a new id, or another thing under a known id.</summary>
    private void Repeat()
    {
        var (_, command) = _said[random.Next(_said.Count)];
        Say(random.Next(3) switch
        {
            0 => command,
            1 => WithId(command, NextId()),
            _ => WithId(OfPayment(AnyOf(_payments, "x")), command.CommandId),
        });
    }

    private void Say(IEntityCommand command) => _said.Add((node.Ask(command, null), command));

    private void Do(IEntityCommand command)
    {
        Say(command);
        node.ComeToRest();
    }

    private LoanCommands.Apply Apply()
    {
        var loan = random.Next(8) == 0 ? AnyOf(_loans, "l") : New(_loans, "l");
        var result = new VerificationOutcome(random.Next(12) > 0, [], 1, "did:key:v", Hash, node.Now.AddDays(random.Next(12) > 0 ? 30 : -1));
        var amount = random.Next(10) switch { 0 => Kes(25_000), 1 => Kes(-1), 2 => new Money(500_000, Currency.Parse("USD")), _ => Kes(random.Next(1, 13) * 1_000) };
        return new(LoanId(loan), NextId(), Admin, new LoanApplication($"ref-{loan}", Key, amount, random.Next(3, 13), $"did:key:{random.Next(8)}",
            result, new PayoutTo(PaymentRail.Cash), _today) { DueDates = SomeDueDates() });
    }

    private DueDates? SomeDueDates() => random.Next(3) == 0
        ? new DueDates
        {
            DayOfMonth = random.Next(2) == 0 ? random.Next(1, 32) : null, FirstOn = random.Next(3) == 0 ? _today.AddDays(random.Next(0, 60)) : null,
            WorkingDays = new WorkingDays { DueOnDayOff = Any(DueOnDayOff.Next, DueOnDayOff.Previous), DaysOff = [Weekday.Saturday, Weekday.Sunday] },
        }
        : null;

    private ILoanCommand OfLoan(LoanKey key)
    {
        var (id, at) = (LoanId(key), NextId());
        return random.Next(13) switch
        {
            < 2 => new LoanCommands.Approve(id, at, Admin, _today),
            < 5 => new LoanCommands.Sign(id, at, Admin, Hash, SignatureMethod.Pin),
            5 => new LoanCommands.Cancel(id, at, Admin, "changed my mind"),
            6 => new LoanCommands.Decline(id, at, Admin, "no"),
            7 => new LoanCommands.ProposeCorrection(
                id, at, Admin, _today, new(CorrectionKind.Pause) { FromOn = AnyDay(), UntilOn = AnyDay() }, "flood"),
            8 => new LoanCommands.ProposeWriteOff(id, at, Admin, Around(), "gone"),
            9 => NewPlan(id),
            12 => Correction(id),
            10 => new LoanCommands.ConfirmProposal(id, at, new ActorId("other"), Around()),
            _ => new LoanCommands.EndDay(id, at, ActorId.System, AnyDay()),
        };
    }

    /// <summary>Often one that costs much more: two years, in the first of which interest is added to the loan.</summary>
    private LoanCommands.ProposeReschedule NewPlan(EntityId loan) => random.Next(2) == 0
        ? new(loan, NextId(), Admin, Offer().LoanTerms, random.Next(3, 9), "flood")
        : new(loan, NextId(), Admin, Offer().LoanTerms with
        {
            Type = Any(LoanType.Flat, LoanType.Declining), InterestRate = RateE4.FromPercent(Any(24, 90)),
            GracePeriod = 12, GraceMode = GraceMode.Capitalise,
        }, 24, "flood");

    private LoanCommands.ProposeCorrection Correction(EntityId loan) => new(loan, NextId(), Admin, _today,
        random.Next(2) == 0
            ? new(CorrectionKind.UndoWriteOff)
            : new(CorrectionKind.Waive) { Charge = Any(Enum.GetValues<WaivedCharge>()), Amount = Kes(Any(5, 20, 900)) },
        "mistake");

    private IPaymentCommand OfPayment(PaymentKey known)
    {
        var (id, at, loan) = (PaymentGateway.IdOf(Id.Tenant, known), NextId(), AnyOf(_loans, "l"));
        var project = random.Next(10) == 0 ? new ProjectKey("p2") : Key;
        return random.Next(18) switch
        {
            < 3 => PayOut(loan, PaymentRail.Cash, project),
            3 => PayOut(loan, PaymentRail.Bank, project),
            < 6 => RequestCode(loan, project),
            < 9 => Transfer(loan, project),
            < 12 => new PaymentCommands.ConfirmByCode(id, at, Admin, random.Next(5) == 0 ? new string('b', 64) : Hash, ConfirmationMethod.AgentCode) { On = _today },
            12 => new PaymentCommands.ConfirmByProof(id, at, Admin, AnyProof(), ConfirmationMethod.Checker) { On = _today, ValueDate = SomeDay() },
            13 => random.Next(2) == 0 ? new PaymentCommands.FailPayment(id, at, ActorId.System, "no") : new PaymentCommands.ExpirePayment(id, at, ActorId.System),
            < 16 => new PaymentCommands.ReversePayment(id, at, Admin, new ActorId("other"), "bounced"),
            _ => GiveBack(loan, project),
        };
    }

    private PaymentCommands.AddReturn GiveBack(LoanKey key, ProjectKey project)
    {
        var loan = node.State<Loan>(LoanId(key));
        var direction = Any(PaymentDirection.CashBack, PaymentDirection.Refund, PaymentDirection.DepositReturn);
        var amount = direction switch
        {
            PaymentDirection.CashBack => loan?.CashBack,
            PaymentDirection.Refund => loan?.Account?.CreditBalance,
            _ => loan?.Account?.RiskDeposit,
        };
        var rail = Any(PaymentRail.Cash, PaymentRail.Bank);
        return new(NewPayment(), NextId(), Admin, direction, key, project, rail, null, amount is { IsPositive: true } ? amount.Value : Kes(10), _today,
            false, rail == PaymentRail.Cash ? Hash : null) { ValueDate = SomeDay() };
    }

    private PaymentCommands.AddDisbursement PayOut(LoanKey loan, PaymentRail rail, ProjectKey project) => new(NewPayment(), NextId(), Admin, loan,
        project, rail, null, node.State<Loan>(LoanId(loan))?.Contract?.Payout ?? Kes(5_000), _today, false, rail == PaymentRail.Cash ? Hash : null) { ValueDate = SomeDay() };

    private PaymentCommands.RequestPaymentCode RequestCode(LoanKey loan, ProjectKey project) =>
        new(NewPayment(), NextId(), Admin, loan, project, PaymentRail.Cash, Some(), _today, Hash) { ValueDate = random.Next(6) == 0 ? SomeDay() : null };

    private PaymentCommands.AddRepayment Transfer(LoanKey loan, ProjectKey project) =>
        new(NewPayment(), NextId(), ActorId.System, loan, project, PaymentRail.MobileMoney, Some(), _today, AnyProof()) { ValueDate = SomeDay() };

    private EntityId NewPayment() => PaymentGateway.IdOf(Id.Tenant, New(_payments, "x"));

    private IFundingCommand OfFunds() => random.Next(8) switch
    {
        < 4 => NewRow(Kes(random.Next(100, 9_000)), Any(SimulatedInvestors.All)),
        4 => NewRow(Kes(random.Next(100, 2_000)), SimulatedInvestors.All[0]) with { Kind = FundingKind.Donation },
        5 when Funds.Rows.All.Find(one => one.Status == FundingRowStatus.Unmatched)?.Row is { } row =>
            new FundingCommands.AssignUnmatched(Account, NextId(), Admin, row.Key, row.FundingId!,
                null) { Loans = Sums },
        _ => new FundingCommands.Revert(Account, NextId(), Admin, New(_rows, "f"), AnyOf(_rows, "f"), "returned", _today),
    };

    /// <summary>A refund that the plan offers, a part of it, or any amount for anybody, with or without two
    /// admins.</summary>
    private IFundingCommand OfCapital()
    {
        if (Sums.DepositsUsed != Funds.Balance.DepositsUsed) return UseDeposits();
        if (Funds.OutOfOrder.Find(one => one.ConfirmedBy is null)?.Row.Key is { } open && random.Next(2) == 0)
            return random.Next(5) == 0
                ? new FundingCommands.RejectRefund(Account, NextId(), Admin, open)
                : new FundingCommands.ConfirmRefund(Account, NextId(), random.Next(5) == 0
                    ? Admin : new ActorId("other"), open) { Loans = Sums };
        var (due, (source, intent)) = (SimulatedInvestors.Due(Funds, Sums, NextId), Any(SimulatedInvestors.All));
        var any = new FundingCommands.Refund(Account, NextId(), Admin, random.Next(4) == 0
            ? AnyOf(_rows, "f") : New(_rows, "f"), source,
            Kes(random.Next(1, Any(200, 9_000))), Any(FundingKind.Principal, FundingKind.Yield), intent,
                random.Next(2) == 0 ? null : AnyProof(), _today)
        { Loans = Sums };
        return random.Next(6) switch
        {
            < 2 when due.Count > 0 && due[random.Next(due.Count)] is var one =>
                one with { Amount = new Money(one.Amount.MinorUnits / Any(1, 5), Shilling) },
            2 => SimulatedInvestors.Proposed(any),
            _ => any,
        };
    }

    private FundingCommands.UseDeposits UseDeposits() =>
        new(Account, NextId(), ActorId.System, Sums.DepositsUsed, _today);

    private IProjectCommand OfProject() => random.Next(12) switch
    {
        < 3 => Deactivate() with { CommandId = NextId() },
        < 10 => Activate(_today) with { CommandId = NextId() },
        10 => Close(acceptLoss: true) with { CommandId = NextId() },
        _ => Modify(new ProjectParams { Amount = Kes(100_000 + random.Next(20) * 1_000) }) with { CommandId = NextId() },
    };

    private FundingCommands.Fund NewRow(Money amount, (string Source, string? Intent) from) =>
        new(Account, NextId(), Admin, New(_rows, "f"),
        from.Source, amount, FundingKind.Principal, "Investor", from.Intent, AnyProof(), _today) { Loans = Sums };

    private static IEntityCommand WithId(IEntityCommand command, CommandId id) => command switch
    {
        LoanCommands.Apply one => one with { CommandId = id },
        LoanCommands.Cancel one => one with { CommandId = id },
        PaymentCommands.AddDisbursement one => one with { CommandId = id },
        PaymentCommands.AddRepayment one => one with { CommandId = id },
        PaymentCommands.AddReturn one => one with { CommandId = id },
        PaymentCommands.ConfirmByCode one => one with { CommandId = id },
        PaymentCommands.ReversePayment one => one with { CommandId = id },
        FundingCommands.Fund one => one with { CommandId = id },
        FundingCommands.Revert one => one with { CommandId = id },
        _ => command,
    };

    private Money Some() => random.Next(12) switch
    {
        0 => new Money(1, Shilling),
        1 => Kes(0),
        2 => new Money(100, Currency.Parse("USD")),
        < 6 => Kes(random.Next(4_000, 14_000)),
        _ => new Money(random.Next(1, 200_000), Shilling),
    };

    /// <summary>Often none; else the value date of money that somebody enters late, now and then one to come.</summary>
    private DateOnly? SomeDay() => random.Next(3) == 0 ? _today.AddDays(random.Next(-40, 2)) : null;

    private DateOnly Around() => _today.AddDays(random.Next(3) == 0 ? random.Next(-40, 1) : 0);

    /// <summary>Now and then one that nobody means.</summary>
    private DateOnly AnyDay() => random.Next(12) == 0 ? Any(DateOnly.MinValue, DateOnly.MaxValue, _today.AddYears(150)) : Around();

    private string AnyProof() => string.Create(CultureInfo.InvariantCulture, $"proof-{(random.Next(8) == 0 ? random.Next(10) : 10 + _commands)}");

    private T Any<T>(params T[] choices) => choices[random.Next(choices.Length)];

    private TKey AnyOf<TKey>(List<TKey> known, string prefix) where TKey : struct, ITextId<TKey> =>
        known.Count == 0 ? New(known, prefix) : known[Math.Max(0, known.Count - 1 - random.Next(Math.Min(known.Count, 10)))];

    private static TKey New<TKey>(List<TKey> known, string prefix) where TKey : struct, ITextId<TKey>
    {
        known.Add(TKey.From($"{prefix}{known.Count}"));
        return known[^1];
    }

    private static EntityId LoanId(LoanKey key) => LendingGateway.IdOf(Id.Tenant, key);

    private CommandId NextId() => new(string.Create(CultureInfo.InvariantCulture, $"s{++_commands}"));
}
