using Growr.Actors.Common;

namespace Growr.Actors.Tenancy;

/// <summary>The rules of an organization's bank accounts, branches and purposes.</summary>
public static class OfficeLists
{
    /// <summary>The number of the first branch, to which everything belongs that was given to no other.</summary>
    public const int HeadOffice = 0;

    /// <summary>The number of the first bank account in the ledger. Events leave it out.</summary>
    public const int FirstBankAccount = 1020;

    public const int BranchesMax = 50, PurposesMax = 30;

    // The ledger has its wallets from 1030.
    private static readonly int[] OfBanks = [.. Enumerable.Range(FirstBankAccount, 10), .. Enumerable.Range(1040, 60)];
    private static readonly int[] OfBranches = [.. Enumerable.Range(HeadOffice, BranchesMax)];
    private static readonly int[] OfPurposes = [.. Enumerable.Range(1, PurposesMax)];

    public static NamedList BankList(this Organization lender) => new(lender.BankAccounts, OfBanks);

    public static NamedList BranchList(this Organization lender) => new(lender.Branches, OfBranches);

    public static NamedList PurposeList(this Organization lender) => new(lender.Purposes, OfPurposes);

    /// <summary>Why new money cannot go to the account that was named, or to none.</summary>
    /// <param name="accounts">Of the organization.</param>
    /// <param name="named">Null if the caller has named none.</param>
    /// <param name="isAtBank">False for money that takes another way.</param>
    /// <param name="field">The argument.</param>
    public static Refusal? BankFault(this NamedList accounts, int? named, bool isAtBank, string field) => named switch
    {
        not null when !isAtBank => Refusal.Invalid(field, "Leave this out: only money by bank has a bank account."),
        FirstBankAccount when accounts.Items.IsEmpty => null,
        { } number => accounts.ChoiceFault(number, field),
        _ => isAtBank && accounts.Open.Skip(1).Any()
            ? Refusal.Invalid(field, "You have several bank accounts. Choose the one whose statement has this money.")
            : null,
    };

    /// <summary>The account that is meant, as events store it.</summary>
    public static int? BankAccountOf(this NamedList accounts, int? named, bool isAtBank)
    {
        var number = named ?? (accounts.Open.ToList() is [var only] ? only.Number : FirstBankAccount);
        return isAtBank && number != FirstBankAccount ? number : null;
    }

    public static Refusal? FaultOf(Organization lender, OrganizationChange change) => change switch
    {
        OrganizationChange.SaveBankAccount { Item: var item } => lender.BankList().FaultOf(item)
            ?? (lender.BankList().After(item).All(account => account.IsClosed)
                ? Refusal.Invalid("isClosed", "One bank account must stay open.")
                : null),
        OrganizationChange.SaveBranch { Item: var item } => lender.BranchList().FaultOf(item)
            ?? (lender.BranchList().After(item)[0].IsClosed
                ? Refusal.Invalid("isClosed", "The first branch is the head office, and stays open.")
                : null),
        OrganizationChange.SavePurpose { Item: var item } => lender.PurposeList().FaultOf(item),
        _ => null,
    };
}
