using Growr.Actors.Statements;
using Growr.Features.Accounts;
using Growr.Features.Loans;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>Finds the loan that a row names, by the number that it has here or had before its import.</summary>
internal sealed class LoanNumbers(Dictionary<LoanKey, PersonEntry> owners, Func<string, LoanKey?> importedKeyOf)
{
    private readonly ILookup<string, LoanKey> _byShortNumber =
        owners.Keys.ToLookup(key => Reference.Canonical(ShortNumber.Of(key.Value)));

    /// <remarks>LIMIT: if any row names a loan, all loans of the organization are read.</remarks>
    public static LoanNumbers Of(IEnumerable<ListRow> rows, IndexedPeople index, LoanLookup lookup)
    {
        var loans = rows.Any(row => row.HasAny("loan")) ? index.Lists.Rows(Tables.Loans, new()) : [];
        return new(
            index.WithOwners(loans.FindAll(loan => loan.IsPaidOut || loan.IsImported))
                .Where(one => one.Borrower is not null).ToDictionary(one => one.Row.Key, one => one.Borrower!),
            number => lookup.ImportedKeyOf(index.Lists.Tenant, number));
    }

    /// <summary>Whose money a row is, or why it is nobody's. All that the row has must fit one person.</summary>
    public (PersonEntry? Borrower, LoanKey? Loan, ImportFault? Fault) Find(ListRow row, BorrowerSearch borrowers)
    {
        if (Cell.Of(row, "loan").DecimalsFault is { } spoilt)
            return (null, null, spoilt);
        var (member, nobody) = borrowers.Find(row);
        if (MemberList.Given(row, "loan") is not { } number || (nobody is not null && row.HasAny("member", "phone")))
            return (member, null, nobody);
        if (KeysOf(number) is not [var loan])
            return Fault($"No single loan has the number {TypedText.Quoted(number)}. Correct it, or give only the "
                + $"member number.");
        var (owner, name) = (owners[loan], MemberList.NameOf(row));
        return (member is not null ? member.Id == owner.Id : name is "" || MemberImports.IsSameName(owner.Name, name))
            ? (owner, loan, null)
            : Fault($"{TypedText.Quoted(number)} belongs to {owner.Name}, and the row names "
                + $"{TypedText.Quoted(member?.Name ?? name)}. Correct the one that is wrong.");

        (PersonEntry?, LoanKey?, ImportFault?) Fault(string message) =>
            (null, null, new(Codes.NotFound, "loan", number, message));
    }

    private List<LoanKey> KeysOf(string number)
    {
        var exact = KeysAsWritten(number).Distinct().ToList();
        // A spreadsheet turns 0012 into 12.
        return exact is [] && number.All(char.IsAsciiDigit)
            ? [.. Enumerable.Range(1, ZerosMax).SelectMany(zeros => KeysAsWritten(new string('0', zeros) + number))]
            : exact;
    }

    private IEnumerable<LoanKey> KeysAsWritten(string number) => _byShortNumber[Reference.Canonical(number)]
        .Concat(importedKeyOf(number) is { } key && owners.ContainsKey(key) ? [key] : []);

    private const int ZerosMax = 12;
}
