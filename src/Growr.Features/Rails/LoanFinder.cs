using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Lending;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;
using Growr.Features.Registers;

namespace Growr.Features.Rails;

/// <summary>
/// Finds the loan that money is for: by its code; without a good code by the number of a loan, a member or a phone that
/// was typed as the account; by the payer's own number if the account says nothing else. It never chooses between two
/// loans.
/// </summary>
internal sealed class LoanFinder(GrowrNode node, PeopleIndex index, LoanLookup lookup, Guarantors guarantors)
{
    /// <returns>Without a doubt the loan; with one a likely loan, or none.</returns>
    public async Task<(LoanView? Loan, ArrivalDoubt? Doubt)> FindAsync(
        TenantId tenant, ArrivalFacts facts, Payer? payer, ExpectedView? expected)
    {
        if (expected is not null)
        {
            var loan = (await node.Lending.Find(tenant, expected.Facts.LoanKey, null))!;
            var guarantee = expected.Facts.Guarantee;
            // What the loan no longer needs of a guarantor's money is her credit.
            if (!IsBeingRepaid(loan) && (guarantee is null || loan.StartDate is null))
                return (loan, ArrivalDoubt.NoOpenLoan);
            // Relatives pay for each other, so a good code counts from any phone.
            return facts.At <= expected.Until
                || IsOf(payer?.Phone, (await guarantors.PersonAsync(loan, guarantee))?.Phone?.TrimStart('+'))
                    ? (loan, null)
                    : (loan, ArrivalDoubt.ExpiredCode);
        }
        return payer is null ? (null, ArrivalDoubt.UnknownPayer) : await ByAccountAsync(tenant, payer);
    }

    public static bool IsBeingRepaid(LoanView loan) =>
        loan.Status is LoanStatus.Disbursed or LoanStatus.Defaulted
        || (loan.Status == LoanStatus.Repaid && loan.OwedToGuarantors().IsPositive);

    private async Task<(LoanView? Loan, ArrivalDoubt? Doubt)> ByAccountAsync(TenantId tenant, Payer payer)
    {
        var people = await index.OfAsync(tenant);
        var (typed, phone) =
            (Reference.Canonical(payer.Reference), Contact.Phone(payer.Reference, node.CountryOf(tenant)));
        // The digits of a national ID can pass for the number of a landline.
        var isPhone = phone is not null && TypedPhone.IsMobile(phone.Value);
        var named = people.WithContact(phone?.Value ?? "").Union(people.WithNumber(typed)).Where(IsBorrower).ToList();
        var numbered = lookup.ImportedKeyOf(tenant, payer.Reference) is { } key
            ? await node.Lending.Find(tenant, key, null)
            : null;
        if (numbered is null && named is [])
        {
            // Somebody who has typed another's number does not mean their own loan, also if that is nobody's here.
            if (isPhone)
                return (null, ArrivalDoubt.UnknownPayer);
            // A mask fits strangers too, so it only suggests a loan.
            if (Paying() is not { } own)
                return (Masked() is [var likely] ? (await LoanOfAsync(tenant, likely.Id)).Loan : null,
                    ArrivalDoubt.UnknownPayer);
            return Doubted(await LoanOfAsync(tenant, own.Id), !MeansOwnLoan(payer.Reference, own.Name));
        }
        var meant = numbered is null ? named[0].Id : (await lookup.BorrowerOfAsync(tenant, numbered))?.Id;
        // From another borrower, bare digits may be anything, such as the number of an instalment.
        var isUnclear = named.Exists(one => one.Id != meant)
            || (!isPhone && typed.All(char.IsAsciiDigit) && Paying() is { } other && other.Id != meant);
        return Doubted(
            numbered is null ? await LoanOfAsync(tenant, named[0].Id)
            : (numbered, IsBeingRepaid(numbered) ? null : ArrivalDoubt.NoOpenLoan), isUnclear);

        PersonEntry? Paying() => (payer.Phone?.Length == 2 * SHA256.HashSizeInBytes
            ? people.WithPhoneHash(payer.Phone)
            : people.WithContact($"+{payer.Phone?.TrimStart('+')}")).Find(IsBorrower);

        List<PersonEntry> Masked() => MaskOf(payer.Phone) is var (_, last)
            ? people.WithLastDigits(last).FindAll(one => IsBorrower(one) && IsOf(payer.Phone, one.Digits))
            : [];

        static bool IsBorrower(PersonEntry person) => person.Type == UserType.Borrower;

        static (LoanView?, ArrivalDoubt?) Doubted((LoanView? Loan, ArrivalDoubt? Doubt) found, bool isUnclear) =>
            (found.Loan, found.Doubt ?? (isUnclear ? ArrivalDoubt.UnclearAccount : null));
    }

    private async Task<(LoanView? Loan, ArrivalDoubt? Doubt)> LoanOfAsync(TenantId tenant, ActorId borrower)
    {
        var loans = await lookup.LoansOfAsync(tenant, borrower);
        return loans.Where(IsBeingRepaid).ToList() switch
        {
            [var only] => (only, null),
            // An entry by hand of this very money may have paid the last loan off.
            [] => (loans.Where(loan => loan.Payments.Any()).MaxBy(loan => loan.StartDate), ArrivalDoubt.NoOpenLoan),
            [var first, ..] => (first, ArrivalDoubt.SeveralLoans),
        };
    }

    // Nothing, a code that the node does not know, the payer's name, or a word for a loan.
    private static bool MeansOwnLoan(string typed, string name) => PaybillCode.Read(typed) is not null
        || WordsOf(typed).All(word => LoanWords.Contains(word) || WordsOf(name).Contains(word));

    private static IEnumerable<string> WordsOf(string text) =>
        text.Split(' ', '-', '.', ',').Select(Reference.Canonical).Where(word => word.Length > 0);

    // M-Pesa gives the digits, their SHA-256, or the first and the last few.
    public static bool IsOf(string? reported, string? digits) => !string.IsNullOrEmpty(digits)
        && (reported?.Length == 2 * SHA256.HashSizeInBytes
            ? reported.Equals(Convert.ToHexString(SHA256.HashData(Encoding.ASCII.GetBytes(digits))),
                StringComparison.OrdinalIgnoreCase)
            : MaskOf(reported) is var (first, last)
                ? digits.StartsWith(first, StringComparison.Ordinal) && digits.EndsWith(last, StringComparison.Ordinal)
            : reported?.TrimStart('+') == digits);

    private static (string First, string Last)? MaskOf(string? reported) =>
        reported?.Split('*', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            is [var first, { Length: >= Term.DigitsMin } last]
            ? (first, last)
            : null;

    private static readonly string[] LoanWords =
        ["LOAN", "REPAYMENT", "MKOPO", "MAREJESHO", "PRET", "REMBOURSEMENT", "PRESTAMO"];
}
