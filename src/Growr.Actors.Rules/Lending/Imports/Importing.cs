using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>Loans that ran before their organization came here. What is owed is taken from its list.</summary>
public static class Importing
{
    /// <summary>
    /// Fees for paying out were settled before. LIMIT: cash-back and deposits depend on payments that nobody knows
    /// here, so imported loans have neither.
    /// </summary>
    public static LoanContract ContractOf(LoanApplication application, LoanTerms terms, LoanOpening opening) =>
        new(
            terms.AfterPayout() with
            {
                CashBackRate = RateE4.Zero,
                RiskDepositRate = RateE4.Zero,
            },
            application.Amount,
            application.Duration
        )
        {
            DueDates = application.DueDates,
            Opening = opening,
            ShortPayoffs = ShortPayoffRule.RestDueLast,
        };

    internal static LoanContract ContractOf(LoanImported imported)
    {
        var contract = ContractOf(imported.Application, imported.Terms, imported.Opening) with
        {
            KeepsInstalments = imported.KeepsInstalments,
            CostBefore = imported.CostBefore,
            PenaltiesBefore = imported.PenaltiesBefore,
        };
        return imported.HasPresentRules ? contract : EarlierContracts.WithEarlierRules(contract);
    }

    /// <summary>Without <paramref name="isCapped"/>, what was paid before the import does not lower the caps.</summary>
    public static Decision<ILoanEvent> Decide(Loan loan, Import import, EventMeta meta, bool isCapped = true)
    {
        if (loan.Application is { } known)
            return known.Reference == import.Application.Reference && loan.Contract?.Opening is { } stored
                && stored == import.Opening with
                {
                    MovesPeriods = stored.MovesPeriods,
                    SkipsDaysOff = stored.SkipsDaysOff,
                }
                ? AlreadyDone<ILoanEvent>()
                : Refuse(Codes.Duplicate, $"There is already another loan with the key {loan.Key}.");
        if (Faults(loan.Key, import).ToArray() is { Length: > 0 } faults)
            return Refuse(Codes.Validation, $"This loan cannot be imported: {faults[0]}").Because(faults);
        return CostFault(import) ?? Taken(loan, import, meta, isCapped);
    }

    /// <summary>The contract was signed elsewhere, so no cap of this project may lower its interest.</summary>
    private static Refusal? CostFault(Import import)
    {
        var application = import.Application;
        var signed = new LoanContract(import.Terms.AfterPayout(), application.Amount, application.Duration);
        return CostCap.Needed(signed, import.DisbursedOn) is { } needed
            ? Refusal.Invalid("rate", $"The interest of this loan is above the project's limit for interest and "
                + $"penalties, which is {import.Terms.TotalCostCap} %. Raise that limit to at least {needed} %.")
            : null;
    }

    internal static Decision<ILoanEvent> Taken(Loan loan, Import import, EventMeta meta, bool isCapped = true)
    {
        var opening = StatedInstalment.Fits(import.Terms, import.Application.Duration, import.Opening)
            ? import.Opening
            : import.Opening with { Instalment = null };
        if (import.Application.DueDates?.For(import.Terms) is not { MovesPeriods: true })
            opening = opening with { MovesPeriods = false, SkipsDaysOff = false };
        var contract = ContractOf(import.Application, import.Terms, opening);
        var isPartlyPaid = ImportedAccount.IsOldestPartlyPaid(contract, import.DisbursedOn, opening);
        // Only the earlier rules leave interest that was added to the balance out of the cap.
        contract = isCapped ? ImportedAccount.WithCapsUsed(contract, import) : contract with { HasEarlierRules = true };
        var account = LoanAccount.Open(contract with { KeepsInstalments = isPartlyPaid }, import.DisbursedOn);
        var imported = new LoanImported(
            meta,
            loan.Key,
            import.Application,
            import.Terms,
            import.DisbursedOn,
            opening,
            account.EndsOn,
            account.Outstanding
        )
        {
            KeepsInstalments = isPartlyPaid,
            CostBefore = contract.CostBefore,
            PenaltiesBefore = contract.PenaltiesBefore,
            HasPresentRules = true,
        };
        var days = account.ArrearsOn(opening.On).DaysPastDue;
        return days > import.Terms.DefaultAfterDays
            ? Accept<ILoanEvent>(
                imported,
                new LoanDefaulted(meta, loan.Key, opening.On, days, account.OutstandingPrincipal)
            )
            : Accept<ILoanEvent>(imported);
    }

    /// <summary>What is wrong with the loan, field by field.</summary>
    public static IEnumerable<RefusalReason> Faults(LoanKey key, Import import)
    {
        var (application, opening, currency) = (import.Application, import.Opening, import.Application.Amount.Currency);
        Money[] parts =
        [
            opening.Principal, opening.Interest, opening.Fee, opening.Penalty,
            import.InterestPaid ?? Money.Zero(currency), import.PenaltiesPaid ?? Money.Zero(currency),
        ];
        if (key.Value.Length > Ids.KeyLengthMax)
            yield return new("loanKey", $"at most {Ids.KeyLengthMax} characters.");
        if (!Ids.IsValid(application.LoanRef))
            yield return new("loanRef", "not an id.");
        if (!application.SubjectDid.StartsWith("did:", StringComparison.Ordinal))
            yield return new("subjectDid", "not a DID.");
        if (!application.Amount.IsPositive)
            yield return new("amount", "more than zero.");
        if (application.Duration is < 1 or > LoanTerms.DurationMax)
            yield return new("instalments", $"1 to {LoanTerms.DurationMax}.");
        else if (opening.Instalments < 1 || opening.Instalments > application.Duration)
            yield return new("instalmentsLeft", $"1 to {application.Duration}, as many as the loan has.");
        foreach (var problem in import.Terms.Problems(currency, application.Duration))
            yield return problem;
        DateOnly[] days = [import.DisbursedOn, opening.On, opening.NextDueOn];
        if (!days.All(Calendar.IsBusinessDate))
            yield return new("dates", "business is done from 2000 to 2199.");
        if (import.DisbursedOn > opening.On)
            yield return new("paidOutOn", "not after the day of the balance.");
        if (opening.NextDueOn <= import.DisbursedOn)
            yield return new("nextDueOn", "after the loan was paid out.");
        if (Array.Exists(parts, part => part.Currency != currency || part.IsNegative))
            yield return new("balance", $"amounts in {currency.Code} that are not negative.");
        else if (!opening.Total.IsPositive)
            yield return new("balance", "nothing is owed any more.");
        else if (opening.Principal > PrincipalMax(import))
            yield return new("principal", $"{opening.Principal} is owed of a loan of {application.Amount}.");
    }

    /// <summary>
    /// Only interest that was added to the balance makes it more than was lent, and the cap limits that.
    /// </summary>
    private static Money PrincipalMax(Import import)
    {
        var contract = ContractOf(import.Application, import.Terms, import.Opening);
        return import.Terms.GraceMode == GraceMode.Capitalise && import.Terms.InterestGrace > 0
            ? contract.Amount + contract.CostMax
            : contract.Amount;
    }
}
