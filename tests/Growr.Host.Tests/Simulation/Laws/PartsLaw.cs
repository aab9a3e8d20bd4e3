using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Guarantees;
using Growr.Features.Reports;
using Growr.Features.Sheets;

namespace Growr.Host.Tests.Simulation;

/// <summary>Parts add up: every division of an amount or a limit equals the whole.</summary>
internal static class PartsLaw
{
    private static readonly string[] PaymentParts = ["Principal", "Interest", "Fees", "Penalties", "Deposit", "Credit"];

    public static async Task LoansAsync(Play play, Office office)
    {
        foreach (var borrower in play.Borrowers)
        {
            var loan = await office.LoanAsync(borrower);
            // A refund of money that has bounced since is owed beside the instalments.
            if (loan.IsRunning() && loan.Returns.IsEmpty)
                Same($"{borrower.Name}'s instalments", loan.OutstandingAmount.Units(),
                    loan.Schedule.Select(line => line.Unpaid().Units()));
            if (loan is { Opening: null, Disbursement: not null })
                Payout(borrower, loan);
            if (loan.Disbursement is not null && borrower.Guarantors is not [])
                await GuaranteesAsync(play, office, borrower, loan);
        }
    }

    public static async Task ExportsAsync(Office office, DateOnly from, DateOnly until)
    {
        foreach (var row in await office.RowsAsync("payments", from, until))
            if (row.Counts && row["Direction"] is "REPAYMENT")
                Same($"the parts of a repayment of {row.On:O}", row.Amount(), PaymentParts.Select(row.Amount));
        foreach (var entry in (await office.RowsAsync("journal", from, until)).GroupBy(row => row["Entry"]))
            Same($"the debits of \"{entry.First()["Text"]}\"", entry.Sum(row => row.Amount("Credit")),
                entry.Select(row => row.Amount("Debit")));
    }

    public static async Task BranchesAsync(Play play, Office office)
    {
        if (!play.HasBranches)
            return;
        var whole = await ReadAsync(branch: null);
        var parts = await Task.WhenAll(BranchMoves.Branches.Select(branch => ReadAsync(branch)));
        foreach (var name in parts.Append(whole).SelectMany(figures => figures.Keys).Distinct())
            Same($"the branches' {name}", whole.GetValueOrDefault(name),
                parts.Select(figures => figures.GetValueOrDefault(name)));

        async Task<Figures> ReadAsync(int? branch)
        {
            var report = (await office.AskAsync(new GetPeriodReport(Story.Start, play.Today, branch))).Currencies[0];
            var owed = (await office.AskAsync(new GetLendingFigures(Branch: branch)))[0].OutstandingPrincipal.Units();
            Same($"the loans of branch {branch}", report.Balance(LedgerAccount.Loans), [owed]);
            return Figures.OfAccounts(report);
        }
    }

    private static void Payout(Borrower borrower, LoanView loan)
    {
        var fee = loan.Terms.FeeMode == FeeMode.Deduct ? loan.DisbursementFee.Units() : 0;
        Same($"{borrower.Name}'s payout and deductions", loan.ContractAmount.Units(),
            [loan.PayoutAmount.Units(), fee, .. (loan.Charges ?? []).Select(charge => charge.Amount.Units())]);
    }

    private static async Task GuaranteesAsync(Play play, Office office, Borrower borrower, LoanView loan)
    {
        var all = (await office.AskAsync(new GetLoanSecurity(loan.Key)))!.Guarantees;
        var claims = all.Sum(one => one.Figures.Claim.Units());
        Same($"the claims on {borrower.Name}", loan.GuarantorClaims?.Units() ?? 0, [claims]);
        Same($"the refunds from {borrower.Name}'s credit", Math.Min(claims, loan.CreditBalance.Units()),
            all.Select(one => one.Figures.Refund.Units()));
        if (!all.All(one => one.IsPledged))
            return;
        Same($"the pledges for {borrower.Name}", loan.ContractAmount.Units(),
            all.Select(one => one.Figures.Amount.Units()));
        var overdue = loan.Schedule.Where(line => line.Due < play.Today).Sum(line => line.Unpaid().Units());
        if (loan is { Status: LoanStatus.Disbursed, DaysPastDue: > 0 } && play.World.Holidays.Count == 0
            && all.All(one => one is { Status: GuaranteeStatus.Running, Figures.Paid.IsZero: true }))
            Same($"the shares of {borrower.Name}'s arrears", Math.Min(overdue, loan.ContractAmount.Units()),
                all.Select(one => one.Figures.Overdue.Units()));
        foreach (var guarantor in borrower.Guarantors)
            await RoomAsync(office, guarantor);
    }

    private static async Task RoomAsync(Office office, Guarantor guarantor)
    {
        var member = guarantor.Person[office].Caller;
        var given = await office.AskAsync(new ListGuarantees(), member);
        var binding = given.Where(one => one.Status is GuaranteeStatus.Signed or GuaranteeStatus.Running);
        var limit = await office.AskAsync(new GetGuaranteeLimit(), member);
        Same("the used and the free part of a limit", limit.Amount!.Value.Units(),
            [limit.Free!.Value.Units(), .. binding.Select(one => one.Figures.Exposure.Units())]);
        if (await office.AskAsync(new ListPledges(), member) is [{ Total: { } total, Free: { } free }]
            && given.All(one => one.Status == GuaranteeStatus.Running))
            Same("the used and the free part of a pledge", total.Units(),
                [free.Units(), .. given.Select(one => one.Figures.Amount.Units())]);
    }

    private static void Same(string what, decimal whole, IEnumerable<decimal> parts)
    {
        if (parts.Sum() is var sum && sum != whole)
            FailedCheckException.ThrowIfAny("parts", [$"{what} add up to {sum:N2} instead of {whole:N2}"]);
    }
}
