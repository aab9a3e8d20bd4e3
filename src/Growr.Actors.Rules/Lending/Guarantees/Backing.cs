namespace Growr.Actors.Lending;

/// <summary>
/// A guarantor's money ends arrears, but says nothing about the borrower. So the loan keeps the risk that it had, like
/// a rescheduled one, until the borrower has paid three instalments in a row on time.
/// </summary>
internal static class Backing
{
    // A loan whose arrears a guarantor has paid never counts as repaid on time.

    public static bool IsAtRisk(LoanAccount account, DateOnly on) =>
        account is { BackedOn: not null, IsRepaid: false } && !(KeptOn(account) <= on);

    /// <summary>The due date of the third of these instalments; null without one.</summary>
    public static DateOnly? KeptOn(LoanAccount account)
    {
        if (account.BackedOn is null)
            return null;
        var backed = InstalmentsOf(account);
        var inRow = 0;
        foreach (var row in account.Instalments.Where(row => row.Total.IsPositive && row.DueOn > account.BackedOn))
        {
            var isOwn = !backed.Contains(row.Number) && Lateness.IsOnTime(account, row, Lateness.PaidOn(account, row));
            inRow = isOwn ? inRow + 1 : 0;
            if (inRow == LoanAccount.InstalmentsToCure)
                return row.DueOn;
        }
        return null;
    }

    /// <summary>The numbers of the instalments that have money of a guarantor.</summary>
    private static HashSet<int> InstalmentsOf(LoanAccount account) =>
    [
        .. PaymentsOf(account).SelectMany(payment => account.Allocations[payment.Payment].Lines)
            .Select(line => line.Instalment),
    ];

    /// <summary>The loan on the day of the last guarantor's payment, had no guarantor paid.</summary>
    public static LoanAccount Without(LoanAccount account) => PaymentsOf(account)
        .Aggregate(account.AsItWasOn(account.BackedOn!.Value), (rest, payment) => rest.Reverse(payment.Payment));

    private static IEnumerable<AccountFact.Repaid> PaymentsOf(LoanAccount account) =>
        account.Facts.OfType<AccountFact.Repaid>().Where(payment => payment.IsByGuarantor);
}
