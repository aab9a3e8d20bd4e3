using System.Collections.Immutable;
using Growr.Features.Core.Wording;

namespace Growr.Web.Portals.Office;

/// <summary>The tax and insurance of a project as fields: three for each charge, and room for two more.</summary>
internal sealed class ChargeFields(Words words, LoanTerms terms, Currency currency)
{
    private enum Sort { None, Tax, Insurance, RefundedInsurance }

    private enum Measure { OfAmount, OfFee, Fixed }

    private ImmutableArray<LoanCharge> Charges => terms.Charges ?? [];

    public TermField[] All =>
        [.. Enumerable.Range(0, Math.Min(Charges.Length + 2, LoanCharge.CountMax)).SelectMany(FieldsOf)];

    /// <summary>A project that never had charges gets no list, because even an empty one changes its terms.</summary>
    public LoanTerms After(SentForm form)
    {
        if (!form.Has(SortName(0)))
            return terms;
        ImmutableArray<LoanCharge> sent =
            [.. Enumerable.Range(0, LoanCharge.CountMax).Select(place => Read(form, place)).OfType<LoanCharge>()];
        return sent.IsEmpty && Charges.IsEmpty ? terms : terms with { Charges = sent };
    }

    private TermField[] FieldsOf(int place)
    {
        var charge = Charges.ElementAtOrDefault(place);
        var sort = charge is null ? Sort.None
            : charge.Kind == ChargeKind.Tax ? Sort.Tax
            : charge.IsRefundable ? Sort.RefundedInsurance : Sort.Insurance;
        var measure = charge?.Fixed is not null ? Measure.Fixed
            : charge?.Base == ChargeBase.Fee ? Measure.OfFee : Measure.OfAmount;
        return
        [
            Choice(SortName(place), words["Charge {0}", place + 1], sort,
                words["No charge"], words["Tax"], words["Insurance"], words["Insurance, refunded if settled early"]),
            Choice(MeasureName(place), words["Charge {0} is counted", place + 1], measure,
                words["In percent of the loan"], words["In percent of the fee"],
                words["As a fixed amount, {0}", currency]),
            new(SizeName(place), words["Charge {0}: percent or amount", place + 1],
                charge?.Fixed?.ToDecimalString() ?? $"{charge?.Rate}", Unread),
        ];
    }

    private static TermField Choice<T>(string name, string label, T value, params string[] texts)
        where T : struct, Enum =>
        new(name, label, $"{value}", Unread) { Options = [.. Enum.GetNames<T>().Zip(texts)] };

    // The fields of a charge make sense only together, so After reads them.
    private static LoanTerms Unread(LoanTerms all, SentForm form) => all;

    private LoanCharge? Read(SentForm form, int place)
    {
        var size = SizeName(place);
        if (form.OptionalChoice<Sort>(SortName(place)) is not ({ } sort and not Sort.None))
            return form.Optional(size) is null || place < Charges.Length
                ? null
                : throw RefusedError.Invalid(
                    SortName(place), words["Choose tax or insurance, or leave the charge empty."]);
        var measure = form.Choice<Measure>(MeasureName(place));
        return new()
        {
            Kind = sort == Sort.Tax ? ChargeKind.Tax : ChargeKind.Insurance,
            IsRefundable = sort == Sort.RefundedInsurance,
            Base = measure == Measure.OfFee ? ChargeBase.Fee : ChargeBase.Amount,
            Rate = measure == Measure.Fixed ? null : form.Percent(size),
            Fixed = measure == Measure.Fixed ? form.Amount(size, currency) : null,
        };
    }

    private static string SortName(int place) => $"chargeKind{place}";

    private static string MeasureName(int place) => $"chargeBase{place}";

    private static string SizeName(int place) => $"charges[{place}]";
}
