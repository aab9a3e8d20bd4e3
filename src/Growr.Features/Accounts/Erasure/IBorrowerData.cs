namespace Growr.Features.Accounts;

/// <summary>What a feature keeps about borrowers outside the rows that are deleted with their accounts.</summary>
internal interface IBorrowerData
{
    /// <summary>Runs while the account and its links to loans still exist. It may be repeated.</summary>
    Task EraseAsync(User borrower);
}
