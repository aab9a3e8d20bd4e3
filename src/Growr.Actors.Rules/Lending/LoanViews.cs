using System.Text.Json;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>The record of a loan that others read, from its state.</summary>
public static class LoanViews
{
    /// <summary>Only for a loan that exists: <see cref="Loan.Status"/> is not null.</summary>
    public static LoanView Of(Loan loan)
    {
        var (application, contract, account) = (loan.Application!, loan.Contract!, loan.Account);
        var none = Money.Zero(contract.Amount.Currency);
        var plannedOn = loan.Status == LoanStatus.Approved ? loan.PlannedOn : null;
        var plan = plannedOn is { } day ? RepaymentSchedule.Of(contract, day) : null;
        var unpaid = loan.Status is LoanStatus.Disbursed or LoanStatus.Defaulted
            ? account!.Instalments.Where(one => one.Outstanding.IsPositive)
            : null;
        var refinanced = CapitalisedArrears.SettlementsOf(loan).ToList();
        return new LoanView
        {
            AmountDue = unpaid is null ? null : DueToday(account!),
            NextDue = unpaid?.FirstOrDefault() is { } next ? new(next.Number, next.PayBy, next.Outstanding) : null,
            Key = loan.Key,
            LoanRef = application.LoanRef,
            ProjectKey = application.ProjectKey,
            OrganizationId = loan.Id.Tenant,
            UserDid = application.SubjectDid,
            VerifierDid = application.Verification.VerifierDid,
            Status = loan.Status!.Value,
            IsDeclined = loan.IsDraftDeclined,
            Terms = contract.Terms,
            PlanTerms = account?.NewPlan?.Terms,
            DueDates = account?.NewPlan is { } newPlan ? newPlan.DueDates : contract.DueDates,
            Opening = contract.Opening,
            Reference = application.Reference,
            ContractAmount = contract.Amount,
            Duration = contract.DurationPeriods,
            Asked = Deciding.AskedIfChanged(loan),
            DecideUntil = application.DecideUntil,
            DisbursementFee = contract.DisbursementFee, PayoutAmount = contract.Payout, PayoutTo = application.PayoutTo,
            Charges = contract.Charges is [_, ..] charges ? charges : null,
            PremiumRefund = account?.PremiumRefund is { IsPositive: true } refund ? refund : null,
            AppliedOn = application.On,
            StartDate = account?.DisbursedOn,
            EndDate = account?.EndsOn,
            PlannedOn = plannedOn,
            InterestAmount = account?.Sum(one => one.Interest) ?? plan?.Interest,
            CommitmentAmount = account?.Commitment ?? plan?.Total,
            RepaidAmount = account?.Repaid ?? none, OutstandingAmount = account?.Outstanding ?? none,
            OutstandingPrincipal = account?.OutstandingPrincipal ?? none, Penalties = account?.Penalties ?? none,
            CreditBalance = account?.CreditBalance ?? none,
            GuarantorClaims = GuaranteeViews.ClaimsOf(loan),
            Security = application.Security,
            Branch = loan.Branch,
            Purpose = application.Purpose,
            Collateral = Collateral.ItemsOf(loan) is [_, ..] items ? items : null,
            RecoveredAfterWriteOff = Recovered(loan, none, line => line.Total),
            WrittenOffPrincipal = loan.Status == LoanStatus.WrittenOff
                ? account!.OutstandingPrincipal + Recovered(loan, none, line => line.Principal)
                    + account.WaivedPrincipal
                : account?.WaivedPrincipal is { IsPositive: true } forgiven ? forgiven : null,
            Waivers = account?.Waivers is [_, ..] waivers ? waivers : null,
            Waived = account?.Waived is { IsPositive: true } waived ? waived : null,
            Lowered = loan.Lowered,
            CashBack = loan.CashBack ?? none,
            CashBackDue = Returning.CashBackDue(loan, none), RiskDeposit = account?.RiskDeposit ?? none,
            Schedule = [.. (account?.Instalments ?? plan?.Rows.Select(row => Instalment.Of(row)) ?? [])
                .Select(one => Line(account, one))],
            ScheduleVersion = account?.ScheduleVersion ?? 1,
            CriteriaVersion = loan.CriteriaVersion,
            Unproven = Deciding.Unproven(loan),
            VerificationResultHash = application.Verification.ResultHash,
            ResultId = application.Verification.ResultId,
            ApprovedBy = loan.Status == LoanStatus.Draft ? null : loan.ApprovedBy,
            AgreementVersion = loan.AgreementVersion,
            AgreementLanguage = application.Language,
            AgreementClauses = application.Clauses,
            Signature = loan.Signature,
            Disbursement = loan.Disbursement,
            MisenteredPayout = loan.Status == LoanStatus.Approved ? loan.MisenteredPayout : null,
            IsTopUp = application.IsTopUp,
            Settles = application.Settles,
            CapitalisedArrears = account?.Contract.Arrears?.Total,
            PayoutUnderWay = loan.PayoutUnderWay,
            Payments = [.. loan.Receipts.Values.Select(receipt => receipt.Payment)
                .Select(payment => refinanced.Contains(payment) ? payment with { IsRefinanced = true } : payment)
                .OrderBy(payment => payment.On).ThenBy(payment => payment.PaymentKey.Value, StringComparer.Ordinal)],
            Services = [.. loan.Services.Select(request => request.Service)],
            Returns = [.. loan.Returns.Values.OrderBy(one => one.On)
                .ThenBy(one => one.PaymentKey.Value, StringComparer.Ordinal)],
            DaysPastDue = loan.DaysPastDue, Bucket = Arrears.BucketOf(loan.DaysPastDue), DefaultedOn = loan.DefaultedOn,
            WrittenOffOn = loan.WrittenOffOn, RescheduledCount = loan.RescheduledCount,
            IsRescheduledNotCured = account is not null && (Backing.IsAtRisk(account, account.AsOf)
                || (loan.RescheduledCount > 0 && !Curing.HasKeptPlan(loan, account))),
            Proposal = loan.Proposal,
            PlanOffer = loan.Offer is { } offer
                ? OfferOf(account!, offer) with { AwaitsGuarantors = Guaranteeing.IsAwaited(loan, offer.Plan) }
                : null,
            PlanSignature = loan.PlanSignature,
            Version = loan.Version,
        };
    }

    /// <summary>
    /// The loan as people see it on a day. Its principal lacks the interest that is still to be capitalised.
    /// </summary>
    public static LoanView On(Loan loan, DateOnly day) => loan.Account?.AdvanceTo(day) is { } account
        ? Of(loan with { Account = account }) with { OutstandingPrincipal = account.PrincipalOn(account.AsOf) }
        : Of(loan);

    /// <summary>What was due at the end of a past day, and the next instalment then; null unless it was running.
    /// </summary>
    public static (Money Due, Money? Next)? DueOn(Loan loan, DateOnly day)
    {
        if (!(loan.Account?.BeganOn <= day)
            || loan.Account.AsItWasOn(day).AdvanceTo(day) is not { IsStopped: false, IsRepaid: false } then)
            return null;
        return (DueToday(then), then.Instalments.FirstOrDefault(one => one.Outstanding.IsPositive)?.Outstanding);
    }

    /// <summary>How a loan went that was paid out.</summary>
    public static LoanOutcome OutcomeOf(Loan loan, LoanAccount account)
    {
        var settled = account.Instalments.Where(one => one.Total.IsPositive && one.SettledOn is not null).ToArray();
        var repaid = CapitalisedArrears.LateSettlementsOf(loan)
            .Concat(loan.Guarantees.SelectMany(guarantee => guarantee.PaymentsIn(loan)))
            .SelectMany(payment => account.Allocations[payment.PaymentKey].Lines)
            .Aggregate(account.Sum(one => one.PaidPrincipal), (rest, line) => rest - line.Principal);
        return new LoanOutcome(
            loan.Status!.Value, account.IsRepaid && account.IsOnTime,
            loan.DefaultedOn is not null || loan.Status == LoanStatus.WrittenOff,
            Arrears.DaysPastDueMax(account), repaid,
            loan.Status == LoanStatus.Repaid ? settled.Max(one => one.SettledOn) : null);
    }

    internal static string NameOf(LoanStatus? status) =>
        JsonNamingPolicy.SnakeCaseUpper.ConvertName(status?.ToString() ?? "None");

    private static Money DueToday(LoanAccount account) =>
        account.Sum(one => one.PayBy <= account.AsOf ? one.Outstanding : account.Zero)
        + DueBesideInstalments(account, account.AsOf);

    /// <summary>The risk deposit until a day, and refunds that are owed again.</summary>
    internal static Money DueBesideInstalments(LoanAccount account, DateOnly until)
    {
        var deposit = account.DepositDueOn(until);
        // A deposit that went back and then bounced is both unpaid and owed again.
        return account.OverdrawnDueOn is null
            ? deposit
            : Money.Max(account.Overdrawn, account.CreditOverdrawn + deposit);
    }

    private static ScheduleLine Line(LoanAccount? account, Instalment one) =>
        new(one.Number, one.PayBy, one.Principal, one.Interest, one.Fee, one.Penalty, one.PaidPrincipal,
            one.PaidInterest, one.PaidFee, one.PaidPenalty, one.SettledOn)
    {
        DaysPastDue = account?.DaysPastDue(one, account.AsOf) ?? 0,
        MovedFrom = one.Period.MovedFrom,
        IsReplaced = one.IsReplaced,
    };

    private static PlanOffer OfferOf(LoanAccount account, OfferedPlan offer)
    {
        var (on, after) = (account.AsOf, Replanning.Account(account, offer.Plan, account.AsOf));
        return new(on, offer.UntilOn, offer.Plan.Terms!, after.Outstanding, after.PayoffOn(on), account.PayoffOn(on),
            PlanComparison.EndsCashBack(account),
            [.. after.Instalments[after.NumberOffset..].Select(one => Line(after, one))])
        {
            Proposal = offer.Plan.Number,
        };
    }

    private static Money Recovered(Loan loan, Money none, Func<AllocationLine, Money> part) => loan.Receipts.Values
        .Where(receipt => receipt.Payment is { IsRecovery: true, IsReversed: false })
        .SelectMany(receipt => loan.Account!.Allocations[receipt.Payment.PaymentKey].Lines)
        .Aggregate(none, (sum, line) => sum + part(line));
}
