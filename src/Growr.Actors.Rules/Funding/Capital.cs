using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Projects;

namespace Growr.Actors.Funding;

/// <summary>The open sources of an account and how much capital is in place from each.</summary>
public sealed record Capital(Currency Currency, ImmutableDictionary<string, Capital.Source> Sources)
{
    public sealed record Source(FundingSource Terms, FundingStatus Status, Money InPlace);

    public Money Junior => Sum(Tranche.Junior);

    public Money Senior => Sum(Tranche.Senior);

    public Source? Find(string? id) => id is null ? null : Sources.GetValueOrDefault(id);

    public static bool IsIn(FundingSource terms, Currency currency) => terms.FundingMinAmount.Currency == currency && terms.FundingMaxAmount.Currency == currency;

    public Capital Register(FundingSource terms) =>
        this with { Sources = Sources.SetItem(terms.Id, new Source(terms, FundingStatus.Active, Money.Zero(Currency))) };

    public Capital With(string id, FundingStatus status) => this with { Sources = Sources.SetItem(id, Sources[id] with { Status = status }) };

    /// <summary>Capital that came (or, negative, went) through a source.</summary>
    public Capital Move(string id, Money amount) =>
        this with { Sources = Sources.SetItem(id, Sources[id] with { InPlace = Sources[id].InPlace + amount }) };

    /// <summary>Why an incoming row cannot count; null when it fits. Junior capital that is lost covers
    /// nothing.</summary>
    public Refusal? Misfit(string? fundingId, FundingKind kind, Money amount, Money? juniorLost = null)
    {
        if (Find(fundingId) is not { } source)
            return new Refusal(Codes.UnmatchedPayment, "This money came without a funding source. Assign it to one "
                + "(assignUnmatched).");
        if (source.Status != FundingStatus.Active)
            return new Refusal(Codes.UnmatchedPayment, $"Funding source {fundingId} is INACTIVE. Activate it, or "
                + $"assign the money to another one.");
        if (kind == FundingKind.Donation) return null;
        // Registered before this was looked at.
        if (!IsIn(source.Terms, Currency)) return new Refusal(Codes.UnmatchedPayment, $"The limits of this source are not in {Currency}. Assign the money to another one.");
        if (amount < source.Terms.FundingMinAmount)
            return TooMuch($"{amount} is less than this source takes. Give at least {source.Terms.FundingMinAmount}.");
        if (source.InPlace + amount > source.Terms.FundingMaxAmount)
            return TooMuch($"{amount} is more than this source can still take: {source.InPlace} of at "
                + $"most {source.Terms.FundingMaxAmount} is in place.");
        var cover = Junior - Money.Min(Junior, juniorLost ?? Money.Zero(Currency));
        var isLevered = source.Terms.Tranche == Tranche.Senior && Senior + amount > SeniorMax(cover, fundingId);
        return isLevered
            ? TooMuch($"{amount} is too much: with {cover} of junior capital there can be at "
                + $"most {SeniorMax(cover, fundingId)} of senior capital, and {Senior} is in place.") : null;
    }

    /// <summary>Whether senior capital would still be covered after junior capital left.</summary>
    public bool CoversSenior(Money juniorLeaving) =>
        Senior.IsZero || Senior <= SeniorMax(Junior - Money.Min(Junior, juniorLeaving), also: null);

    // The strictest promise made to anybody whose money is in place, or is coming, holds for all.
    private Money SeniorMax(Money junior, string? also) => Sources.Values
        .Where(source => source.Terms.Tranche == Tranche.Senior && (source.InPlace.IsPositive || source.Terms.Id == also))
        .Select(source => Waterfall.SeniorMax(junior, source.Terms.LeverageFactor!.Value))
        .Min();

    // Money that bounced after it was given back leaves less than nothing in place: its investor's debt, and nobody's capital.
    private Money Sum(Tranche tranche) => Money.Max(Money.Zero(Currency), Sources.Values.Where(source => source.Terms.Tranche == tranche)
        .Aggregate(Money.Zero(Currency), (sum, source) => sum + source.InPlace));

    private static Refusal TooMuch(Phrase message) => new(Codes.LimitExceeded, message);
}
