using Growr.Actors.Tenancy;
using Growr.Features.Accounting;

namespace Growr.Features.Exports;

/// <summary>The columns that an export has only if its organization uses what they show.</summary>
internal sealed class OfficeColumns(Organization lender)
{
    public const string Branch = "Branch", BankAccount = "Bank account", Purpose = "Purpose";

    private readonly NamedList _branches = lender.BranchList(), _purposes = lender.PurposeList();

    /// <summary>The headings of the optional columns that an export lacks.</summary>
    public static IEnumerable<string> Unused(OptionalColumns used) =>
    [
        .. used.HasFlag(OptionalColumns.Branch) ? [] : (string[])[Branch],
        .. used.HasFlag(OptionalColumns.BankAccount) ? [] : (string[])[BankAccount],
        .. used.HasFlag(OptionalColumns.Purpose) ? [] : (string[])[Purpose],
    ];

    public string? BranchOf(int number) => _branches.Find(number)?.Name;

    public string? PurposeOf(int? number) => _purposes.Find(number)?.Name;

    /// <summary>The number that the journal has; null for money that took another way.</summary>
    public static int? BankAccountOf(int? stored, bool isAtBank) =>
        isAtBank ? stored ?? OfficeLists.FirstBankAccount : null;
}
