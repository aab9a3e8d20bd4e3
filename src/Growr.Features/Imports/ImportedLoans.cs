using Growr.Actors.Lending;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>A row of a list of loans, and what becomes of it.</summary>
/// <param name="Import">Brings the loan; null for a row that is none.</param>
/// <param name="Loan">By what it is known again; null as above.</param>
internal sealed record ReadRow(LoanCommands.Import? Import, ImportedLoan? Loan)
{
    public required LoanImportRow Shown { get; set; }

    public void Refuse(ImportFault reason, LoanKey? other = null) =>
        Shown = new(Shown.Line, Shown.Sheet, LoanOutcomeOfImport.Refused) { Reason = reason, OtherLoanKey = other };
}

/// <summary>By what an imported loan is known again.</summary>
/// <param name="Key">Made of its number, or else of borrower, day and amount.</param>
/// <param name="Borrower">Null for somebody who has erased the credit record since.</param>
/// <param name="Project">Its project.</param>
/// <param name="Amount">What was lent.</param>
/// <param name="PaidOutOn">When the borrower got the money.</param>
internal sealed record ImportedLoan(
    LoanKey Key,
    PersonEntry? Borrower,
    ProjectKey Project,
    Money Amount,
    DateOnly PaidOutOn
)
{
    /// <summary>Whether both are one loan by all but their keys.</summary>
    public bool IsLike(ImportedLoan other) =>
        (Project, Amount, PaidOutOn) == (other.Project, other.Amount, other.PaidOutOn)
        && (Borrower is null || other.Borrower is null || Borrower.Id == other.Borrower.Id);

    public override string ToString() => Borrower is null
        ? $"a loan of {Amount} that was paid out on {ValueDate.Text(PaidOutOn)}"
        : $"the loan of {Amount} to {Borrower.Name}, paid out on {ValueDate.Text(PaidOutOn)}";
}

/// <summary>
/// The loans that an organization has imported before. A list that comes again with other numbers, or with numbers for
/// the first time, must not bring them twice.
/// </summary>
internal sealed class ImportedLoans(IReadOnlyCollection<ImportedLoan> loans)
{
    private readonly Dictionary<LoanKey, ImportedLoan> _byKey = loans.ToDictionary(loan => loan.Key);
    private readonly ILookup<(ActorId?, ProjectKey), ImportedLoan> _byBorrower = loans.ToLookup(loan =>
        (loan.Borrower?.Id, loan.Project)
    );

    /// <summary>Those that have the key or the borrower of a row. The lists must be linked.</summary>
    public static async Task<ImportedLoans> OfAsync(IndexedPeople index, People accounts, IEnumerable<ReadRow> rows)
    {
        var listed = rows.Select(row => row.Loan).OfType<ImportedLoan>().ToList();
        var loans = index.RowsOf(Tables.Loans, new(), listed.Select(one => one.Borrower!.Id))
            .UnionBy(index.Lists.LoansOf(listed.Select(one => one.Key)).Values, loan => loan.Key)
            .Where(loan => loan.IsImported).OrderBy(loan => loan.Id, StringComparer.Ordinal).ToList();
        var people = await accounts.BorrowersAsync(index.Lists.Tenant, loans.Select(loan => loan.UserDid));
        return new ImportedLoans(
            loans.ConvertAll(loan => new ImportedLoan(
                loan.Key,
                people.GetValueOrDefault(loan.UserDid),
                loan.ProjectKey,
                loan.ContractAmount,
                loan.AppliedOn
            ))
        );
    }

    /// <summary>Finds the rows of a list that are here already.</summary>
    public void Compare(IReadOnlyCollection<ReadRow> rows)
    {
        var listed = rows.Select(row => row.Loan).OfType<ImportedLoan>().ToDictionary(loan => loan.Key);
        foreach (var row in rows)
            if (row.Loan is { } loan)
                Compare(row, loan, listed);
    }

    private void Compare(ReadRow row, ImportedLoan loan, Dictionary<LoanKey, ImportedLoan> listed)
    {
        var number = row.Shown.Reference;
        if (_byKey.TryGetValue(loan.Key, out var known))
        {
            if (known.IsLike(loan))
                row.Shown = row.Shown with { Outcome = LoanOutcomeOfImport.Known };
            else
                row.Refuse(
                    Duplicate(
                        number is null
                            ? $"This looks like {known}. If it is another loan, give it a number, for example \"B-1\"."
                            : $"{TypedText.Quoted(number)} is the number of {known}. If this is another loan, give it "
                                + $"another number, for example \"B-{number}\"."
                    ),
                    known.Key
                );
            return;
        }
        // What has a row of its own in this list is not this loan.
        var others = _byBorrower[(loan.Borrower!.Id, loan.Project)]
            .Where(other => listed.GetValueOrDefault(other.Key)?.IsLike(other) != true)
            .ToList();
        if (others.Find(loan.IsLike) is { } same)
            row.Refuse(
                Duplicate(
                    $"This is here already as {same}, imported with another number or without one. If it is another "
                        + "loan, send a list that has both, the first one as it was."
                ),
                same.Key
            );
        else if (others is [var other, ..])
            row.Shown = row.Shown with
            {
                Warning = (
                    $"There is already {other}. Take this row out if it is the same loan. " + row.Shown.Warning
                ).TrimEnd(),
                OtherLoanKey = other.Key,
            };

        ImportFault Duplicate(string message) => new(Codes.Duplicate, "number", number ?? "", message);
    }
}
