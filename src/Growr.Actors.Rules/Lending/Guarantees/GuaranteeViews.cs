using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>What the guarantors of a loan owe and are owed, from the loan's account and its payments.</summary>
public static class GuaranteeViews
{
    public static SecurityView Of(Loan loan, DateOnly? on)
    {
        loan = On(loan, on);
        var plan = loan.Guarantees.Exists(guarantee => guarantee.IsBeforePayout) ? Guaranteeing.PlanOf(loan) : null;
        var guarantees = loan.Guarantees.Zip(FiguresOf(loan), (guarantee, figures) => new GuaranteeView(
            guarantee.Number, guarantee.Named.Guarantor, guarantee.Named.Hint, guarantee.Status, figures)
        {
            ToSign = Guaranteeing.ToSign(loan, guarantee),
            AwaitsConfirmation = Guaranteeing.AwaitsConfirmation(loan, guarantee),
            ContractHash = guarantee.Signature?.ContractHash,
            GivenFor = guarantee.GivenFor > figures.Amount ? guarantee.GivenFor : null,
            RevivesUntil = guarantee.RevivesUntil,
            IsOnPaper = guarantee.IsOnPaper,
            IsLate = guarantee.IsLate,
            PlannedEnd = guarantee.IsBeforePayout ? plan!.EndsOn : null,
            EndedAt = guarantee.EndedAt,
            WasDemanded = !guarantee.Demands.IsEmpty,
            Room = guarantee.RoomIn(loan),
            IsPledged = guarantee.Named.IsPledged,
            Replaces = guarantee.Named.Replaces,
            IsProposed = guarantee.Named.IsProposed,
            CanBeWithdrawn = Guaranteeing.CanBeWithdrawn(loan, guarantee),
            CanBeReplaced = Replacing.Fault(loan, guarantee) is null,
            IsGivingUp = guarantee.GivenUp == figures.Claim && figures.Refund.IsZero,
        }.WithUntold(NoticesOf(loan, guarantee, figures)));
        return new([.. guarantees], Guaranteeing.Shortfall(loan), Demanding.Fault(loan, on))
        {
            Identifiers = [.. loan.Collateral.Select(item => item.Added.Identifier)],
            PaperObstacle = PaperGuarantors.Fault(loan),
        };
    }

    /// <summary>Oldest first.</summary>
    public static List<UntoldNews> AllUntold(this GuaranteeView guarantee) =>
        [.. new[] { guarantee.AlsoUntold, guarantee.Untold }.OfType<UntoldNews>()];

    /// <summary>The opposite of <see cref="AllUntold"/>.</summary>
    public static GuaranteeView WithUntold(this GuaranteeView guarantee, IReadOnlyList<UntoldNews> all) =>
        guarantee with { Untold = all is [.., var last] ? last : null, AlsoUntold = all.Count > 1 ? all[0] : null };

    /// <summary>Whether a day can change that a guarantor is late, although none of her own loans is.</summary>
    public static bool HasDoubtfulGuarantor(Loan loan) => loan.Guarantees.Exists(guarantee =>
        guarantee.Status == GuaranteeStatus.Running && (guarantee.IsLate || !guarantee.Demands.IsEmpty));

    /// <summary>Whether a guarantor may wait for news, for a confirmation or for money.</summary>
    public static bool NeedsOffice(Loan loan) =>
        NeedsMoreThanNews(loan) || loan.Guarantees.Exists(guarantee => !NoticesOf(loan, guarantee).IsEmpty);

    /// <summary>The same without news, which can wait in hundreds of loans where no text messages are sent.</summary>
    public static bool NeedsMoreThanNews(Loan loan) =>
        loan.Guarantees.Exists(guarantee => Guaranteeing.AwaitsConfirmation(loan, guarantee)
            || (guarantee.GivenUp is not null && ClaimsOf(loan) is not null))
        || loan.Account?.Guarantors.Values.Any(refunds => refunds.Asked.IsPositive) == true
        || (ClaimsOf(loan) is not null && loan.Account!.CreditBalance.IsPositive);

    /// <summary><see cref="Guarantee.Untold"/>, as long as it is true.</summary>
    internal static UntoldNews? NewsOf(Loan loan, Guarantee guarantee) =>
        NoticesOf(loan, guarantee).Find(notice => notice == guarantee.Untold);

    /// <summary>What a guarantor has not been told, as long as it is true.</summary>
    internal static ImmutableList<UntoldNews> NoticesOf(
        Loan loan, Guarantee guarantee, GuaranteeFigures? figures = null)
    {
        return guarantee.Notices.FindAll(untold => untold.News switch
        {
            GuarantorNews.NewPlan => loan.Offer?.Plan is { } plan && Guaranteeing.IsBound(guarantee, plan),
            GuarantorNews.Demanded => IsAskedToPay(),
            GuarantorNews.Late => guarantee.WarnedOn >= GuaranteedDebt.Of(loan.Account!).LateSince || IsAskedToPay(),
            _ => true,
        });

        bool IsAskedToPay() => (figures ?? FiguresOf(loan, guarantee.Number)).Due.IsPositive;
    }

    /// <summary>What guarantors have paid and not got back; null for nothing.</summary>
    internal static Money? ClaimsOf(Loan loan) => !loan.Guarantees.IsEmpty && loan.Account is { } account
        && loan.Guarantees.Aggregate(account.Zero, (sum, guarantee) => sum + RecourseOf(loan, guarantee).Open)
            is { IsPositive: true } claims
            ? claims
            : null;

    /// <summary>The loan's credit less those claims. Below zero, it is what the borrower still owes guarantors.
    /// </summary>
    internal static Money CreditLeft(Loan loan) => loan.Account!.CreditBalance - (ClaimsOf(loan) ?? loan.Account.Zero);

    /// <summary>Whether the borrower still has to pay something for a guarantor.</summary>
    internal static bool IsInDebt(Loan loan) => loan.Account is not null && (-CreditLeft(loan)).IsPositive;

    internal static Loan On(Loan loan, DateOnly? day) =>
        day is null ? loan : loan with { Account = loan.Account?.AdvanceTo(day.Value) };

    internal static GuaranteeFigures FiguresOf(Loan loan, int number) => FiguresOf(loan)[number - 1];

    internal static ImmutableArray<GuaranteeFigures> FiguresOf(Loan loan)
    {
        var none = Money.Zero(loan.Contract!.Amount.Currency);
        if (loan.Guarantees.IsEmpty || loan.Account is not { } account)
            return
            [
                .. from guarantee in loan.Guarantees
                   let exposure = guarantee.IsBeforePayout ? guarantee.SignedAmountIn(loan) : none
                   select new GuaranteeFigures(guarantee.AmountIn(loan), exposure, none, none, null, none, none, none),
            ];
        var debt = GuaranteedDebt.Of(account);
        var stakes = StakesOf(loan);
        var claims = loan.Guarantees.ConvertAll(guarantee => RecourseOf(loan, guarantee));
        var overdue = Liability.PartsOf(debt.Overdue, stakes);
        // A meeting gives the borrower time. It holds a new demand back, and takes nothing from one that stands.
        var unexcused = account.Meetings.IsEmpty ? debt : GuaranteedDebt.Of(account with { Meetings = [] });
        var standing = Liability.PartsOf(unexcused.Overdue, stakes);
        var lateSince = unexcused.BorrowerLateSince(account);
        var exposures = Liability.PartsOf(GuaranteedDebt.PayoffOf(account), stakes);
        var refunds = Liability.RefundsOf(account.CreditBalance, claims);
        return [.. loan.Guarantees.Select(Figures)];

        GuaranteeFigures Figures(Guarantee guarantee, int at)
        {
            var paid = stakes[at].Paid;
            var unpaid = guarantee.Demands.FindAll(demand => demand.Stands(account, lateSince) && demand.Total > paid);
            var due = Money.Min(standing[at], unpaid.Select(demand => demand.Total - paid).Aggregate(none, Money.Max));
            var late = Money.Max(overdue[at], due);
            var unearned = UnearnedRefunds.Of(account, guarantee.Number).Asked;
            var oldest = due.IsPositive ? unpaid[0] : unearned.IsPositive ? RefundDemand(loan, guarantee) : null;
            var amount = guarantee.AmountIn(loan);
            var exposure = guarantee.WaitsToJoin ? amount : Money.Max(exposures[at], late) + unearned;
            return new(amount, exposure, late, due + unearned, oldest?.On, guarantee.PaidIn(loan), claims[at].Open,
                refunds[at])
            {
                PayBy = oldest?.PayBy(account),
                Payable = Money.Max(due, guarantee.VoluntaryIn(loan)) + unearned,
                Demandable = overdue[at] > due && Demanding.MayAsk(guarantee, debt, account.AsOf) ? overdue[at] : none,
                Refunded = claims[at].Refunded,
                OwedBack = unearned,
            };
        }
    }

    internal static ImmutableList<Stake> StakesOf(Loan loan) => loan.Guarantees.ConvertAll(guarantee => new Stake(
        guarantee.Status == GuaranteeStatus.Running ? guarantee.AmountIn(loan) : loan.Account!.Zero,
        guarantee.Base ?? loan.Account!.Zero, guarantee.StakeIn(loan),
        Money.Max(Replacing.PaidBefore(loan, guarantee), Joining.ShareOfEarlier(loan, guarantee))));

    /// <summary>She owes a refund back since her last demand, or if she had paid unasked, since that refund.</summary>
    private static Demand RefundDemand(Loan loan, Guarantee guarantee) => guarantee.Demands.LastOrDefault() ?? new(
        loan.Returns.Values.Where(refund => refund.Guarantee == guarantee.Number).Max(refund => refund.On),
        loan.Account!.Zero, WrittenOffOn: null);

    private static Recourse RecourseOf(Loan loan, Guarantee guarantee)
    {
        var account = loan.Account!;
        var forgiven = new Money(guarantee.ForgivenMinorUnits, account.Currency);
        var paid = Money.Max(account.Zero, guarantee.PaidIn(loan) - forgiven);
        var overpaid = guarantee.PaymentsIn(loan)
            .Aggregate(account.Zero, (sum, payment) => sum + account.Allocations[payment.PaymentKey].Credited);
        var refunded = loan.Returns.Values.Where(refund => refund.Guarantee == guarantee.Number && !refund.IsReversed)
            .Aggregate(account.Zero, (sum, refund) => sum + refund.Amount);
        return new(paid, Money.Min(paid, overpaid), refunded);
    }
}
