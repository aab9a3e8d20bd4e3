using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.CollateralCommands;
using static Growr.Actors.Lending.CollateralEvents;

namespace Growr.Actors.Lending;

/// <summary>
/// One pledged item of a loan, with its rules. Its status follows from the loan, so a payment that bounces pledges it
/// again. It moves no money: the proceeds of a sale are an ordinary repayment.
/// </summary>
// It is part of its loan, and not of the member's file, so the approval, the agreement and a reversal see the same
// items.
internal sealed record Collateral(CollateralAdded Added)
{
    private CollateralReleased? Release { get; init; }
    private bool IsHandedBack { get; init; }

    /// <summary>It was taken off the draft, and so has never secured anything.</summary>
    private bool IsRemoved { get; init; }

    public static ImmutableArray<CollateralItem> ItemsOf(Loan loan) =>
        [.. loan.Collateral.Where(item => !item.IsRemoved).Select(item => item.In(loan))];

    /// <summary>What the pledged items count for together.</summary>
    public static Money CoverOf(Loan loan) => ItemsOf(loan).Where(item => item.Status == CollateralStatus.Pledged)
        .Aggregate(Money.Zero(loan.Contract!.Amount.Currency), (sum, item) =>
            sum + (item.Value.Exact() * item.Cover.Fraction).RoundTo(sum.Currency, RoundingMode.Down));

    public static Decision<ILoanEvent> Decide(Loan loan, ICollateralCommand command, EventMeta meta) => command switch
    {
        AddCollateral add =>
            DraftFault(loan) ?? Add(loan, [new(add.Kind, add.Identifier, add.Value, add.ValuedOn, add.Cover)], meta),
        ImportCollateral list when list.Known != loan.Collateral.Count =>
            Refuse(Codes.Conflict, "The collateral of this loan has just changed. Send the list again."),
        ImportCollateral list => Joining.LoanFault(loan.Status) ?? Add(loan, list.Items, meta),
        HandBackCollateral back => Find(loan, back.Number)?.In(loan).Status switch
        {
            null => NotFound,
            CollateralStatus.HandedBack => AlreadyDone<ILoanEvent>(),
            CollateralStatus.Sold => NotPledged,
            CollateralStatus.Pledged when loan.Status == LoanStatus.Approved => AwaitsPayout,
            CollateralStatus.Pledged when GuaranteeViews.IsInDebt(loan) => Demanding.OwesGuarantor,
            CollateralStatus.Pledged when loan.Status != LoanStatus.Draft =>
                Refuse(Codes.IllegalState, "This item still secures the loan. Two admins must release it first."),
            _ => Accept<ILoanEvent>(new CollateralHandedBack(meta, loan.Key, back.Number)),
        },
        _ => throw new UnreachableException(command.GetType().Name),
    };

    /// <summary>Why an item cannot be proposed, perhaps in the place of another; null if it can.</summary>
    public static Refusal? ProposalFault(Loan loan, NewCollateral item, int? replaces) =>
        Joining.LoanFault(loan.Status) ?? ItemsFault(loan, [item])
        ?? (replaces is { } number ? ReleaseFault(loan, number, proceeds: null) : null);

    public static IEnumerable<ILoanEvent> Confirmed(Loan loan, LoanProposal proposal, EventMeta meta)
    {
        yield return AddedAs(loan, loan.Collateral.Count + 1, proposal.Correction!.Item!, meta);
        if (proposal.Correction.Collateral is { } replaced)
            yield return new CollateralReleased(meta, loan.Key, replaced, proposal.By, proposal.Reason, Proceeds: null);
    }

    /// <summary>Why an item cannot be released, or be noted as sold for a payment; null if it can.</summary>
    public static Refusal? ReleaseFault(Loan loan, int number, PaymentKey? proceeds)
    {
        if (Find(loan, number) is not { } item)
            return NotFound;
        if (loan.Status == LoanStatus.Approved)
            return AwaitsPayout;
        if (loan.Account is null)
            return Refuse(Codes.IllegalState, "Collateral can be released or sold only after the payout.");
        var status = item.In(loan).Status;
        // The proceeds may have paid the loan off.
        var isHeld = status == CollateralStatus.Pledged || (status == CollateralStatus.ToHandBack
            && proceeds is not null && item.Release is not { Proceeds: null });
        if (!isHeld)
            return NotPledged;
        if (proceeds is null && GuaranteeViews.IsInDebt(loan))
            return Demanding.OwesGuarantor;
        return proceeds is null || LoanViews.Of(loan).Payments.Any(payment =>
            payment is { IsReversed: false, IsRefinanced: false, Guarantee: null } && payment.PaymentKey == proceeds)
            ? null
            : Refusal.Invalid("paymentKey", "Enter the proceeds as a repayment of this loan first, and choose that.");
    }

    public static Loan Apply(Loan loan, ICollateralEvent @event) => @event switch
    {
        CollateralAdded added => Joining.Secured(loan) with
        {
            Collateral = loan.Collateral.Add(new(added)),
            Proposal = loan.Proposal?.Correction?.Item?.Identifier == added.Identifier ? null : loan.Proposal,
        },
        CollateralReleased released =>
            With(loan with { Proposal = null }, released.Number, item => item with { Release = released }),
        _ => With(loan, @event.Number,
            item => item with { IsHandedBack = true, IsRemoved = loan.Status == LoanStatus.Draft }),
    };

    private CollateralItem In(Loan loan)
    {
        var proceeds = Release?.Proceeds is { } key && loan.Receipts[key].Payment is { IsReversed: false } payment
            ? payment.Amount
            : (Money?)null;
        var isOwed = loan.Account is { } account
            ? account.Sum(row => row.Outstanding).IsPositive || GuaranteeViews.IsInDebt(loan)
            : loan.Status != LoanStatus.Cancelled;
        var status = IsHandedBack ? CollateralStatus.HandedBack
            : proceeds is not null ? CollateralStatus.Sold
            : isOwed && Release is not { Proceeds: null } ? CollateralStatus.Pledged
            : CollateralStatus.ToHandBack;
        return new(Added.Number, Added.Kind, Added.Value, Added.ValuedOn, Added.Cover, status, proceeds);
    }

    private static Refusal? DraftFault(Loan loan)
    {
        if (loan.Application!.Security is null)
            return Refuse(Codes.IllegalState, "This loan's project does not ask for security.");
        return loan.Status == LoanStatus.Draft
            ? null
            : Refuse(Codes.IllegalState, "Collateral can be added only until the loan is approved.");
    }

    private static Decision<ILoanEvent> Add(Loan loan, ImmutableArray<NewCollateral> items, EventMeta meta) =>
        ItemsFault(loan, items) ?? Accept<ILoanEvent>(
            [.. items.Select((item, at) => AddedAs(loan, loan.Collateral.Count + at + 1, item, meta))]);

    private static CollateralAdded AddedAs(Loan loan, int number, NewCollateral item, EventMeta meta) =>
        new(meta, loan.Key, number, item.Kind, item.Identifier, item.Value, item.ValuedOn, item.Cover);

    private static Refusal? ItemsFault(Loan loan, ImmutableArray<NewCollateral> items)
    {
        var currency = loan.Contract!.Amount.Currency;
        if (items.Any(item => item.Value.Currency != currency || item.Value.MinorUnits is <= 0 or > MinorUnitsMax))
            return Refusal.Invalid("value", $"Give what the item is worth in {currency.Code}, above zero.");
        if (items.Any(item => item.Cover < RateE4.Zero || item.Cover > RateE4.OneHundredPercent))
            return Refusal.Invalid("cover", "Give a share from 0 to 100 percent.");
        return loan.Collateral.Count + items.Length <= ItemsMax
            ? null
            : Refuse(Codes.LimitExceeded, $"{ItemsMax} items were added to this loan. More are not possible.");
    }

    private static Collateral? Find(Loan loan, int number) => loan.Collateral.Find(item => item.Added.Number == number);

    private static Loan With(Loan loan, int number, Func<Collateral, Collateral> change) =>
        loan with { Collateral = loan.Collateral.SetItem(number - 1, change(loan.Collateral[number - 1])) };

    private static Refusal NotFound => Refuse(Codes.NotFound, "This loan has no such collateral.");

    private static Refusal AwaitsPayout => Refuse(Codes.IllegalState,
        "The loan was approved with this item. Cancel the loan, or release the item after the payout.");

    private static Refusal NotPledged => Refuse(Codes.IllegalState, "This item no longer secures the loan.");

    private const int ItemsMax = 20;

    // All items of a loan can be added without an overflow.
    private const long MinorUnitsMax = long.MaxValue / ItemsMax;
}
