using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>20,000 were lent at 12 % for 60 months, of which 48 are left.</summary>
public sealed class StatedInstalmentTests
{
    private static readonly DateOnly On = new(2026, 1, 25);

    private readonly LoanStories _stories = new();

    [Theory]
    [InlineData(LoanType.Declining, "9000", "0", 23)]
    [InlineData(LoanType.Declining, "9000", "29.03", 23)]
    [InlineData(LoanType.Declining, "18000", "60", 48)]
    [InlineData(LoanType.Declining, "100", "0", 1)]
    [InlineData(LoanType.Flat, "9000", "5400", 33)]
    [InlineData(LoanType.Flat, "16000", "9600", 48)]
    public void A_stated_instalment_stays_until_the_last_one(LoanType type, string owed, string interest, int count)
    {
        var loan = Imported(type, owed, interest, "444.89");
        Assert.Equal(Kesh(owed) + Kesh(interest), loan.Account!.PayoffOn(On));
        var rows = loan.Account.Instalments.RemoveAll(row => row.IsSettled);
        Assert.Equal(count, rows.Length);
        Assert.All(rows[..^1], row => Assert.Equal(Kesh("444.89"), row.Total));

        foreach (var row in rows[..^1])
            loan = _stories.Do(loan, _stories.Repay($"p{row.Number}", "444.89", row.DueOn));
        Assert.Equal(rows[^1].Total, loan.Account!.PayoffOn(rows[^1].DueOn));
    }

    [Theory]
    [InlineData(LoanType.Declining, "44.48")]
    [InlineData(LoanType.EqualPrincipal, "444.89")]
    [InlineData(LoanType.Bullet, "444.89")]
    public void An_instalment_that_cannot_be_the_loans_is_not_used(LoanType type, string stated) =>
        Assert.Null(Imported(type, "9000", "0", stated).Contract!.Opening!.Instalment);

    private Loan Imported(LoanType type, string owed, string interest, string stated) => _stories.Do(
        Loan.Empty(Id),
        new LoanCommands.Import(Id, _stories.NextId, Admin, Application with { Amount = Kesh("20000"), Duration = 60 },
            new() { Type = type, InterestRate = RateE4.FromPercent(12) }, new(2025, 1, 15),
            new(On, Kesh(owed), Kesh(interest), Kesh("0"), Kesh("0"), new(2026, 2, 15), 48)
            {
                Instalment = Kesh(stated),
            }));
}
