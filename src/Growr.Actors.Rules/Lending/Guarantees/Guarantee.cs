using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Lending.GuaranteeEvents;

namespace Growr.Actors.Lending;

/// <summary>
/// What has happened to one guarantee of a loan. It keeps no balance: <see cref="GuaranteeViews"/> calculates each from
/// the loan's payments, so a reversal or a late entry corrects them all.
/// </summary>
/// <param name="Named">How it began.</param>
/// <param name="NamedFor">The amount of the loan at that time.</param>
internal sealed record Guarantee(GuarantorNamed Named, Money NamedFor)
{
    public int Number => Named.Number;
    public GuaranteeStatus Status { get; init; }
    public GuaranteeSigned? Signature { get; private init; }
    public bool AwaitsConfirmation { get; private init; }

    /// <summary>The last proposal of a new plan that she was asked to sign.</summary>
    public int? AskedFor { get; private init; }

    /// <inheritdoc cref="Stake.Base"/>
    public Money? Base { get; private init; }

    /// <inheritdoc cref="GuaranteeBegun.PaidEarlier"/>
    public Money? PaidEarlier { get; private init; }

    /// <summary>How many new plans the loan had when she joined it.</summary>
    public int PlansBefore { get; private init; }
    public DateOnly? WarnedOn { get; private init; }

    /// <summary>The days on which she has learned that the loan is late.</summary>
    public ImmutableList<DateOnly> ToldOn { get; private init; } = [];

    public ImmutableList<Demand> Demands { get; private init; } = [];

    /// <summary>The new plan whose proposal has released her; null if none has.</summary>
    public AccountFact.Rescheduled? ReleasedByPlan { get; private init; }
    public DateTimeOffset? RevivesUntil { get; private init; }
    public DateTimeOffset? EndedAt { get; private init; }

    /// <inheritdoc cref="GuaranteeView.IsOnPaper"/>
    public bool IsOnPaper { get; private init; }

    /// <inheritdoc cref="GuaranteeCommands.NoteGuarantorLate"/>
    public bool IsLate { get; private init; }
    public long ForgivenMinorUnits { get; private init; }

    /// <summary>
    /// What she has not been told, oldest first: <see cref="Untold"/>, and a request to sign a new plan. They may be
    /// outdated, so ask <see cref="GuaranteeViews.NoticesOf"/>.
    /// </summary>
    public ImmutableList<UntoldNews> Notices { get; init; } = [];

    /// <summary>The latest news of the loan and the guarantee.</summary>
    public UntoldNews? Untold => Notices.Find(untold => !IsOfPlan(untold.News));

    /// <summary>The claim that her card has given up, until an admin confirms it.</summary>
    public Money? GivenUp { get; private init; }

    /// <summary>What was untold when the payout was reversed.</summary>
    private GuarantorNews? SuspendedNews { get; init; }

    public bool WaitsToJoin => IsBeforePayout && CameLater && Base is null;

    public bool IsBeforePayout =>
        Status is GuaranteeStatus.Asked or GuaranteeStatus.Unconfirmed or GuaranteeStatus.Signed;

    /// <summary>The part of a loan that it covers. A lower offer keeps it.</summary>
    public Rational CoverOf(Money loan) => Named.Amount.Exact() / Money.Max(NamedFor, loan).Exact();

    /// <summary>
    /// After a lower offer, those who stand for the loan share the odd cents, as far as their papers allow. Others may
    /// still get one.
    /// </summary>
    public Money AmountIn(Loan loan)
    {
        var lent = loan.Contract!.Amount;
        if (lent >= NamedFor || !IsCover)
            return Money.Min(ShrunkTo(lent, RoundingMode.Up), Most);
        var all = loan.Guarantees.FindAll(other => other.IsCover);
        var parts = Liability.Shrunken([.. all.Select(one => (one.ExactlyOf(lent), one.Most))]);
        return parts[all.FindIndex(one => one.Number == Number)];
    }

    public Money ShrunkTo(Money lent, RoundingMode mode) => ExactlyOf(lent).RoundTo(lent.Currency, mode);

    /// <summary>Its amount when she signed; null until then.</summary>
    public Money? GivenFor =>
        Signature is { } signed ? signed.Amount ?? ShrunkTo(signed.Plan.LoanAmount, RoundingMode.Down) : null;

    /// <summary>Until the approval, the offer can go back up to the loan that she has signed for.</summary>
    public Money SignedAmountIn(Loan loan) =>
        loan.Status == LoanStatus.Draft && GivenFor is { } signed ? Money.Max(AmountIn(loan), signed) : AmountIn(loan);

    public Money PaidIn(Loan loan) =>
        PaymentsIn(loan).Aggregate(Money.Zero(NamedFor.Currency), (sum, payment) => sum + payment.Amount);

    /// <summary>Her payments without those that only gave back a refund.</summary>
    public Money StakeIn(Loan loan) => PaidIn(loan) - UnearnedRefunds.Of(loan.Account!, Number).Restored;

    /// <inheritdoc cref="GuaranteeView.Room"/>
    public Money? RoomIn(Loan loan) =>
        loan.Account is { } account && (Status == GuaranteeStatus.Running || !Demands.IsEmpty || HasEverPaid(loan))
            ? LeftIn(loan) + UnearnedRefunds.Of(account, Number).Owed
            : null;

    /// <summary>What she can pay unasked: what the loan is due until today, as far as her amount reaches.</summary>
    public Money VoluntaryIn(Loan loan) => Status == GuaranteeStatus.Running
        ? Money.Min(LeftIn(loan), GuaranteedDebt.DueOf(loan.Account!))
        : loan.Account!.Zero;

    public IEnumerable<LoanPayment> PaymentsIn(Loan loan) => loan.Receipts.Values.Select(receipt => receipt.Payment)
        .Where(payment => payment.Guarantee == Number && !payment.IsReversed);

    public static Loan Apply(Loan loan, IGuaranteeEvent @event) => loan with
    {
        Guarantees = @event is GuarantorNamed named
            ? loan.Guarantees.RemoveAll(known => known.Number == named.Number)
                .Insert(named.Number - 1, new(named, loan.Contract!.Amount)
                {
                    Status = named.IsProposed ? GuaranteeStatus.Listed : GuaranteeStatus.Asked,
                    Notices = named.IsPledged ? [new(GuarantorNews.Pledged, named.Meta.At)] : [],
                })
            : loan.Guarantees.ConvertAll(one =>
                one.Number == @event.Number ? one.After(@event, loan) : one.Beside(@event)),
        Proposal = @event is GuaranteeDemanded
            || (@event is GuarantorAskedAgain && loan.Guarantees[@event.Number - 1].Status == GuaranteeStatus.Listed)
            || (@event is GuaranteeEnded && loan.Proposal?.Correction?.Guarantee == @event.Number)
                ? null
                : loan.Proposal,
    };

    /// <summary>After a reversed payout, the guarantees wait for the next one.</summary>
    public static ImmutableList<Guarantee> Suspended(Loan loan) => loan.Guarantees.ConvertAll(guarantee =>
        guarantee.Status == GuaranteeStatus.Running
            ? guarantee with
            {
                Status = GuaranteeStatus.Signed,
                Notices = [],
                SuspendedNews = guarantee.Untold?.News,
                AwaitsConfirmation = false,
            }
            : guarantee);

    // It stays true after her release, so that no other amount changes.
    private bool IsCover => !CameLater
        && (Status == GuaranteeStatus.Signed || (Base is not null && Status != GuaranteeStatus.Withdrawn));

    private bool CameLater => Named.Replaces is not null || Named.IsProposed;

    // Whoever is asked again gets a new paper.
    private Money Most => Status != GuaranteeStatus.Asked && GivenFor is { } signed ? signed : Named.Amount;

    private Rational ExactlyOf(Money lent) => CoverOf(lent) * lent.Exact();

    private bool HasEverPaid(Loan loan) => loan.Receipts.Values.Any(receipt => receipt.Payment.Guarantee == Number);

    private Money LeftIn(Loan loan) => Money.Max(loan.Account!.Zero, AmountIn(loan) - StakeIn(loan));

    private Guarantee Beside(IGuaranteeEvent other) =>
        other is GuaranteeBegun { PaidEarlier: not null } joined && Status == GuaranteeStatus.Running
            ? this with { Base = Money.Max(Base!.Value, joined.Base) }
            : this;

    private Guarantee After(IGuaranteeEvent @event, Loan loan) => @event switch
    {
        GuarantorAskedAgain { Proposal: null } =>
            this with { Status = GuaranteeStatus.Asked, AwaitsConfirmation = false },
        GuarantorAskedAgain e =>
            Telling(GuarantorNews.NewPlan, e) with { AskedFor = e.Proposal, AwaitsConfirmation = false },
        GuaranteeSigned e => this with
        {
            Status = !IsBeforePayout ? Status : e.IsByCard ? GuaranteeStatus.Unconfirmed : GuaranteeStatus.Signed,
            Signature = e,
            AwaitsConfirmation = e.IsByCard,
            IsOnPaper = IsOnPaper && e.IsByCard,
            Notices = Notices.RemoveAll(untold => untold.News is GuarantorNews.NewPlan or GuarantorNews.Imported),
        },
        GuaranteeConfirmed => this with
        {
            Status = IsBeforePayout ? GuaranteeStatus.Signed : Status,
            AwaitsConfirmation = false,
            IsOnPaper = false,
        },
        GuaranteeBegun { IsResumed: true } e => Resumed(e, loan.Account!),
        GuaranteeBegun e => Telling(IsOnPaper ? GuarantorNews.Imported : GuarantorNews.PaidOut, e) with
        {
            Status = GuaranteeStatus.Running,
            Base = e.Base,
            PaidEarlier = e.PaidEarlier,
            PlansBefore = e.PaidEarlier is null ? 0 : loan.RescheduledCount,
            WarnedOn = null,
            ToldOn = [],
            Demands = [],
        },
        GuarantorWarned e => Telling(GuarantorNews.Late, e) with { WarnedOn = e.On },
        GuarantorTold e => Told(e.IsEarlier ? Notices[0] : Notices[^1], e.On),
        GuaranteeDemanded e => Telling(GuarantorNews.Demanded, e) with
        {
            Demands = Demands.Add(new(e.On, StakeIn(loan) + e.Amount, loan.Account!.WriteOff?.On)
            {
                Basis = (loan.Account, GuaranteeViews.StakesOf(loan)),
            }),
        },
        DemandLapsed e => Telling(GuarantorNews.Lapsed, e),
        GuaranteeEnded e => this with
        {
            Status = e.Status,
            AwaitsConfirmation = false,
            EndedAt = e.Meta.At,
            ReleasedByPlan = ReleasingPlanOf(e, loan),
            RevivesUntil = e.Status == GuaranteeStatus.Ended ? e.Meta.At + RevivesWithin
                : ReleasingPlanOf(e, loan) is not null ? e.Meta.At.AddDays(Undoing.PlanDaysMax + 1)
                : null,
            Notices = e.Status == GuaranteeStatus.Released || (Signature is null && Base is null)
                || e.Meta.By == Guaranteeing.Guarantor
                ? []
                : [new(GuarantorNews.Ended, e.Meta.At)],
        },
        GuarantorListed => this with { Status = GuaranteeStatus.Listed, IsOnPaper = true },
        GuarantorLateNoted e => this with { IsLate = e.IsLate },
        GuaranteeRevived e => Telling(GuarantorNews.Revived, e) with
        {
            Status = GuaranteeStatus.Running,
            RevivesUntil = null,
            ReleasedByPlan = null,
        },
        ClaimEndSigned e => this with { GivenUp = e.Amount },
        ClaimEnded e => this with { ForgivenMinorUnits = ForgivenMinorUnits + e.Amount.MinorUnits, GivenUp = null },
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    private Guarantee Resumed(GuaranteeBegun begun, LoanAccount account)
    {
        ImmutableList<Demand> kept = [.. Demands.Select(demand => demand.Recounted(account, Number)).OfType<Demand>()];
        var news = kept.SequenceEqual(Demands) ? SuspendedNews
            : kept.IsEmpty ? GuarantorNews.Lapsed
            : GuarantorNews.Demanded;
        return (news is null ? this : Telling(news.Value, begun)) with
        {
            Status = GuaranteeStatus.Running,
            Base = begun.Base,
            Demands = kept,
            SuspendedNews = null,
        };
    }

    // A plan releases right after it has begun. Any other release has a proposal, a successor or a write-off.
    private AccountFact.Rescheduled? ReleasingPlanOf(GuaranteeEnded end, Loan loan) =>
        end.Status == GuaranteeStatus.Released && loan.Proposal?.Correction?.Guarantee != Number
        && !Replacing.IsReplaced(loan, this)
            ? loan.Account?.Facts.LastOrDefault() as AccountFact.Rescheduled
            : null;

    private Guarantee Telling(GuarantorNews news, IGuaranteeEvent cause) => this with
    {
        Notices = Notices.RemoveAll(untold => IsOfPlan(untold.News) == IsOfPlan(news)).Add(new(news, cause.Meta.At)),
    };

    private Guarantee Told(UntoldNews told, DateOnly on) => this with
    {
        Notices = Notices.Remove(told),
        ToldOn = told.News is GuarantorNews.Late or GuarantorNews.Demanded ? ToldOn.Add(on) : ToldOn,
    };

    private static bool IsOfPlan(GuarantorNews news) => news == GuarantorNews.NewPlan;

    private static readonly TimeSpan RevivesWithin = TimeSpan.FromDays(30);
}
