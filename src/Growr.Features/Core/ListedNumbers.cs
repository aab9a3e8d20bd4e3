using Growr.Actors.Tenancy;

namespace Growr.Features.Core;

/// <summary>Checks the numbers of bank accounts, branches and purposes that a caller gives.</summary>
internal static class ListedNumbers
{
    /// <summary>The bank account of new money, as events store it.</summary>
    /// <param name="call">The call.</param>
    /// <param name="named">What the caller has given.</param>
    /// <param name="isAtBank">False for money that takes another way.</param>
    /// <param name="entity">Gets the command. A repeat passes, although the accounts may have changed since.</param>
    /// <param name="field">The argument.</param>
    /// <exception cref="RefusedError">VALIDATION, NOT_FOUND.</exception>
    public static async Task<int?> BankAccountAsync(
        this Call call, int? named, bool isAtBank, EntityId entity, string field = "bankAccount")
    {
        var accounts = call.Organization.BankList();
        return accounts.BankFault(named, isAtBank, field) is { } fault
            && !await call.Node.Entities.HasDone(entity, call.Command)
            ? throw new RefusedError(fault)
            : accounts.BankAccountOf(named, isAtBank);
    }

    /// <summary>The bank account that is read, which can be a closed one.</summary>
    /// <exception cref="RefusedError">VALIDATION, NOT_FOUND.</exception>
    public static int? ReadBankAccount(this Organization lender, int? named, bool isAtBank)
    {
        var accounts = lender.BankList();
        return !(isAtBank && accounts.Find(named) is not null)
            && accounts.BankFault(named, isAtBank, "bankAccount") is { } fault
            ? throw new RefusedError(fault)
            : accounts.BankAccountOf(named, isAtBank);
    }

    /// <summary>The branch to which a list is narrowed, which can be a closed one; null for all.</summary>
    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public static int? ReadBranch(this Call call, int? branch) =>
        branch is null or OfficeLists.HeadOffice || call.Organization.BranchList().Find(branch) is not null
            ? branch
            : throw new RefusedError(NamedList.Unknown("branch"));

    /// <exception cref="RefusedError">VALIDATION, NOT_FOUND.</exception>
    public static void RequireOpenBranch(this Call call, int branch)
    {
        if (branch != OfficeLists.HeadOffice
            && call.Organization.BranchList().ChoiceFault(branch, "branch") is { } fault)
            throw new RefusedError(fault);
    }
}
