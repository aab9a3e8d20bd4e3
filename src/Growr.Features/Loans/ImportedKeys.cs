using Growr.Actors.Lending;
using Growr.Features.Accounts;

namespace Growr.Features.Loans;

/// <summary>
/// The key of an imported loan is derived from its name, so a list that is sent again adds nothing. The name is its
/// number, or else its borrower, day and amount. An import that was taken back passes its name on.
/// </summary>
internal static class ImportedKeys
{
    private const string Purpose = "imported loan";

    /// <summary>Null for what cannot be a number.</summary>
    public static string? NameOf(string? number) =>
        Reference.Canonical(number ?? "") is { Length: > 0 and <= LoanLookup.ImportedNumberLengthMax } text
            ? $"number:{text}"
            : null;

    public static string NameOf(ActorId borrower, DateOnly paidOutOn, Money amount) =>
        $"{borrower}/{paidOutOn:yyyyMMdd}/{amount.MinorUnits}";

    public static string NameAfter(LoanKey takenBack) => $"after:{takenBack}";

    /// <summary>A move cannot carry the name of an erased borrower's loan, which is known by these figures instead.
    /// </summary>
    public static string FiguresOf(ProjectKey project, DateOnly paidOutOn, Money amount, LoanOpening opening) =>
        $"{Purpose}\0{project}/{paidOutOn.DayNumber}/{amount.MinorUnits}/{opening.Principal.MinorUnits}";

    public static LoanKey KeyOf(OrganizationKeys keys, TenantId tenant, string name, string? figures = null)
    {
        var key = keys.CarriedId(Purpose, new(tenant.Value), new(name));
        var isNewName = figures is not null && key == keys.MadeBy(Purpose, new(tenant.Value), new(name));
        return new(isNewName ? keys.Carried(figures!, () => key) : key);
    }

    public static void Carry(Carrying carrying)
    {
        var takenBack = carrying.Data.Events<LoanEvents.ImportTakenBack>()
            .Select(stored => stored.Event.LoanKey).ToHashSet();
        foreach (var key in takenBack)
            KeyOf(carrying.Keys, carrying.Tenant, NameAfter(key));
        foreach (var (_, loan) in carrying.Data.Events<LoanEvents.LoanImported>())
        {
            var figures =
                FiguresOf(loan.Application.ProjectKey, loan.DisbursedOn, loan.Application.Amount, loan.Opening);
            if (NameOf(carrying, loan) is { } name)
                KeyOf(carrying.Keys, carrying.Tenant, name);
            else if (!takenBack.Contains(loan.LoanKey))
                carrying.Keys.Carried(figures, () => loan.LoanKey.Value);
        }
    }

    private static string? NameOf(Carrying carrying, LoanEvents.LoanImported loan)
    {
        if (loan.Application.Reference is { } box && NameOf(BorrowerTexts.Opened(carrying, box)) is { } numbered)
            return numbered;
        var borrowers = carrying.Data.Tables.Rows(
            """SELECT "UserId" FROM subjects WHERE "Hash" = @p1 AND "UserId" IS NOT NULL""", row => row.GetString(0),
            Subjects.HashOf(carrying.Before, carrying.Tenant, loan.Application.SubjectDid));
        return borrowers is [var borrower] ? NameOf(new(borrower), loan.DisbursedOn, loan.Application.Amount) : null;
    }
}
