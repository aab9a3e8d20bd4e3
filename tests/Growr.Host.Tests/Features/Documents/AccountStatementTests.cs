using System.Text;
using System.Text.RegularExpressions;
using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Documents;
using static Growr.Host.Tests.Features.Documents.DocumentSamples;

namespace Growr.Host.Tests.Features.Documents;

public sealed partial class AccountStatementTests
{
    [Theory]
    [InlineData("Wanjirũ Ngũgĩ")]
    [InlineData("Ọláolúwa Adéṣínà")]
    [InlineData("Kwaku Ɔsɛe")]
    [InlineData("አበበ በቀለ")]
    [InlineData("فاطمة حسن")]
    public void A_name_keeps_its_letters(string name)
    {
        var statement = AccountStatement.Of(Organization, name, "Irrigation", Loan(12), [], SignedAt, new(2026, 4, 2));
        var written = Encoding.Latin1.GetString(statement.Content);
        Assert.DoesNotContain("[U+", written, StringComparison.Ordinal);
        Assert.Contains("/FontFile2", written, StringComparison.Ordinal);
    }

    [Fact]
    public void Each_movement_stands_with_its_parts_and_what_is_left_to_pay()
    {
        var text = TextOf(
            Loan(12) with
            {
                Status = LoanStatus.Disbursed,
                Disbursement = PaidOut,
                OutstandingAmount = Shillings(20_800_00),
            },
            [
                new AccountMovement(new DateOnly(2026, 3, 2), "You got", Shillings(20_000_00), Shillings(22_000_00)),
                AccountMovement.Of(Payment(PaymentStatus.Confirmed))!,
            ]
        );
        Assert.Contains("Still to pay: 20800.00 KES", text);
        Assert.Equal(["2026-03-02", "You got", "20000.00", "", "", "", "", "22000.00"], Row(text, "You got"));
        Assert.Equal(
            ["2026-04-01", "You paid", "1025.00", "800.00", "150.00", "50.00", "25.00", "21000.00"],
            Row(text, "You paid")
        );
        Assert.Equal(["", "Recounted", "-200.00", "", "", "", "", "20800.00"], Row(text, "Recounted"));
    }

    [Fact]
    public void What_never_counted_is_no_movement_and_a_loan_that_was_not_paid_out_owes_nothing()
    {
        Assert.Null(AccountMovement.Of(Payment(PaymentStatus.Failed)));
        Assert.Contains("The loan was not paid out. Nothing is owed.", TextOf(Loan(12), []));
    }

    [Fact]
    public void Late_charges_are_those_that_still_count_in_one_line_for_each_payment()
    {
        var terms = Loan(3).Terms with { Penalty = new() { InterestRate = RateE4.FromPercent(36) } };
        var (on, today) = (new DateOnly(2026, 1, 1), new DateOnly(2026, 4, 21));
        var account = LoanAccount.Open(new LoanContract(terms, Shillings(20_000_00), 3), on).AdvanceTo(today);
        Assert.Equal(3, Charges().Count);
        account = account.Add(new AccountFact.Repaid(on.AddMonths(1), new("p"), Shillings(14_000_00)));
        var left = Assert.Single(Charges());
        Assert.Equal((new DateOnly(2026, 4, 2), account.Penalties), (left.On, left.Change));

        List<AccountMovement> Charges() => [.. AccountMovement.LateCharges(Loan(3) with
        {
            Schedule =
            [
                .. account.Instalments.Select(one =>
                    new ScheduleLine(one.Number, one.PayBy, one.Principal, one.Interest,
                    one.Fee, one.Penalty, one.PaidPrincipal, one.PaidInterest, one.PaidFee, one.PaidPenalty,
                        one.SettledOn)),
            ],
        }, today)];
    }

    private static LoanPayout PaidOut =>
        new(
            new PaymentKey("p0"),
            new PayoutTo(PaymentRail.Cash),
            Shillings(20_000_00),
            new DateOnly(2026, 3, 2),
            SignedAt
        );

    private static LedgerPayment Payment(PaymentStatus status) =>
        new(
            new PaymentKey("p1"),
            PaymentDirection.Repayment,
            PaymentRail.Cash,
            status,
            Shillings(1_025_00),
            new DateOnly(2026, 4, 1),
            null,
            new PaymentSplit(
                Shillings(800_00),
                Shillings(150_00),
                Shillings(10_00),
                Shillings(40_00),
                Shillings(0),
                Shillings(25_00)
            )
        );

    /// <summary>The texts of the document, in their order.</summary>
    private static List<string> TextOf(LoanView loan, IReadOnlyList<AccountMovement> movements) =>
        [
            .. Shown()
                .Matches(
                    Encoding.Latin1.GetString(
                        AccountStatement
                            .Of(
                                Organization,
                                "Akinyi",
                                "Irrigation",
                                loan,
                                movements,
                                SignedAt,
                                new DateOnly(2026, 4, 2)
                            )
                            .Content
                    )
                )
                .Select(match => match.Groups[1].Value),
        ];

    private static List<string> Row(List<string> text, string what) => text.GetRange(text.IndexOf(what) - 1, 8);

    [GeneratedRegex(@"Td \((.*?)\) Tj")]
    private static partial Regex Shown();
}
