using Growr.Actors.Statements;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>Finds the loan of a row by its number, or else as its borrower's only running imported one.</summary>
internal sealed class ListedLoans(
    List<ListedLoans.Entry> all, BorrowerSearch members, Func<string, LoanKey?> importedKeyOf)
{
    private readonly Dictionary<LoanKey, Entry> _byKey = all.ToDictionary(loan => loan.Key);
    private readonly LoanNumbers _numbers = new(all.ToDictionary(one => one.Key, one => one.Borrower), importedKeyOf);

    private readonly ILookup<ActorId, Entry> _byBorrower =
        all.Where(loan => loan.IsImportedAndOwed).ToLookup(loan => loan.Borrower.Id);

    public BorrowerSearch Members => members;

    public (Entry? Loan, ImportFault? Fault) Find(ListRow row) => _numbers.Find(row, members) switch
    {
        (_, { } key, _) => (_byKey[key], null),
        ({ } borrower, _, _) => _byBorrower[borrower.Id].ToList() is [var only]
            ? (only, null)
            : (null, new(Codes.NotFound, "loan", "",
                $"{borrower.Name} has no single imported loan that is running. Give the loan number.")),
        var (_, _, fault) => (null, fault),
    };

    /// <summary>A loan, with the day of its payout or else of its application.</summary>
    internal sealed record Entry(LoanKey Key, PersonEntry Borrower, Money Amount, DateOnly On, bool IsImportedAndOwed);
}
