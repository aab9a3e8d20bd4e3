using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Payments;
using Growr.Features.Reports;
using Growr.Node.Lists;

namespace Growr.Host.Tests.Simulation;

/// <summary>
/// All that was deducted for tax and insurance is owed, remitted or refunded. A project has paid what it would have
/// paid without any charges, so they are no part of its investors' results.
/// </summary>
internal static class ChargeCheck
{
    private const string Name = "tax and insurance";

    public static async Task RunAsync(Play play, Office office, PeriodFigures report)
    {
        var loans = (await Task.WhenAll(play.Borrowers.Select(office.LoanAsync)))
            .Where(loan => loan is { Disbursement: not null, Opening: null }).ToList();
        var shown = await office.AskAsync(new ListChargesOwed());
        foreach (var (kind, account) in Accounts)
        {
            var owed = loans.Sum(loan => Deducted(loan, kind)) - play.World.Remitted.GetValueOrDefault(kind);
            Same($"the account {account.Name}", -report.Balance(account), owed);
            Same($"what is owed for {kind}", shown.Where(sum => sum.Kind == kind).Sum(sum => sum.Amount.Units()), owed);
        }
        var node = office.Host.Gate.Node;
        var capital = await ProjectCapital.OfAsync(node, office.Tenant, office.Project);
        var moved = capital.OutlookOn(node.Journal, 0m.Kes().Currency, play.Today).Moved!;
        Same("what the project has paid out", moved.PaidOut.Units(), loans
            .Where(loan => loan.ProjectKey == office.Project)
            .Sum(loan => loan.ContractAmount.Units() - (loan.Terms.FeeMode == FeeMode.Deduct ? FeeOf(loan) : 0)));
    }

    private static (ChargeKind, LedgerAccount)[] Accounts =>
        [(ChargeKind.Tax, LedgerAccount.LoanTax), (ChargeKind.Insurance, LedgerAccount.Premiums)];

    private static decimal Deducted(LoanView loan, ChargeKind kind) =>
        (loan.Terms.Charges ?? []).Where(charge => charge.Kind == kind).Sum(charge => charge.Fixed?.Units()
            ?? Share(charge.Base == ChargeBase.Fee ? FeeOf(loan) : loan.ContractAmount.Units(), charge.Rate!.Value))
        - (kind == ChargeKind.Insurance ? loan.PremiumRefund?.Units() ?? 0 : 0);

    private static decimal FeeOf(LoanView loan) => Share(loan.ContractAmount.Units(), loan.Terms.DisbursementFeeRate);

    private static decimal Share(decimal amount, RateE4 rate) =>
        Math.Round(amount * rate.Value / 1_000_000, 2, MidpointRounding.AwayFromZero);

    private static void Same(string what, decimal shown, decimal real)
    {
        if (shown != real)
            throw new FailedCheckException(Name, $"{what} is {shown:N2} instead of {real:N2}");
    }
}
