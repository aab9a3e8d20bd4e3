using Growr.Actors.Common;

namespace Growr.Actors.Payments;

/// <summary>Money that is entered under a reference.</summary>
/// <param name="Reference">As it was typed.</param>
/// <param name="Amount">For a part, that of its whole transfer.</param>
/// <param name="On">The value date.</param>
/// <param name="IsAtBank">Only banks repeat references. Providers and networks give each payment its own.</param>
public sealed record ReferenceUse(string Reference, Money Amount, DateOnly On, bool IsAtBank)
{
    /// <summary>True if it explains money that a provider or wallet reports with this reference.</summary>
    public bool Counts { get; init; }

    /// <summary>True for a confirmed payment to a borrower or an investor.</summary>
    public bool IsPaidOut { get; init; }

    /// <summary>True once it has failed or was reversed.</summary>
    public bool IsVoid { get; init; }

    /// <summary>True for a payment that never counted. It does not keep other money from its reference.</summary>
    public bool HasFailed { get; init; }

    /// <summary>True for a part of a <see cref="JointTransfer"/>, which has rules of its own.</summary>
    public bool IsPart { get; init; }

    /// <summary>For capital: its project and source. One transfer can bring equal amounts for two of them.</summary>
    public (ProjectKey Project, string? Source)? Capital { get; init; }

    /// <summary>Why it cannot share its reference with other money, although a person says that it may.</summary>
    public Refusal? FaultBeside(IReadOnlyCollection<ReferenceUse> others)
    {
        var alike = others.Where(other => Common.Reference.IsSame(other.Reference, Reference)).ToList();
        if (!IsAtBank || alike.Exists(other => !other.IsAtBank))
            return Refusal.Invalid(Field, "Only payments by bank can share a reference.");
        return TwinFault(alike);
    }

    /// <summary>Refuses it if one of the others is the same money, entered once more.</summary>
    public Refusal? TwinFault(IEnumerable<ReferenceUse> others) => others.Any(IsTwinOf)
        ? new Refusal(Codes.Duplicate, $"{Amount} is already entered with this reference for {On:yyyy-MM-dd}. "
            + $"If that entry is wrong, reverse it first.")
        : null;

    private bool IsTwinOf(ReferenceUse other) => !other.IsVoid && other.Amount == Amount && other.On == On
        && Common.Reference.IsSame(other.Reference, Reference)
        && !(IsPart && other.IsPart) && (Capital is null || other.Capital is null || other.Capital == Capital);

    private const string Field = "reusesReference";
}
