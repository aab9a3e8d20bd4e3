using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;

namespace Growr.Node.Lists;

/// <summary>
/// What a loan adds to the sums of days and months, packed into one column. When the loan changes, exactly this is
/// taken out of them again.
/// </summary>
internal static class LoanFlows
{
    public static string Of(
        LoanView loan, Money unearned, LoanCash moved, IEnumerable<Exposure> exposures, bool isMarkedLate,
        IEnumerable<DateOnly> dueDates, LoanAccount? account, SecuredPrincipal? secured)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        var flows = All(loan).Concat(ChargesOf(account)).Prepend((Kind: SumKind.Unearned, Slot: 0, Amount: unearned))
            .Append((Kind: SumKind.Moved, Slot: 0, Amount: moved.PaidOut))
            .Append((Kind: SumKind.Moved, Slot: 1, Amount: moved.Collected));
        if (secured is not null)
            flows = flows.Concat([(SumKind.Secured, 0, secured.Guaranteed), (SumKind.Secured, 1, secured.Pledged)]);
        foreach (var (kind, slot, amount) in flows.Where(flow => !flow.Amount.IsZero))
            Write(kind, slot, amount);
        foreach (var day in dueDates)
            Write(SumKind.DueDate, day.DayNumber, new(1, loan.ContractAmount.Currency));
        foreach (var one in exposures)
        {
            Write(SumKind.Exposure, one.From.DayNumber, one.Amount);
            writer.Write7BitEncodedInt64(ExposureSums.TraitsOf(one, isMarkedLate));
        }
        return Convert.ToBase64String(bytes.ToArray());

        void Write(SumKind kind, int slot, Money amount)
        {
            writer.Write((byte)kind);
            writer.Write7BitEncodedInt(slot);
            writer.Write7BitEncodedInt64(amount.MinorUnits);
        }
    }

    public static IEnumerable<Share> SharesOf(string flows, SumKey key)
    {
        using var reader = new BinaryReader(new MemoryStream(Convert.FromBase64String(flows)));
        while (reader.BaseStream.Position < reader.BaseStream.Length)
        {
            var (kind, slot, amount) =
                ((SumKind)reader.ReadByte(), reader.Read7BitEncodedInt(), reader.Read7BitEncodedInt64());
            var traits = kind switch
            {
                SumKind.Exposure => reader.Read7BitEncodedInt64(),
                SumKind.Overdue => key.Traits,
                _ => 0,
            };
            yield return new(key with { Kind = kind, Slot = slot, Traits = traits }, amount);
        }
    }

    public static long UnearnedIn(string flows) =>
        SharesOf(flows, default).FirstOrDefault() is { Key.Kind: SumKind.Unearned } first ? first.Amounts[0] : 0;

    public static long WaivedIn(string flows) =>
        SharesOf(flows, default).Where(share => share.Key.Kind == SumKind.Waived).Sum(share => share.Amounts[0]);

    public static int MonthOf(DateOnly day) => day.DayNumber + 1 - day.Day;

    private static IEnumerable<(SumKind Kind, int Slot, Money Amount)> All(LoanView loan)
    {
        if (loan.Status is LoanStatus.Disbursed or LoanStatus.Defaulted)
            foreach (var line in loan.Schedule)
                yield return (SumKind.Unpaid, line.Due.DayNumber, line.Unpaid());
        if (loan is { DaysPastDue: > 0, AmountDue: { } overdue })
            yield return (SumKind.Overdue, 0, overdue);
        yield return (SumKind.Waived, MonthOf(loan.StartDate ?? default), loan.WaivedPrincipal());
        // The first line of an imported loan is what was repaid before it came here.
        var before = loan.Opening is { } rest && loan.ContractAmount > rest.Principal ? 1 : 0;
        var refinancedOn = loan.Status == LoanStatus.Repaid
            ? loan.Payments.LastOrDefault(payment => payment.IsRefinanced)?.On
            : null;
        foreach (var line in loan.Schedule.Skip(before))
            if (loan.StartDate is not null && !(line.Due > loan.WrittenOffOn) && !(line.Due >= refinancedOn))
                yield return (SumKind.DueInMonth, MonthOf(line.Due), line.Total());
        foreach (var (on, amount) in Collected(loan))
        {
            yield return (SumKind.Paid, on.DayNumber, amount);
            yield return (SumKind.PaidInMonth, MonthOf(on), amount);
        }
    }

    private static IEnumerable<(SumKind Kind, int Slot, Money Amount)> ChargesOf(LoanAccount? account)
    {
        if (account?.Contract.Terms.Charges is null)
            yield break;
        var day = account.DisbursedOn.DayNumber;
        yield return (SumKind.Tax, day, account.Contract.ChargesOf(ChargeKind.Tax));
        yield return (SumKind.Premiums, day, account.Contract.ChargesOf(ChargeKind.Insurance));
        yield return (SumKind.Premiums, account.SettledOn.DayNumber + 1, -account.PremiumRefund);
        yield return (SumKind.Deducted, day, account.Contract.ChargesOf());
        foreach (var fact in account.Facts)
            if (fact is AccountFact.Returned { Premium: { } premium })
                yield return (SumKind.Deducted, fact.On.DayNumber, -premium);
    }

    // An overpayment that moves counts on the other loan from that day, so it is taken off this one.
    private static IEnumerable<DatedAmount> Collected(LoanView loan) =>
    [
        .. from payment in loan.Payments
           where !payment.IsReversed && !payment.IsRefinanced
           select new DatedAmount(payment.On, payment.Amount),
        .. from moved in loan.Returns
           where !moved.IsReversed && Settlement.IsOfMove(moved.PaymentKey)
           select new DatedAmount(moved.On, -moved.Amount),
    ];
}
