using Growr.Actors.Common;
using Growr.Actors.Funding;

namespace Growr.Actors.Accounting;

/// <summary>The postings of capital that comes and goes.</summary>
public static class CapitalPostings
{
    /// <param name="project">Whose capital it is.</param>
    /// <param name="rows">All movements of it.</param>
    /// <param name="equityFrom">Own capital of earlier days is posted as a liability, as release 1.2.0 did.</param>
    public static IEnumerable<Posting> Of(
        ProjectKey project, IReadOnlyCollection<FundingRowView> rows, DateOnly equityFrom = default)
    {
        var takenBack = rows.Select(row => row.Row.Reverts).OfType<FundingKey>().ToHashSet();
        foreach (var (row, status) in rows.Select(view => (view.Row, view.Status)))
        {
            // What was announced does not count yet; what was never valid never did.
            if (
                status == FundingRowStatus.Detected
                || (status == FundingRowStatus.Reverted && !takenBack.Contains(row.Key))
            )
                continue;
            var isIncoming = row.PaymentType == FundingDirection.Incoming;
            var (money, isReversal) = (isIncoming ? row.Amount : -row.Amount, row.Reverts is not null);
            var tax = (isIncoming ? row.WithheldTax : -row.WithheldTax) ?? Money.Zero(money.Currency);
            yield return Posting.Of(
                row.ValueDate,
                isReversal ? $"Taken back: {TextOf(row.Kind, !isIncoming)}" : TextOf(row.Kind, isIncoming),
                row.Key.Value,
                new PostingLine(LedgerAccount.Of(row.FundingNetwork, row.BankAccount), money - tax),
                new PostingLine(LedgerAccount.TaxOwed, tax),
                new PostingLine(AccountOf(row, status, IsOwn(row) && row.ValueDate >= equityFrom), -money)
            ) with
            {
                ProjectKey = project,
                Reference = row.Proof,
            };
        }
    }

    /// <summary>Risk deposits that cover loans that were written off; below zero, that no longer have to.</summary>
    public static Posting OfDepositsUsed(ProjectKey project, string document, DateOnly on, Money amount) =>
        Posting.Of(
            on,
            amount.IsPositive ? "Risk deposits used for losses" : "Risk deposits no longer needed for losses",
            document,
            new PostingLine(LedgerAccount.Deposits, amount),
            new PostingLine(LedgerAccount.Recoveries, -amount)
        ) with
        {
            ProjectKey = project,
        };

    /// <summary>Junior capital without a contract is the organization's own.</summary>
    public static bool IsOwn(FundingRow row) => row.IsOwn();

    private static LedgerAccount AccountOf(FundingRow row, FundingRowStatus status, bool isEquity) =>
        row.FundingId is null || status == FundingRowStatus.Unmatched
            ? LedgerAccount.Unassigned
            : row.Kind switch
            {
                FundingKind.Donation => LedgerAccount.Donations,
                FundingKind.Yield => isEquity ? LedgerAccount.Drawings : LedgerAccount.Yield,
                _ when row.OfImportedLoans => LedgerAccount.Opening,
                _ => isEquity ? LedgerAccount.OwnCapital : LedgerAccount.Capital,
            };

    private static string TextOf(FundingKind kind, bool isIncoming) =>
        kind switch
        {
            FundingKind.Donation => "Donation",
            FundingKind.Yield => "Yield paid",
            _ => isIncoming ? "Capital received" : "Capital given back",
        };
}
