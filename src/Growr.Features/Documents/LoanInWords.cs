using System.Diagnostics;
using Growr.Actors.Lending;

namespace Growr.Features.Documents;

/// <summary>What a loan costs and asks for, in sentences that a borrower understands. They are part of signed papers:
/// see <see cref="PlainLoanAgreement"/>.</summary>
internal sealed class LoanInWords
{
    private readonly LoanContract _contract;
    private readonly AgreementLanguage _language;
    private readonly RepaymentSchedule _plan;
    private readonly List<PlannedPayment> _payments = [];

    /// <param name="contract">What was agreed.</param>
    /// <param name="on">The day of the payout that the plan is for.</param>
    /// <param name="language">Null for English.</param>
    public LoanInWords(LoanContract contract, DateOnly on, AgreementLanguage? language = null)
    {
        _language = language ?? AgreementLanguage.English;
        (_contract, _plan) = (contract, RepaymentSchedule.Of(contract, on));
        var (account, deposited) = (LoanAccount.Open(contract, on), None);
        foreach (var row in _plan.Rows)
        {
            var deposit = account.DepositDueOn(row.DueOn) - deposited;
            deposited += deposit;
            // In a grace period nothing may be due.
            if ((row.Total + deposit).IsPositive) _payments.Add(new PlannedPayment(row, deposit));
        }
    }

    private LoanTerms Terms => _contract.Terms;
    private Money None => Money.Zero(_contract.Amount.Currency);
    private Money Fee => _contract.DisbursementFee;
    private Money Charges => _contract.ChargesOf();
    private Money Deposit => _contract.RiskDeposit;
    private Money Cost => _plan.Total - _contract.Payout;
    private bool HasInterest => !Terms.InterestRate.IsZero;

    public string CurrencyCode => None.Currency.Code;

    /// <summary>The figures to look at first, each with its name.</summary>
    public IEnumerable<(string Name, string Value)> Facts(EarlierLoan? earlier = null)
    {
        yield return (Say("You get"), Received(earlier?.Payoff));
        foreach (var line in _contract.Charges)
            yield return (line.Charge.Kind == ChargeKind.Tax ? Say("Tax") : Say("Insurance"), Deducted(line));
        yield return (Say("You pay back"), Text(_plan.Total));
        yield return (Say("It costs you"), CostInParts());
        var cost = CostDisclosure.Of(_plan, deposit: Deposit);
        if (Cost.IsPositive && (cost.EffectiveYearlyRate ?? cost.EffectiveYearlyRateByDate) is { } rate)
            yield return (Say("Yearly cost"), Say($"{_language.Rounded(rate)} % a year, all costs included. Use this "
                + $"number to compare loans."));
        yield return (Say("Your payments"), Rhythm());
        if (Deposit.IsPositive)
            yield return (Say("Deposit"), Say($"{Text(Deposit)}, which you pay in parts with your payments. If other "
                + $"borrowers of this project do not pay back, it can be used for their loans. You get the rest back "
                + $"when the project ends."));
        var back = _contract.CashBackFor(_plan.Total);
        if (back.IsPositive)
            yield return (Say("You can get back"), Say($"{Text(back)} after the last payment, if you make every "
                + $"payment on time") + (_contract.HasEarlierCashBack ? ""
                : Say(". You never get back more than the loan has cost you. If one of your payments is reversed "
                    + "afterwards, you owe this money again.")));
    }

    /// <summary>What a top-up keeps back, as it was known on a day; nothing for other loans.</summary>
    public IEnumerable<string> TopUp(EarlierLoan? earlier, DateOnly on)
    {
        if (earlier is not var (key, payoff)) yield break;
        yield return Say($"This loan settles your earlier loan {key.Value}. We keep back what settles that loan, and "
            + $"you get the rest. On {Day(on)} we would keep back {Text(payoff)}, and you would get "
            + $"{Text(_contract.Payout - payoff)}.");
        yield return Say("Until the payout, interest and late charges on the earlier loan make the rest smaller, and "
            + "your payments on it make the rest larger. We tell you the exact amounts at the payout.");
    }

    /// <summary>How interest and the fee are counted, and what is special about the first and last payments.</summary>
    public IEnumerable<string> Interest()
    {
        if (InterestBasis(Terms, _language) is { } basis) yield return basis;
        if (Fee.IsPositive && Terms.FeeMode == FeeMode.Add) yield return Say("You pay the fee with your first "
            + "payment.");
        if (Fee.IsPositive && Terms.FeeMode == FeeMode.Finance)
            yield return HasInterest
                ? Say("The fee is added to the loan, and you pay interest on it, too.")
                : Say("The fee is added to the loan.");
        if (FreeOfInterest() is { } free) yield return free;
        if (Sum(row => row.CapitalisedInterest) is { IsPositive: true } added)
            yield return Say($"At first you pay no interest. {Text(added)} of interest is added to the loan, and you "
                + $"pay interest on it, too.");
        if (Sum(row => row.DeferredInterest).IsPositive)
            yield return Say("At first you pay no interest. You pay it later, as the table shows.");
        if (_payments.Count == 1) yield break;
        var (last, before) = (_payments[^1], _payments[^2]);
        if (last.Row.Principal.MinorUnits > 2 * before.Row.Principal.MinorUnits)
            yield return Say($"Take care: the last payment is much larger than the others. It is {Text(last.Total)} on "
                + $"{Day(last.Row.PayBy)}.");
        else if (_payments.Find(one => one.Row.Principal.IsPositive) is { } first && first != _payments[0])
            yield return Say($"You start to pay back the loan itself on {Day(first.Row.PayBy)}.");
    }

    public IReadOnlyList<string> TableHead =>
        Cells(Say("Pay by"), Say("You pay"), Say("Loan"), Say("Interest"), Say("Fee"), Say("Deposit"),
            Say("Left to pay"));

    /// <summary>Every payment, and their sum.</summary>
    public IReadOnlyList<IReadOnlyList<string>> TableRows()
    {
        var (rows, left) = (new List<IReadOnlyList<string>>(), _plan.Total + Deposit);
        foreach (var one in _payments)
        {
            left -= one.Total;
            rows.Add(Cells(_language.Day(one.Row.PayBy, "d MMM yyyy"), Number(one.Total),
                Part(one.Row.Principal), Part(one.Row.Interest), Part(one.Row.Fee), Part(one.Deposit), Number(left)));
        }
        rows.Add(Cells(Say("Total"), Number(_plan.Total + Deposit), Number(_plan.Principal), Number(_plan.Interest),
            Number(_plan.Fees), Number(Deposit), ""));
        return rows;
    }

    /// <summary>What becomes of the dates if the money is paid out on another day than planned.</summary>
    public string OtherPayoutDay => (_contract.DueDates is { FirstOn: not null } or { DayOfMonth: not null }
        ? Say("You chose the payment days. If you get the money too late for the first one, all of them move to later "
            + "dates.")
        : Say("If you get the money on another day, the payment days move with it."))
        + (HasInterest ? Say(" The interest can then change a little.") : "")
        + Say(" Ask us for the new table.");

    /// <summary>What happens on days off; null where they make no difference.</summary>
    public string? DaysOff
    {
        get
        {
            if (_contract.DueDates?.WorkingDays is not { } working) return null;
            var off = working.DaysOff.Select(day => Say($"every {_language.Name(day)}"))
                .Concat(working.Holidays.OrderBy(one => one.On).Select(one =>
                    _language.Day(one.On, one.IsYearly ? "d MMMM" : "d MMMM yyyy") + $" ({one.Name})"));
            return Say("If a payment day is a day off, you pay on the ")
                + (working.DueOnDayOff == DueOnDayOff.Next
                    ? Say("next working day")
                    : Say("last working day before it"))
                + (_contract.DueDates.MovesPeriods
                    ? Say(". If that day already has a payment, you pay on the next free working day")
                    : "")
                + Say($". It costs the same. Days off are: {string.Join(", ", off)}.");
        }
    }

    public IEnumerable<string> Late()
    {
        yield return Say("If you cannot pay on time, tell us before the payment day. We can agree on a new plan with "
            + "you.");
        if (Terms.ToleranceDays > 0)
            yield return Say($"A payment that comes up to {Days(Terms.ToleranceDays, _language)} later still counts as "
                + $"on time.");
        foreach (var line in LateCosts(_contract, Terms.Penalty, _language)) yield return line;
        if (Terms.Penalty.BounceFee is { IsPositive: true } fee)
            yield return Say($"If a cheque or transfer of yours bounces, we can charge you a fee of {Text(fee)}, "
                + $"once for each such payment. You pay it with your next payment. It counts as a late charge, and all "
                + $"of those together are never more than {Text(_contract.PenaltyMax)}.");
        if (HasInterest && (Terms.GraceMode != GraceMode.Capitalise || !_contract.HasEarlierRules))
            yield return Say($"Interest and late charges together are never more than {Text(_contract.CostMax)}, also "
                + $"with a new plan.");
        yield return Say($"If a payment is more than {Days(Terms.DefaultAfterDays, _language)} late, your loan is in "
            + $"default. Your credit history shows that, and you cannot get another loan from us until you have paid "
            + $"what is late.");
    }

    /// <summary>What being late costs under some terms, within the limits of a contract.</summary>
    public static IEnumerable<string> LateCosts(LoanContract contract, PenaltyTerms late, AgreementLanguage language)
    {
        var mayCost = contract.PenaltyMax.IsPositive;
        var hasFee = mayCost && late.LateFee is { IsPositive: true };
        var hasExtra = mayCost && !late.InterestRate.IsZero;
        if (hasFee)
            yield return language.Say($"If you have not paid "
                + $"{After(contract.Terms.ToleranceDays + late.AfterDays, language)}, you pay a late fee of "
                + $"{language.Text(late.LateFee!.Value)}, once for each late payment.");
        if (hasExtra)
            yield return language.Say($"While you are late, you pay extra interest of "
                + $"{language.Rate(late.InterestRate)} % a year on the part of the loan that was due.");
        yield return hasFee || hasExtra
            ? language.Say($"All late charges together are never more than {language.Text(contract.PenaltyMax)}.")
            : language.Say("Being late does not cost extra.");
    }

    /// <summary>What the interest is counted on; null without interest.</summary>
    public static string? InterestBasis(LoanTerms terms, AgreementLanguage language) => terms.InterestRate.IsZero
        ? null
        : language.Say($"The interest is {language.Rate(terms.InterestRate)} % a year on ") + (IsFlatPlan(terms)
            ? language.Say("the whole loan until the last payment, also on what you have paid back by then.")
            : language.Say("the part of the loan that you have not paid back yet."));

    /// <summary>What paying early saves; null without interest.</summary>
    public static string? Saving(LoanTerms terms, AgreementLanguage language) => terms switch
    {
        { InterestRate.IsZero: true } => null,
        _ when !IsFlatPlan(terms) => language.Say("You then pay less interest: it is counted only while you have the "
            + "money."),
        { EarlySettlementRebate: EarlySettlementRebate.None } =>
            language.Say("The interest stays the same, even if you pay everything early."),
        { EarlySettlementRebate: EarlySettlementRebate.ProRata } =>
            language.Say("If you pay everything early, you save the interest of the periods that have not begun."),
        { EarlySettlementRebate: EarlySettlementRebate.Actuarial } =>
            language.Say("If you pay everything early, you save part of the interest: the earlier, the more."),
        _ => throw new UnreachableException(terms.EarlySettlementRebate.ToString()),
    };

    public IEnumerable<string> Early()
    {
        yield return Say("You can pay early at any time, everything or a part, without a fee. Ask us how much you need "
            + "to pay on that day.");
        if (Saving(Terms, _language) is { } saving) yield return saving;
        if (_contract.Charges.RemoveAll(line => !line.Charge.IsRefundable) is [_, ..] refunded)
            yield return Say($"If you pay everything early, you get back the part of "
                + $"{Text(refunded.SumOf(None.Currency))} of insurance that is for the whole months still to come. "
                + $"If one of your payments is reversed afterwards, you owe this money again.");
        if (_contract.Charges.Any(line => !line.Charge.IsRefundable))
            yield return Say($"Paying early does not bring back "
                + $"{Text(_contract.Charges.RemoveAll(line => line.Charge.IsRefundable).SumOf(None.Currency))} that "
                + $"we took off for tax or insurance.");
        if (_payments.Count == 1) yield break;
        yield return (IsFlatPlan(Terms) ? PrepaymentMode.NextInstalment : Terms.PrepaymentMode) switch
        {
            PrepaymentMode.NextInstalment => Say("If you pay a part early, it counts for your next payments."),
            PrepaymentMode.ReduceTerm => Say("If you pay a part early, your payments stay the same and end sooner."),
            PrepaymentMode.ReduceInstalment => Say("If you pay a part early, your later payments become smaller."),
            _ => throw new UnreachableException(Terms.PrepaymentMode.ToString()),
        };
    }

    public static bool NeedsPrepaymentClause(LoanTerms terms) =>
        terms.GivesRebate() || (!IsFlatPlan(terms) && terms.PrepaymentMode == PrepaymentMode.ReduceInstalment);

    public IEnumerable<string> PrepaymentClause()
    {
        if (_payments.Count == 1 || !NeedsPrepaymentClause(Terms)) yield break;
        yield return IsFlatPlan(Terms)
            ? Say("If you pay nearly everything early, you save the same interest, and the rest is due on your next "
                + "payment day. That rest must be less than one payment, and less than you have paid for periods that "
                + "have not begun.")
            : Say("If you pay less than one payment between two payment days, only your next payment and your last "
                + "one become smaller.");
    }

    private string Received(Money? payoff)
    {
        var amount = Text(_contract.Amount);
        var hasFee = Fee.IsPositive && Terms.FeeMode == FeeMode.Deduct;
        if (Charges.IsPositive)
            return ReceivedAfterCharges(hasFee, payoff);
        if (payoff is not { } kept)
            return hasFee
                ? Say($"{Text(_contract.Payout)}: the loan of {amount} less a fee of {Text(Fee)}")
                : Text(_contract.Payout);
        var rest = Text(_contract.Payout - kept);
        return hasFee
            ? Say($"About {rest}: the loan of {amount} less a fee of {Text(Fee)} and {Text(kept)} for your earlier "
                + $"loan")
            : Say($"About {rest}: the loan of {amount} less {Text(kept)} for your earlier loan");
    }

    private string ReceivedAfterCharges(bool hasFee, Money? payoff)
    {
        var less = ChargesInParts().Prepend(hasFee ? Say($"a fee of {Text(Fee)}") : null);
        var amount = Text(_contract.Amount);
        return payoff is { } kept
            ? Say($"About {Text(_contract.Payout - kept)}: the loan of {amount} less "
                + $"{Listed(less.Append(Say($"{Text(kept)} for your earlier loan")))}")
            : Say($"{Text(_contract.Payout)}: the loan of {amount} less {Listed(less)}");
    }

    private string Deducted(ChargeLine line) => line.Charge switch
    {
        { Rate: { } rate, Base: ChargeBase.Fee } => Say($"{Text(line.Amount)}, {_language.Rate(rate)} % of the fee"),
        { Rate: { } rate } => Say($"{Text(line.Amount)}, {_language.Rate(rate)} % of the loan"),
        _ => Text(line.Amount),
    };

    private string?[] ChargesInParts() =>
    [
        _contract.ChargesOf(ChargeKind.Tax) is { IsPositive: true } tax ? Say($"{Text(tax)} of tax") : null,
        _contract.ChargesOf(ChargeKind.Insurance) is { IsPositive: true } premium
            ? Say($"{Text(premium)} for insurance")
            : null,
    ];

    private string Listed(IEnumerable<string?> parts) => parts.OfType<string>().ToArray() is [_, _, ..] all
        ? Say($"{string.Join(", ", all[..^1])} and {all[^1]}")
        : parts.OfType<string>().Single();

    private string CostInParts()
    {
        if (Charges.IsPositive)
        {
            var interest = Cost - Fee - Charges;
            var parts = ChargesInParts().Prepend(Fee.IsPositive ? Say($"a fee of {Text(Fee)}") : null)
                .Prepend(interest.IsPositive ? Say($"{Text(interest)} of interest") : null);
            return Say($"{Text(Cost)}: {Listed(parts)}");
        }
        if (!Cost.IsPositive) return Say("Nothing: you pay back what you got");
        if (!Fee.IsPositive) return Say($"{Text(Cost)} of interest");
        return Cost == Fee ? Say($"{Text(Cost)}, the fee")
            : Say($"{Text(Cost)}: {Text(Cost - Fee)} of interest and a fee of {Text(Fee)}");
    }

    /// <summary>How many payments, from when to when, how often, and how much.</summary>
    private string Rhythm()
    {
        var last = _payments[^1];
        if (_payments.Count == 1) return Say($"One payment of {Text(last.Total)} on {Day(last.Row.PayBy)}");
        var amounts = _payments.SkipLast(1).Select(one => one.Total).Distinct().ToList();
        var much = amounts.Count > 1
            ? Say($"each between {Text(_payments.Min(one => one.Total))} and {Text(_payments.Max(one => one.Total))}")
            : last.Total == amounts[0] ? Text(amounts[0])
            : Say($"{Text(amounts[0])}, the last one {Text(last.Total)}");
        var often = (Terms.PeriodUnit, Terms.PeriodEvery) switch
        {
            (PeriodUnit.Day, 1) => Say("every day"),
            (PeriodUnit.Week, 1) => Say("every week"),
            (PeriodUnit.Month, 1) => Say("every month"),
            (PeriodUnit.Day, var count) => Say($"every {count} days"),
            (PeriodUnit.Week, var count) => Say($"every {count} weeks"),
            (_, var count) => Say($"every {count} months"),
        };
        return Say($"{_payments.Count} payments, one {often}, from {Day(_payments[0].Row.PayBy)} to "
            + $"{Day(last.Row.PayBy)}: {much}");
    }

    /// <summary>The time for which no interest is counted; null when there is none.</summary>
    private string? FreeOfInterest()
    {
        var periods = Terms.GraceMode == GraceMode.Waive ? Terms.InterestGracePeriod ?? Terms.GracePeriod : 0;
        return HasInterest && periods > 0 && _plan.Rows.Length > 1
            ? Say($"There is no interest until {Day(_plan.Rows[periods - 1].DueOn)}.")
            : null;
    }

    /// <summary>Columns without an amount are left out.</summary>
    private List<string> Cells(string on, string total, string principal, string interest, string fee, string deposit,
        string left)
    {
        var cells = new List<string> { on, total, principal };
        if (_plan.Interest.IsPositive) cells.Add(interest);
        if (_plan.Fees.IsPositive) cells.Add(fee);
        if (Deposit.IsPositive) cells.Add(deposit);
        cells.Add(left);
        return cells;
    }

    private Money Sum(Func<ScheduleRow, Money> part) => _plan.Rows.Aggregate(None, (sum, row) => sum + part(row));

    /// <summary>Interest is on the whole amount until the end, whatever was paid back.</summary>
    private static bool IsFlatPlan(LoanTerms terms) =>
        terms is { Type: LoanType.Flat, RepaymentModel: RepaymentModel.Fixed };

    private static string After(int days, AgreementLanguage language) =>
        days == 0 ? language.Say("by the end of the payment day")
        : language.Say($"{Days(days, language)} after the payment day");

    private static string Days(int days, AgreementLanguage language) =>
        days == 1 ? language.Say("1 day") : language.Say($"{days} days");

    private string Part(Money amount) => amount.IsZero ? "" : Number(amount);

    private string Say(Phrase english) => _language.Say(english);

    private string Day(DateOnly day) => _language.Day(day);

    private string Text(Money amount) => _language.Text(amount);

    private string Number(Money amount) => _language.Number(amount);

    /// <summary>An instalment with the part of the deposit that comes with it.</summary>
    private sealed record PlannedPayment(ScheduleRow Row, Money Deposit)
    {
        public Money Total => Row.Total + Deposit;
    }
}
