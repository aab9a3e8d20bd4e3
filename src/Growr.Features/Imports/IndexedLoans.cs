using Growr.Actors.Lending;
using Growr.Features.Loans;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>Looks up the loans that the rows of a list name. Those of erased people are left out.</summary>
internal sealed class IndexedLoans(IndexedPeople index, LoanLookup lookup)
{
    /// <summary>By their numbers here, or before their import.</summary>
    public List<NamedLoan> Numbered(string[] numbers) => Listed(RowsOf(numbers));

    /// <summary>The same, if they can be repaid.</summary>
    public List<NamedLoan> NumberedAndLent(string[] numbers) =>
        Listed(RowsOf(numbers).Where(loan => loan.IsPaidOut || loan.IsImported));

    public List<NamedLoan> ImportedAndOwed(PersonEntry borrower) =>
    [
        .. from loan in index.RowsOf(Tables.Loans, new(), [borrower.Id])
           where loan is { IsImported: true, Outstanding.IsPositive: true, Status: not LoanStatus.Cancelled }
           select Listed(loan, borrower),
    ];

    private IEnumerable<LoanEntry> RowsOf(string[] numbers)
    {
        var lists = index.Lists;
        var imported = numbers.Select(number => lookup.ImportedKeyOf(lists.Tenant, number)).OfType<LoanKey>();
        return numbers.Select(ShortNumber.KeyStartOf).OfType<string>()
            .SelectMany(start => lists.Rows(Tables.Loans, new RowQuery().Beginning("sought_key", start)))
            .UnionBy(lists.LoansOf(imported).Values, loan => loan.Key);
    }

    private List<NamedLoan> Listed(IEnumerable<LoanEntry> loans) =>
    [
        .. from one in index.WithOwners([.. loans])
           where one.Borrower is not null
           select Listed(one.Row, one.Borrower!),
    ];

    private static NamedLoan Listed(LoanEntry loan, PersonEntry borrower) =>
        new(loan.Key, borrower, loan.ContractAmount, loan.StartDate ?? loan.AppliedOn);
}
