using Growr.Actors.Projects;
using Growr.Features.Core.Wording;
using Growr.Features.Projects;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office;

/// <summary>The terms of a project under the labels of its form.</summary>
internal sealed class TermsInWords : ITermsInWords, IFeature
{
    public void AddTo(NodeBuilder node) => node.Service<ITermsInWords, TermsInWords>();

    public IEnumerable<string> Changes(Words T, ProjectOffer before, ProjectOffer after) =>
        All(T, before)
            .Zip(All(T, after), (old, now) => old.Text == now.Text ? null : $"{old.Label}: {old.Text} → {now.Text}")
            .OfType<string>();

    /// <summary>Such as "Tax, 20 % of the fee"; a fixed charge has only its kind.</summary>
    public static string NameOf(Words T, LoanCharge charge)
    {
        var kind = charge.Kind == ChargeKind.Tax ? T["Tax"] : T["Insurance"];
        return charge.Rate is not { } rate ? kind
            : charge.Base == ChargeBase.Fee ? T["{0}, {1} of the fee", kind, rate]
            : T["{0}, {1} of the loan", kind, rate];
    }

    private static IEnumerable<(string Label, string Text)> All(Words T, ProjectOffer offer)
    {
        var terms = offer.LoanTerms;
        var currency = offer.Amount.Currency;
        return
        [
            (T["Smallest amount, {0}", currency], T.Number(offer.LoanMinAmount)),
            (T["Largest amount, {0}", currency], T.Number(offer.LoanMaxAmount)),
            (T["Fewest payments"], $"{offer.LoanMinDuration}"),
            (T["Most payments"], $"{offer.LoanMaxDuration}"),
            (T["Interest in percent a year"], $"{terms.InterestRate}"),
            (T["Interest is charged"], T.Name(terms.Type)),
            (T["Fee for the payout, in percent"], $"{terms.DisbursementFeeRate}"),
            (T["Fee for a late payment, {0}", currency], T.Number(terms.Penalty.LateFee)),
            (T["Tax and insurance"], terms.Charges is { } charges ? string.Join(" + ", charges.Select(TextOf)) : "–"),
            (T["Guarantors for each loan"], $"{offer.Security?.Guarantors ?? 0}"),
            (T["Share of the loan that they cover, in percent"], $"{offer.Security?.Cover ?? RateE4.Zero}"),
            .. new FurtherTerms(T, terms, currency).Plain.Select(field => (field.Label, field.Text)),
        ];

        string TextOf(LoanCharge charge) => NameOf(T, charge)
            + (charge.Fixed is { } amount ? $", {T.Of(amount)}" : "")
            + (charge.IsRefundable ? $" ({T["refunded if settled early"]})" : "");
    }
}
