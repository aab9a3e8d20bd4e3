using Growr.Actors.Statements;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>Finds the loan of a row by its number, or else as its borrower's only running imported one.</summary>
internal sealed class ListedLoans(
    LoanNumbers numbers, BorrowerSearch members, Func<PersonEntry, List<NamedLoan>> importedAndOwed)
{
    public BorrowerSearch Members => members;

    public (NamedLoan? Loan, ImportFault? Fault) Find(ListRow row) => numbers.Find(row, members) switch
    {
        (_, { } loan, _) => (loan, null),
        ({ } borrower, _, _) => importedAndOwed(borrower) is [var only]
            ? (only, null)
            : (null, new(Codes.NotFound, "loan", "",
                $"{borrower.Name} has no single imported loan that is running. Give the loan number.")),
        var (_, _, fault) => (null, fault),
    };
}
