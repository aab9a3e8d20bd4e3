using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.GuaranteeCommands;
using static Growr.Actors.Lending.GuaranteeEvents;

namespace Growr.Actors.Lending;

/// <summary>What people do with a guarantee: name its guarantor, sign it, withdraw it, and end its claim.</summary>
/// <remarks>
/// The 14 days before a demand begin when a gateway or an admin has passed the warning on, because a queued text tells
/// nobody. The borrower signs a new plan after the guarantors, because that signature starts it.
/// </remarks>
public static class Guaranteeing
{
    /// <summary>Whom events name for the guarantor's own acts. The audit log has her account.</summary>
    public static readonly ActorId Guarantor = new("guarantor");

    public static Refusal NotFound => Refuse(Codes.NotFound, "This loan has no such guarantee.");

    public static Refusal NotCurrent =>
        Refuse(Codes.Conflict, "This guarantee has changed since you read it. Read it again.");

    internal static Decision<ILoanEvent> Decide(Loan loan, IGuaranteeCommand command, EventMeta meta)
    {
        return command switch
        {
            NameGuarantor { Replaces: { } number } name => With(number, earlier =>
                Replacing.Fault(loan, earlier) ?? Name(loan, name, earlier.AmountIn(loan), meta)),
            NameGuarantor name => (name.Reason is null ? NamingFault(loan) : Joining.LoanFault(loan.Status))
                ?? Name(loan, name, loan.Contract!.Amount, meta),
            TakePledges take => NamingFault(loan) ?? Pledging.Take(loan, take.Pledges, meta),
            SignGuarantee sign => With(sign.Number, guarantee => Sign(loan, guarantee, sign, meta)),
            ConfirmGuarantee { Claim: { } claim } confirm => With(confirm.Number, guarantee =>
                guarantee.GivenUp == claim ? Forgive(loan, guarantee, claim, isByCard: false, meta) : NotCurrent),
            ConfirmGuarantee confirm => With(confirm.Number, guarantee => Confirm(loan, guarantee, meta)),
            WithdrawGuarantee withdraw => With(withdraw.Number, guarantee => Withdraw(loan, guarantee, meta)),
            NoteGuarantorTold told => With(told.Number, guarantee => NoteTold(loan, guarantee, told, meta)),
            ListPaperGuarantors list => PaperGuarantors.List(loan, list, meta),
            ImportGuarantors import => PaperGuarantors.Import(loan, import, meta),
            NoteGuarantorLate note => With(note.Number, guarantee => guarantee.IsLate != note.IsLate
                ? Accept<ILoanEvent>(new GuarantorLateNoted(meta, loan.Key, note.Number, note.IsLate))
                : AlreadyDone<ILoanEvent>()),
            EndRevival end => With(end.Number, guarantee => Release(loan, guarantee, meta)),
            EndClaim end => With(end.Number, guarantee => Forgive(loan, guarantee, end.Amount, end.IsByCard, meta)),
            _ => throw new UnreachableException(command.GetType().Name),
        };

        Decision<ILoanEvent> With(int number, Func<Guarantee, Decision<ILoanEvent>> decide) =>
            Find(loan, number) is { } guarantee ? decide(guarantee) : NotFound;
    }

    internal static Guarantee? Find(Loan loan, int? number) =>
        loan.Guarantees.Find(guarantee => guarantee.Number == number);

    /// <summary>Why a loan has too little security to be approved or paid out; null if it has enough.</summary>
    internal static Refusal? Shortfall(Loan loan)
    {
        if (loan.Application!.Security is not { } required || loan.MisenteredPayout is not null
            || loan.Status is not (LoanStatus.Draft or LoanStatus.Approved))
            return null;
        var signed = loan.Guarantees.FindAll(guarantee => guarantee.Status == GuaranteeStatus.Signed);
        if (signed.Count < required.Guarantors)
            return Refuse(Codes.IllegalState,
                $"This loan needs more guarantors: {signed.Count} of {required.Guarantors} have signed.");
        var amount = loan.Contract!.Amount;
        var cover = signed.Aggregate(Rational.Zero, (sum, guarantee) => sum + guarantee.CoverOf(amount));
        var missing = (amount.Exact() * (required.Cover.Fraction - cover)).RoundTo(amount.Currency, RoundingMode.Up);
        var pledged = Collateral.CoverOf(loan);
        return missing > pledged
            ? Refuse(Codes.IllegalState, $"This loan needs {missing - pledged} more in guarantees or collateral.")
            : null;
    }

    /// <summary>The plan that waits for a guarantor's signature; null if none does.</summary>
    internal static GuaranteedPlan? ToSign(Loan loan, Guarantee guarantee)
    {
        var contract = loan.Contract!;
        if (guarantee.Status == GuaranteeStatus.Asked)
            return loan.Account is { } account && GuaranteedDebt.Of(account).Overdue is { IsPositive: true } overdue
                ? PlanOf(loan) with { Overdue = overdue }
                : PlanOf(loan);
        if (loan.Offer is not var (plan, untilOn) || !IsBound(guarantee, plan)
            || guarantee.Signature?.Plan.Proposal == plan.Number)
            return guarantee is { IsOnPaper: true, Status: GuaranteeStatus.Running } && loan.Offer is null
                && !AwaitsConfirmation(loan, guarantee) ? PlanOf(loan) : null;
        // The plan begins when the borrower signs it, so she agrees to its latest end.
        var lastDay = untilOn > loan.Account!.AsOf ? untilOn : loan.Account.AsOf;
        return new(contract.Amount, plan.Duration, Replanning.Account(loan.Account, plan, lastDay).EndsOn, plan.Number);
    }

    internal static GuaranteedPlan PlanOf(Loan loan) => new(loan.Contract!.Amount, loan.Contract.DurationPeriods,
        loan.Account?.EndsOn ?? RepaymentSchedule.Of(loan.Contract, loan.PlannedOn ?? loan.Application!.On).EndsOn,
        Proposal: null);

    internal static bool IsBound(Guarantee guarantee, LoanProposal plan) =>
        guarantee.Status == GuaranteeStatus.Running && plan.Released?.Contains(guarantee.Number) != true;

    /// <summary>Whether a new plan waits for the signature of a guarantor, or for its confirmation.</summary>
    internal static bool IsAwaited(Loan loan, LoanProposal plan) => loan.Guarantees.Exists(guarantee =>
        IsBound(guarantee, plan)
        && (guarantee.Signature?.Plan.Proposal != plan.Number || guarantee.AwaitsConfirmation));

    internal static bool AwaitsConfirmation(Loan loan, Guarantee guarantee) => guarantee.AwaitsConfirmation
        && guarantee.Signature!.Plan.Proposal == (guarantee.IsBeforePayout ? null : loan.Offer?.Plan.Number);

    internal static bool CanBeWithdrawn(Loan loan, Guarantee guarantee) =>
        guarantee.IsBeforePayout && (guarantee.Status != GuaranteeStatus.Signed || IsOpen(loan, guarantee));

    private static Refusal? NamingFault(Loan loan) =>
        loan.Application!.Security is null
            ? Refuse(Codes.IllegalState, "This loan's project does not ask for guarantors.")
        : IsBeforePayout(loan) ? null
        : TooLate;

    private static Decision<ILoanEvent> Name(Loan loan, NameGuarantor name, Money most, EventMeta meta)
    {
        if (name.Amount.Currency != most.Currency || !name.Amount.IsPositive || name.Amount > most)
            return Refusal.Invalid("amount", $"Give an amount above zero, up to {most}.");
        if (loan.Guarantees.Count >= NamedMax)
            return Refuse(Codes.LimitExceeded,
                $"{NamedMax} guarantors were named for this loan. More are not possible.");
        var named =
            new GuarantorNamed(meta, loan.Key, loan.Guarantees.Count + 1, name.Guarantor, name.Hint, name.Amount);
        named = named with { Replaces = name.Replaces };
        return name.Reason is { } reason ? Joining.Propose(loan, named, reason, meta) : Accept<ILoanEvent>(named);
    }

    private static Decision<ILoanEvent> Sign(Loan loan, Guarantee guarantee, SignGuarantee sign, EventMeta meta)
    {
        if (ToSign(loan, guarantee) is not { } plan || guarantee.Named.Guarantor is null)
            return Refuse(Codes.IllegalState, "This guarantee does not wait for a signature.");
        if (plan.Proposal is null && !IsOpen(loan, guarantee) && !guarantee.IsOnPaper)
            return TooLate;
        if (guarantee.WaitsToJoin && Joining.LoanFault(loan.Status) is { } over)
            return over;
        // Her paper has today's arrears, which can be more than those of the loan's last event.
        if (guarantee.WaitsToJoin && sign.Plan?.Overdue is { } read && !(plan.Overdue > read))
            plan = plan with { Overdue = read };
        if (plan != sign.Plan || !Agreeing.IsHash(sign.ContractHash))
            return NotCurrent;
        var amount = guarantee.AmountIn(loan);
        var signed = new GuaranteeSigned(meta, loan.Key, sign.Number, sign.ContractHash, plan, sign.IsByCard)
        {
            Amount = amount == guarantee.ShrunkTo(plan.LoanAmount, RoundingMode.Down) ? null : amount,
        };
        return Accept<ILoanEvent>(signed);
    }

    private static Decision<ILoanEvent> Confirm(Loan loan, Guarantee guarantee, EventMeta meta) =>
        !AwaitsConfirmation(loan, guarantee)
            ? Refuse(Codes.IllegalState, "This guarantee has no signature that waits for an admin.")
        : guarantee.IsBeforePayout && !IsOpen(loan, guarantee) ? TooLate
        : Accept<ILoanEvent>(new GuaranteeConfirmed(meta, loan.Key, guarantee.Number));

    private static Decision<ILoanEvent> Withdraw(Loan loan, Guarantee guarantee, EventMeta meta) =>
        guarantee.Status == GuaranteeStatus.Withdrawn ? AlreadyDone<ILoanEvent>()
        : guarantee.GivenUp is not null ? Accept<ILoanEvent>(new ClaimEndSigned(meta, loan.Key, guarantee.Number, null))
        : !CanBeWithdrawn(loan, guarantee) ? TooLate
        : Accept<ILoanEvent>(new GuaranteeEnded(meta, loan.Key, guarantee.Number, GuaranteeStatus.Withdrawn));

    private static Decision<ILoanEvent> NoteTold(Loan loan, Guarantee guarantee, NoteGuarantorTold note, EventMeta meta)
    {
        if (note.News is not { } news || !guarantee.Notices.Contains(news))
            return AlreadyDone<ILoanEvent>();
        var isEarlier = news != guarantee.Notices[^1];
        return Accept<ILoanEvent>(new GuarantorTold(meta, loan.Key, note.Number, note.On) { IsEarlier = isEarlier });
    }

    // A guarantee that has revived meanwhile stays, and stops the other loan's payout instead.
    private static Decision<ILoanEvent> Release(Loan loan, Guarantee guarantee, EventMeta meta) =>
        guarantee.Status == GuaranteeStatus.Ended
            ? Accept<ILoanEvent>(new GuaranteeEnded(meta, loan.Key, guarantee.Number, GuaranteeStatus.Released))
            : AlreadyDone<ILoanEvent>();

    private static Decision<ILoanEvent> Forgive(
        Loan loan, Guarantee guarantee, Money amount, bool isByCard, EventMeta meta) =>
        GuaranteeViews.FiguresOf(loan, guarantee.Number) switch
        {
            { Claim.IsZero: true } => Refuse(Codes.IllegalState, "The borrower owes you nothing."),
            { Refund.IsPositive: true } figures =>
                Refuse(Codes.IllegalState, $"The office holds {figures.Refund} for you. Collect that first."),
            var figures when figures.Claim != amount => NotCurrent,
            _ when isByCard => Accept<ILoanEvent>(new ClaimEndSigned(meta, loan.Key, guarantee.Number, amount)),
            _ => Accept<ILoanEvent>(new ClaimEnded(meta, loan.Key, guarantee.Number, amount)),
        };

    private static bool IsOpen(Loan loan, Guarantee guarantee) => guarantee.WaitsToJoin || IsBeforePayout(loan);

    // After a payout that was only entered wrongly, the borrower has the money.
    private static bool IsBeforePayout(Loan loan) =>
        loan is { Status: LoanStatus.Draft or LoanStatus.Approved, PayoutUnderWay: null, MisenteredPayout: null };

    private static Refusal TooLate => Refuse(Codes.IllegalState,
        "Guarantees can be given or withdrawn only until the payout of the loan is ordered.");

    /// <summary>Each is a message on somebody's phone.</summary>
    public const int NamedMax = 30;
}
