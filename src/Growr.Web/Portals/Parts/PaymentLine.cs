using Growr.Actors.Lending;
using Growr.Actors.Payments;

namespace Growr.Web.Portals.Parts;

/// <summary>Money that has moved for a loan, in either direction.</summary>
internal sealed record PaymentLine(
    PaymentKey Key, PaymentDirection Direction, Money Amount, DateOnly On, bool IsReversed)
{
    public bool IsOfGuarantor { get; private init; }

    public bool IsRefinanced { get; private init; }

    // The keys in the links do not compress, and a daily loan has hundreds.
    public const int ShownMax = 15;

    /// <summary>Newest first. An imported loan was not paid out here.</summary>
    public static List<PaymentLine> Of(LoanView loan)
    {
        var lines = new List<PaymentLine>();
        foreach (var back in loan.Returns)
            lines.Add(new(back.PaymentKey, back.Direction, back.Amount, back.On, back.IsReversed)
            {
                IsOfGuarantor = back.Guarantee is not null,
            });
        foreach (var paid in loan.Payments)
            lines.Add(new(paid.PaymentKey, PaymentDirection.Repayment, paid.Amount, paid.On, paid.IsReversed)
            {
                IsOfGuarantor = paid.Guarantee is not null,
                IsRefinanced = paid.IsRefinanced,
            });
        if (loan is { Opening: null, Disbursement: { } payout })
            lines.Add(new(payout.PaymentKey, PaymentDirection.Disbursement, payout.Amount, payout.On, false));
        return [.. lines.OrderByDescending(line => line.On)];
    }
}
