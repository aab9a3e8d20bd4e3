using System.Collections.Immutable;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Sheets;

/// <summary>
/// Stores what was paid at a meeting, not before its day. Booking follows, unless the sheet is WAITING. The same
/// amounts again change nothing, whoever sends them. Other amounts get CONFLICT, and are kept for an admin.
/// </summary>
/// <param name="Id">ID of the sheet.</param>
/// <param name="Lines">What each borrower has paid, in any order. A loan that is left out or has 0 gets no payment.
/// </param>
/// <param name="Total">The cash that was counted. It must equal the lines.</param>
[Needs(Act.CollectCash, InSuspension = true), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record SubmitSheet(string Id, ImmutableArray<SheetAmount> Lines, Money Total) : Command<ShownSheet>
{
    protected override async Task<ShownSheet> RunAsync(Call call)
    {
        var sheet = await call.SheetAsync(Id);
        var known = sheet.Lines.Where(_ => sheet.Status == SheetStatus.Open).ToDictionary(line => line.Key);
        var paid = Lines.Where(one => one.Amount.IsPositive && known.ContainsKey(one.Key()))
            .DistinctBy(one => one.Key()).ToList();
        var checks = new SheetChecks(
            await call.TodayAsync(), call.Organization.AgentCashMax ?? Money.Zero(sheet.Currency),
            [.. await Task.WhenAll(paid.Select(one => PayoffAsync(call, known[one.Key()], sheet.On)))],
            await call.DoublesAsync(sheet, paid));
        return await call.ChangeAsync(
            new SheetCommands.SubmitSheet(call.SheetIdOf(Id), call.Command, call.User, Lines, Total, checks));
    }

    /// <summary>What the borrower could expect to owe at the meeting, before anything that was paid since.</summary>
    private static async Task<SheetAmount> PayoffAsync(Call call, SheetLine line, DateOnly on)
    {
        var (lending, due) = (call.Node.Lending, line.Loan.Due);
        if (line.Loan.Guarantee is { } number)
        {
            var security = await call.Get<Guarantors>().OfAsync(call.Tenant, line.LoanKey);
            return line.With(security!.Guarantees[number - 1].Figures.Due);
        }
        var owed = await lending.PayoffOn(call.Tenant, line.LoanKey, on);
        var payoff = (owed?.Payoff + owed?.OwedToGuarantors) ?? owed?.Payoff ?? due;
        var since = (await lending.Find(call.Tenant, line.LoanKey))!.Payments
            .Where(paid => !paid.IsReversed && paid.On > on);
        return new(line.LoanKey, Money.Max(due, since.Aggregate(payoff, (sum, paid) => sum + paid.Amount)));
    }
}
