using Growr.Actors.Accounting;
using Growr.Features.MemberFiles;
using Growr.Features.Registers;
using static Growr.Features.Exports.RegisterTables;

namespace Growr.Features.Exports;

/// <summary>What each posting has added to the tax and the premiums that are owed, and whom a premium insures.
/// </summary>
internal sealed class ChargesTable(Call call, ListReader lists, Func<ProjectKey, string> projectOf)
{
    private static readonly string[] OfFile = ["ID number", "Date of birth", "Gender"];

    private readonly ExportNames _names = ExportNames.Of(call, lists);
    private readonly OfficeColumns _office = new(call.Organization);

    // No API key reads members' files. Others always get the columns, or a closed month's would change with a setting.
    private bool ShowsFiles => call.Caller.Key is null;

    public ExportTable Of(IAsyncEnumerable<Posting> postings) => new ExportTable(
        "Charges",
        [
            "Date", "Text", "Loan", "Borrower", "Project", "Contract amount", "Tax", "Premium", "Currency", "Reference",
            .. ExportNames.NumberColumns, "Number of instalments", "Frequency", .. OfFile, OfficeColumns.Branch,
        ],
        RowsAsync(postings)).Without(ShowsFiles ? [] : OfFile);

    private async IAsyncEnumerable<IReadOnlyList<object?>> RowsAsync(IAsyncEnumerable<Posting> postings)
    {
        var charged = postings.Where(posting =>
            (Owed(posting, LedgerAccount.LoanTax), Owed(posting, LedgerAccount.Premiums)) is not (null, null));
        await foreach (var posting in _names.AlongAsync(charged, posting => posting.LoanKey))
        {
            var loan = posting.LoanKey is { } key ? (await _names.ViewsAsync([_names.LoanOf(key)]))[0] : null;
            var borrower = loan is null ? null : _names.BorrowerOf(loan.Key);
            var premium = Owed(posting, LedgerAccount.Premiums);
            var insured = premium is null ? null : await DetailsAsync(borrower);
            yield return
            [
                posting.On, posting.Text, loan?.Key.Value, borrower?.Name,
                loan is null ? null : projectOf(loan.ProjectKey), loan?.ContractAmount,
                Owed(posting, LedgerAccount.LoanTax), premium, posting.Lines[0].Amount.Currency.Code, posting.Reference,
                .. _names.NumbersOf(posting.LoanKey), loan?.Duration,
                loan?.Terms is { } terms ? $"{terms.PeriodEvery} {CodeOf(terms.PeriodUnit)}" : null, insured?.IdNumber,
                insured?.BirthDate, insured?.Gender is { } gender ? CodeOf(gender) : null,
                _office.BranchOf(posting.Branch),
            ];
        }
    }

    private async Task<FileDetails?> DetailsAsync(PersonEntry? borrower) => borrower is not null && ShowsFiles
        ? (await call.Get<FileStore>().OpenAsync(FileRow.OwnId(borrower.Id)))?.Details
        : null;

    private static Money? Owed(Posting posting, LedgerAccount account) =>
        posting.Lines.Where(line => line.Account == account).Select(line => (Money?)-line.Amount).SingleOrDefault();
}
