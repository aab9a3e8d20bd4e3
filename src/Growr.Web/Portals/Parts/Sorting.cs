namespace Growr.Web.Portals.Parts;

/// <summary>The order of a list, as its address has it: <c>sort=Amount</c>, or <c>sort=-Amount</c> downwards.</summary>
/// <param name="By">A value of the use case's order, such as <c>LoanOrder.Amount</c>.</param>
/// <param name="IsDown">True if the largest or newest comes first.</param>
public sealed record Sorting(Enum By, bool IsDown = false)
{
    public override string ToString() => $"{(IsDown ? "-" : "")}{By}";

    /// <summary>The order that the address asks for; this one if it names none of its kind.</summary>
    internal Sorting OrAskedIn(Visit visit) =>
        Enum.GetValues(By.GetType()).Cast<Enum>().SelectMany(by => (Sorting[])[new(by), new(by, IsDown: true)])
            .FirstOrDefault(one => $"{one}" == visit.Asked("sort"), this);
}
