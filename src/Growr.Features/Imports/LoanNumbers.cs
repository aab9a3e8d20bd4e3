using Growr.Actors.Statements;
using Growr.Features.Accounts;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>Finds the loan that a row names, by the number that it has here or had before its import.</summary>
/// <param name="asWritten">Gives the loans that have one of some numbers.</param>
internal sealed class LoanNumbers(Func<string[], List<NamedLoan>> asWritten)
{
    /// <summary>Whose money a row is, or why it is nobody's. All that the row has must fit one person.</summary>
    public (PersonEntry? Borrower, NamedLoan? Loan, ImportFault? Fault) Find(ListRow row, BorrowerSearch borrowers)
    {
        if (Cell.Of(row, "loan").DecimalsFault is { } spoilt)
            return (null, null, spoilt);
        var (member, nobody) = borrowers.Find(row);
        if (MemberList.Given(row, "loan") is not { } number || (nobody is not null && row.HasAny("member", "phone")))
            return (member, null, nobody);
        if (LoansOf(number, row.BareNumber("loan")) is not [{ Borrower: var owner } loan])
            return Fault($"No single loan has the number {TypedText.Quoted(number)}. Correct it, or give only the "
                + $"member number.");
        if (member is null)
            return borrowers.Checked(owner, "loan", number, MemberList.NameOf(row)).Fault is { } doubt
                ? (null, null, doubt)
                : (owner, loan, null);
        return member.Id == owner.Id
            ? (owner, loan, null)
            : Fault(new NameDoubt(Confirmation: null).Message(number, owner.Name, member.Name));

        (PersonEntry?, NamedLoan?, ImportFault?) Fault(string message) =>
            (null, null, new(Codes.NotFound, "loan", number, message));
    }

    private List<NamedLoan> LoansOf(string number, string bare)
    {
        var exact = asWritten([number]);
        if (exact is [] && bare is not "")
            return LoansOf(bare, "");
        // A spreadsheet turns 0012 into 12.
        return exact is [] && number.All(char.IsAsciiDigit)
            ? asWritten([.. Enumerable.Range(1, ZerosMax).Select(zeros => new string('0', zeros) + number)])
            : exact;
    }

    private const int ZerosMax = 12;
}
