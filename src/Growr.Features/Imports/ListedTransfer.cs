using Growr.Actors.Payments;
using Growr.Features.Statements;

namespace Growr.Features.Imports;

/// <summary>What a client says about the bank transfer that a list of repayments divides.</summary>
/// <param name="Proof">Its reference.</param>
/// <param name="On">Its value date.</param>
internal sealed record ListedTransfer(string Proof, DateOnly On)
{
    /// <summary>The money that came; null for the total that the transfer has already, or else the list's sum.
    /// </summary>
    public Money? Total { get; init; }

    /// <summary>Instalments until this day count as due. A payer often sends them a few days early.</summary>
    public DateOnly? DueBy { get; init; }

    /// <summary>The group that the list should cover; null for all groups of the members whom it names.</summary>
    public string? GroupId { get; init; }

    /// <summary>The branch whose members the list should cover, in place of a group.</summary>
    public int? Branch { get; init; }

    /// <inheritdoc cref="Payments.AddRepayment.BankAccount"/>
    public int? BankAccount { get; init; }

    /// <inheritdoc cref="Payments.AddRepayment.IsSeparate"/>
    public bool IsSeparate { get; init; }

    /// <inheritdoc cref="Payments.AddRepayment.ReusesReference"/>
    public bool ReusesReference { get; init; }

    public DateOnly LastDueOn => DueBy ?? Actors.Accounting.BookingCalendar.EndOfMonth(On);

    public EntityId ProofIn(TenantId tenant) => ProofIds.Of(tenant, $"{PaymentRail.Bank}", Proof);

    /// <exception cref="RefusedError">VALIDATION: a field is missing, or has another value than it takes.</exception>
    public static ListedTransfer Of(Func<string, string?> fields, Currency currency) => new(
        fields("proof")?.Trim() ?? "",
        ImportForm.Day(fields, "valueDate") ?? throw RefusedError.Invalid(
            "valueDate", "Give the day on which the money came, as the statement has it."))
    {
        Total = fields("transferTotal") is not { } typed ? null
            : TypedAmount.TryRead(typed, currency, out var total, out var problem) ? total
            : throw RefusedError.Invalid("transferTotal", problem),
        DueBy = ImportForm.Day(fields, "dueBy"),
        GroupId = fields("groupId") is { } id ? Input.Id(id, "groupId") : null,
        Branch = StatementForm.NumberIn(fields, "branch"),
        BankAccount = StatementForm.NumberIn(fields, "bankAccount"),
        IsSeparate = ImportForm.Flag(fields, "isSeparate"),
        ReusesReference = ImportForm.Flag(fields, "reusesReference"),
    };

    public Refusal? FaultOn(DateOnly today) => ProofIds.FaultOf(Proof) ?? ValueDates.Fault(On, today)
        ?? (Calendar.IsBusinessDate(On) ? null : ValueDate.Refused(ValueDate.OutOfRange(On)))
        ?? (DueBy < On
            ? Refusal.Invalid("dueBy", $"The money came on {On:yyyy-MM-dd}. Give that or a later day.")
            : null);
}
