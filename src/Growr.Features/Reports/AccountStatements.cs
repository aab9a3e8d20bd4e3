using System.Globalization;
using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Accounting;
using Growr.Features.Core.Wording;
using Growr.Features.Documents;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Registers;
using Growr.Node.Documents;

namespace Growr.Features.Reports;

/// <summary>
/// Gathers what a statement of account shows: the payout, payments with their split, and what being late cost.
/// </summary>
internal static class AccountStatements
{
    public static async Task<SignableDocument> OfAsync(Call call, LoanView loan)
    {
        var (books, lender) = (call.Books, call.Organization);
        await books.CaughtUpAsync();
        var events = books.Read("loans").Rows(BookKeys.LoanEvents(loan.Key)).Select(row => row.Value).ToList();
        var payments = new List<AccountMovement>();
        foreach (var row in books.Read("payments").Rows(BookKeys.PaymentsOf(loan.Key)).ToList())
            payments.AddRange(await MovementsAsync(call, loan, row.Value, events));
        var movements = new List<AccountMovement>();
        var topUp = loan.Disbursement is null
            ? null
            : await call.Get<TopUpQuotes>().OfAsync(loan, call.Caller.KnowsPeople);
        // A payout that was taken back is followed by another one, or there is none.
        var paidOut = events.LastOrDefault(one => one.Text("type") == "DISBURSED")?["data"]!.AsObject();
        if (loan is { Opening: { } opening, Disbursement: not null })
        {
            var owed = events.First(one => one.Text("type") == "IMPORTED")["data"]!.AsObject();
            movements.Add(
                new AccountMovement(
                    opening.On,
                    MovementKind.Opening,
                    opening.Total,
                    owed.Amount("outstanding", opening.Total.Currency)
                )
            );
        }
        else if (loan.Disbursement is { } payout)
        {
            var agreed = paidOut!.Amount("commitmentAmount", payout.Amount.Currency);
            movements.Add(new(payout.On, MovementKind.Payout, topUp?.Rest ?? payout.Amount, agreed)
            {
                Receipt = ShortNumber.Of(payout.PaymentKey.Value),
            });
        }
        var today = await call.Node.TodayAsync(lender.Id);
        movements.AddRange([.. AccountMovement.LateCharges(loan, today, BounceFees(loan, events)), .. payments]);
        if (loan.Disbursement is not null)
            movements.AddRange(Reductions(loan, events).Select(movement => movement with { Order = events.Count }));
        var project = await call.Node.Projects.Find(lender.Id, loan.ProjectKey);
        var borrower = await call.Get<LoanLookup>().BorrowerOfAsync(lender.Id, loan);
        var shown = await call.Get<FundedLoans>().WithDepositLeftAsync(loan);
        return new AccountStatement(Words.Of(call.Caller.Language), lender, shown, today)
        {
            Borrower = borrower?.Name,
            MemberNumber = borrower is null ? null : ShortNumber.Of(borrower),
            LoanNumber = await call.Get<BorrowerTexts>().NumberAsync(loan),
            Project = project!.Offer.Name,
            Settled = topUp is null ? null : (topUp.Payoff, topUp.EarlierNumber, topUp.Rest),
            Movements = [.. movements.OrderBy(movement => movement.On).ThenBy(movement => movement.Order)],
        }.Write(call.Now);
    }

    /// <summary>A payment that bounced has two lines. One that was entered wrongly has none.</summary>
    private static async Task<AccountMovement[]> MovementsAsync(
        Call call, LoanView loan, JsonObject stored, List<JsonObject> events)
    {
        var payment = LedgerRows.PaymentOf(stored);
        var last = events.FindLastIndex(row => row.Text("type") == "REVERSAL" && IsAboutIt(row));
        var reversedOn = last < 0 ? null : await DayOfReversalAsync(call, events[last]);
        // Releases that have not stored the day of a reversal have not always stored its cause either.
        var hasBounced = (reversedOn is not null
                || loan.Payments.Any(paid => paid.PaymentKey == payment.Key && paid.BounceFee is not null))
            && ChargeBounceFee.HasBounced(await call.Node.Payments.Find(call.Tenant, payment.Key));
        var guarantee = loan.Payments.FirstOrDefault(paid => paid.PaymentKey == payment.Key)?.Guarantee
            ?? loan.Returns.FirstOrDefault(back => back.PaymentKey == payment.Key)?.Guarantee;
        var counted = hasBounced ? payment with { Status = PaymentStatus.Confirmed } : payment;
        if (AccountMovement.Of(counted, guarantee) is not { } movement)
            return [];
        movement = movement with
        {
            Receipt = ShortNumber.Of(payment.Key.Value),
            Order = events.FindIndex(IsAboutIt),
            Side = await OtherSideAsync(call, PaymentEntry.Of(stored)),
        };
        return hasBounced ? movement.Bounced(reversedOn ?? payment.On, last) : [movement];

        bool IsAboutIt(JsonObject row) => row["data"]!.AsObject().TextOrNull("paymentKey") == payment.Key.Value;
    }

    private static async Task<OtherSide> OtherSideAsync(Call call, PaymentEntry payment) => payment.Method switch
    {
        ConfirmationMethod.TopUp => OtherSide.TopUp,
        ConfirmationMethod.Moved => (await call.Node.Payments.Find(call.Tenant, payment.Key))!.Facts.Move switch
        {
            { HeldKey: not null } => OtherSide.HeldMoney,
            { IsDeposit: true } => OtherSide.Deposit,
            { Guarantee: not null } => OtherSide.GuaranteedLoan,
            _ => OtherSide.OtherLoan,
        },
        _ => OtherSide.Person,
    };

    /// <summary>Money that a provider takes back leaves on the day of that news.</summary>
    private static async Task<DateOnly?> DayOfReversalAsync(Call call, JsonObject row)
    {
        var reversal = row["data"]!.AsObject();
        if (reversal["on"] is not null)
            return reversal.Day("on");
        if (reversal.TextOrNull("reason") != Arrival.TakenBackReason)
            return null;
        var dayOf = await call.Node.Dates.DaysOfAsync(call.Organization);
        return dayOf(DateTimeOffset.Parse(row.Text("at"), CultureInfo.InvariantCulture));
    }

    private static IEnumerable<AccountMovement> BounceFees(LoanView loan, List<JsonObject> events) =>
        from payment in loan.Payments
        where payment.BounceFee is not null
        let fee = payment.BounceFee!.Value
        let order = events.FindLastIndex(row => row.Text("type") == "BOUNCE_FEE"
            && row["data"]!.AsObject().Text("bounced") == payment.PaymentKey.Value)
        let day = events[order]["data"]!.AsObject().Day("on")
        orderby order
        select new AccountMovement(day, MovementKind.BounceFee, fee, fee) { Charges = fee, Order = order };

    /// <summary>What was taken off the debt. A late charge that is gone has no other line, so it gets both.</summary>
    private static IEnumerable<AccountMovement> Reductions(LoanView loan, List<JsonObject> events)
    {
        var lowered = events.Where(one => one.Text("type") == "LOWERED").Select(one => one["data"]!.AsObject())
            .Select(data => (MovementKind.Lowered, data.Day("on"), data.Amount("lowered", loan.ContractAmount.Currency),
                data.ContainsKey("endsPyramiding")));
        var waived = (loan.Waivers ?? []).Where(one => one.Applied.IsPositive)
            .Select(one => (MovementKind.Waived, one.On, one.Applied, one.Charge == WaivedCharge.Penalty));
        foreach (var (kind, on, amount, isLateCharge) in lowered.Concat(waived))
        {
            if (isLateCharge)
                yield return new AccountMovement(on, MovementKind.LateCharge, amount, amount) { Charges = amount };
            yield return new AccountMovement(on, kind, amount, -amount);
        }
    }
}
