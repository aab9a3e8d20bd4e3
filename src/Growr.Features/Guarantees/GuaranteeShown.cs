using System.Collections.Immutable;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;
using Growr.Features.Registers;

namespace Growr.Features.Guarantees;

/// <summary>A member's promise to pay a part of another member's loan if its borrower does not.</summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Number">Number of the guarantee in its loan, from 1.</param>
/// <param name="Status">Where it stands.</param>
/// <param name="Figures">Its money, as of today.</param>
/// <param name="Hint">The last digits of the phone or card number that was named.</param>
/// <param name="BorrowerName">Name of the borrower; null after an erasure.</param>
/// <param name="LoanAmount">Amount of the loan.</param>
internal sealed record GuaranteeShown(
    LoanKey LoanKey, int Number, GuaranteeStatus Status, GuaranteeFigures Figures, string Hint, string? BorrowerName,
    Money LoanAmount)
{
    /// <summary>
    /// The guarantor. Borrowers and agents see one only after the signature, so that they cannot find out whose a
    /// number is. Null also after an erasure, and for a number that is not a member's.
    /// </summary>
    public BorrowerName? Guarantor { get; init; }

    /// <summary>Day of the loan's last instalment, as planned until the payout; null after the guarantee.</summary>
    public DateOnly? EndsOn { get; init; }

    /// <summary>The plan that waits for the guarantor's signature; null if none does.</summary>
    public GuaranteedPlan? ToSign { get; init; }

    /// <summary>True if a signature by card waits for `confirmGuarantee`.</summary>
    public bool AwaitsConfirmation { get; init; }

    /// <summary>True if a paper was signed, which `guaranteePaper` shows.</summary>
    public bool HasPaper { get; init; }

    /// <summary>True if it was imported as signed on paper, until its guarantor confirms it with `signGuarantee`.
    /// </summary>
    public bool IsOnPaper { get; init; }

    /// <summary>True once the guarantor was asked to pay. Repayments can then name it even if nothing is due.</summary>
    public bool WasDemanded { get; init; }

    /// <summary>True if it was taken from the guarantor's pledge for a group.</summary>
    public bool IsPledged { get; init; }

    /// <summary>Number of the guarantee whose place it takes; null if it replaces none.</summary>
    public int? Replaces { get; init; }

    /// <summary>True if `withdrawGuarantee` is still possible.</summary>
    public bool CanBeWithdrawn { get; init; }

    /// <summary>True if `proposeGuarantor` or `nameGuarantor` can name somebody in its place.</summary>
    public bool CanBeReplaced { get; init; }

    /// <summary>True if a card has given up the claim, and that waits for `confirmGuarantee`.</summary>
    public bool IsGivingUp { get; init; }

    /// <summary>News that has not reached the guarantor; null if there is none.</summary>
    public UntoldNews? Untold { get; init; }

    /// <summary>Earlier news that waits beside `untold`; one of the two is NEW_PLAN. Otherwise null.</summary>
    public UntoldNews? AlsoUntold { get; init; }

    /// <summary>For admins and auditors, in `loanSecurity`: true if the borrower guarantees for this guarantor, too.
    /// </summary>
    public bool IsMutual { get; init; }

    /// <summary>For admins and auditors, before the payout: the most days that an own loan of the guarantor is late.
    /// </summary>
    public int? OwnDaysPastDue { get; init; }

    /// <summary>The amount on the signed paper, if a lower offer has made the guarantee smaller; otherwise null.
    /// </summary>
    public Money? GivenFor { get; init; }

    /// <summary>What the guarantor has paid and got back, newest first. `paymentReceipt` has the receipts.</summary>
    public ImmutableArray<GuarantorPayment> Payments { get; init; } = [];

    internal ImmutableArray<GuaranteeTask> Tasks { get; init; } = [];

    /// <summary>Oldest first.</summary>
    internal ImmutableArray<GuarantorNews> News { get; init; } = [];

    public override string ToString() => $"guarantee {Number} of {LoanKey}";

    public static async Task<GuaranteeShown> OfAsync(Call call, GivenGuarantee given)
    {
        var (loan, guarantee) = given;
        var borrower = await call.Get<LoanLookup>().BorrowerOfAsync(call.Tenant, loan);
        var person = guarantee.ContractHash is not null || SeesAll(call)
            ? await call.Get<Guarantors>().FindAsync(call.Tenant, guarantee)
            : null;
        return new(loan.Key, guarantee.Number, guarantee.Status, guarantee.Figures, guarantee.Hint, borrower?.Name,
            loan.ContractAmount)
        {
            Guarantor = person is null ? null : new(person.Id, person.Name),
            EndsOn = guarantee.Status == GuaranteeStatus.Running ? loan.EndDate : guarantee.PlannedEnd,
            ToSign = guarantee.ToSign,
            AwaitsConfirmation = guarantee.AwaitsConfirmation,
            HasPaper = guarantee.ContractHash is not null,
            IsOnPaper = guarantee.IsOnPaper,
            WasDemanded = guarantee.WasDemanded,
            IsPledged = guarantee.IsPledged,
            Replaces = guarantee.Replaces,
            CanBeWithdrawn = guarantee.CanBeWithdrawn,
            CanBeReplaced = guarantee.CanBeReplaced,
            IsGivingUp = guarantee.IsGivingUp,
            Untold = guarantee.Untold,
            AlsoUntold = guarantee.AlsoUntold,
            GivenFor = guarantee.GivenFor,
            Payments = GuarantorPayment.AllOf(loan, guarantee.Number),
            Tasks = given.Tasks(),
            News = [.. guarantee.AllUntold().Select(untold => untold.News)],
            OwnDaysPastDue = person is not null && loan.StartDate is null && SeesAll(call)
                ? (await call.Get<LoanLookup>().LoansOfAsync(call.Tenant, person.Id)).Max(own => (int?)own.DaysPastDue)
                : null,
        };
    }

    internal static bool SeesAll(Call call) => call.Caller.RightTo(Act.ReadLoans) == Scope.OwnOrganization;
}

/// <summary>What stands behind a loan.</summary>
/// <param name="Guarantees">All that were asked for, by their numbers.</param>
/// <param name="Shortfall">Why the loan cannot be approved or paid out yet; null if its cover is enough.</param>
/// <param name="DemandObstacle">Why `demandGuarantees` is not possible; null if it is.</param>
internal sealed record LoanSecurity(
    ImmutableArray<GuaranteeShown> Guarantees, Refusal? Shortfall, Refusal? DemandObstacle)
{
    /// <summary>True if the loan is not paid out, and `takePledges` applies to its borrower.</summary>
    public bool HasPledges { get; init; }

    public static async Task<LoanSecurity> OfAsync(Call call, LoanView loan)
    {
        var guarantors = call.Get<Guarantors>();
        var lookup = call.Get<LoanLookup>();
        var security = (await guarantors.OfAsync(call.Tenant, loan.Key))!;
        var backed = new List<ActorId?>();
        if (GuaranteeShown.SeesAll(call) && await lookup.BorrowerOfAsync(call.Tenant, loan) is { } borrower)
            foreach (var given in await guarantors.GivenAsync(call.Tenant, borrower.Id))
                if (given.IsBinding && await lookup.BorrowerOfAsync(call.Tenant, given.Loan) is { } other)
                    backed.Add(other.Id);
        var lapse = await guarantors.LapseAsync(loan);
        // The borrower must not learn of a guarantor's debts.
        if (lapse is not null && !GuaranteeShown.SeesAll(call))
            lapse = new(Codes.IllegalState, "The office must check the guarantees of this loan.");
        var shown = await Task.WhenAll(
            security.Guarantees.Select(guarantee => GuaranteeShown.OfAsync(call, new(loan, guarantee))));
        return new([.. shown.Select(found => found with { IsMutual = backed.Contains(found.Guarantor?.Id) })],
            lapse ?? security.Shortfall, security.DemandObstacle)
        {
            HasPledges = loan is { Security: not null, StartDate: null }
                && await call.Get<IPledges>().ApplyToAsync(call, loan),
        };
    }
}
