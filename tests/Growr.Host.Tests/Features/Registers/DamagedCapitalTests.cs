using Akka.Actor;
using Growr.Actors.Common;
using Growr.Host.Tests.Features.Loans;
using Growr.Node.Lists;

namespace Growr.Host.Tests.Features.Registers;

[Slow]
public sealed class DamagedCapitalTests
{
    [Fact]
    public async Task No_money_moves_on_damaged_sums_or_rows()
    {
        await using var house = new LendingHouse();
        var (borrower, person) = await house.BorrowerAsync("+254744000052");
        await house.PaidOutAsync(borrower, await house.AppliedAsync(borrower, person));
        var tenant = new TenantId(house.Organization);
        var loan = (await house.Node.ListsAsync(tenant)).Loans(new()).Single();
        var project = loan.ProjectKey;
        string[] damages =
        [
            $"UPDATE checkpoint_loans_sums SET low1 = 100 WHERE kind = {SumKind.Capital:D}",
            "DELETE FROM checkpoint_loans_sums",
        ];
        foreach (var damage in damages)
        {
            await house.Node.ListsAsync(tenant);
            house.Node.Checkpoints.Change(tenant, connection => connection.Run(damage));
            var refund = $$"""
                mutation { refund(commandId: "{{house.NewCommand()}}", projectKey: "{{project}}", funding: {
                  sourceId: "own", kind: PRINCIPAL, valueDate: "2026-01-12",
                  amount: { amount: "1", currency: "KES" } }) { status } }
                """;
            Assert.Equal(Codes.Timeout, await house.Admin.CodeAsync(refund));
            await house.Admin.DataAsync(refund);
        }
        var capital = await ProjectCapital.OfAsync(house.Node, tenant, project);
        house.Node.Checkpoints.Change(tenant, sql => sql.Run("UPDATE checkpoint_loans SET deposit_returned = 100"));
        Assert.Throws<AskTimeoutException>(() => capital.PositionOf(loan.Key));
        Assert.Equal(loan.Position, (await ProjectCapital.OfAsync(house.Node, tenant, project)).PositionOf(loan.Key));
    }
}
