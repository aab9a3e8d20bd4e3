using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Funding;

/// <summary>The days on which all senior capital of a project is paid back, and the limits that protect it.</summary>
/// <param name="Days">Up to 40 days in order, whose percents add up to 100.</param>
/// <param name="CureDays">For how many days, 10 to 90, a payment can be overdue or the cover too low before lending
/// stops.</param>
/// <param name="AtRiskMax">The highest share at risk in percent; null for no limit.</param>
/// <param name="CoverMin">The lowest cover of senior principal in percent; null for no limit.</param>
public sealed record SeniorTerms(
    ImmutableArray<SeniorDay> Days, int CureDays, RateE4? AtRiskMax = null, RateE4? CoverMin = null)
{
    public const int DaysMax = 40, CureDaysMin = 10, CureDaysMax = 90;

    /// <summary>The last day on which senior money can come.</summary>
    public DateOnly FirstPrincipalOn() => Days.First(day => !day.PrincipalPercent.IsZero).On;

    /// <summary>Why these terms cannot be set on a day; null if they can. Without one, days can be past.</summary>
    public Refusal? Fault(DateOnly? today = null)
    {
        if (Days.IsDefaultOrEmpty || Days.Length > DaysMax || Days.Contains(null!))
            return Invalid("days", $"Give 1 to {DaysMax} due days.");
        if (Days[0].On <= today || !Days.All(day => Calendar.IsBusinessDate(day.On))
            || Enumerable.Range(1, Days.Length - 1).Any(at => Days[at - 1].On >= Days[at].On))
            return Invalid("days", "The due days must be in the future, each after the one before.");
        if (Days.Any(day => !IsUpTo(day.PrincipalPercent, 100)) || Days[^1].PrincipalPercent.IsZero
            || Days.Sum(day => day.PrincipalPercent.Value) != RateE4.OneHundredPercent.Value)
            return Invalid("days", "The percents must add up to 100, and the last day must have a part of them.");
        if (!IsUpTo(AtRiskMax, 100))
            return Invalid("atRiskMax", "The share at risk can be limited to at most 100 %.");
        if (!IsUpTo(CoverMin, CoverPercentMax))
            return Invalid("coverMin", $"The lowest cover can be at most {CoverPercentMax} %.");
        return CureDays is < CureDaysMin or > CureDaysMax
            ? Invalid("cureDays", $"Give {CureDaysMin} to {CureDaysMax} days to recover.")
            : null;
    }

    public bool Equals(SeniorTerms? other) => other is not null && Days.SequenceEqual(other.Days)
        && (CureDays, AtRiskMax, CoverMin) == (other.CureDays, other.AtRiskMax, other.CoverMin);

    public override int GetHashCode() => HashCode.Combine(Days.Length, CureDays, AtRiskMax, CoverMin);

    private static bool IsUpTo(RateE4? rate, int percent) =>
        !(rate < RateE4.Zero || rate > RateE4.FromPercent(percent));

    private static Refusal Invalid(string field, Phrase message) =>
        new(Codes.Validation, message) { Field = $"terms.{field}" };

    private const int CoverPercentMax = 1_000;
}

/// <summary>A due day of senior capital.</summary>
/// <param name="On">The day.</param>
/// <param name="PrincipalPercent">The part of what each investor paid in that is due; 0 for only yield.</param>
public sealed record SeniorDay(DateOnly On, RateE4 PrincipalPercent);

/// <summary>What is due to senior capital on one day.</summary>
/// <param name="On">The due day.</param>
/// <param name="Principal">Principal that is due.</param>
/// <param name="Yield">Yield since the previous due day. For a future day, it assumes punctual payments.</param>
/// <param name="Unpaid">What is still unpaid of both.</param>
/// <param name="DaysLate">How many days the unpaid part is late; 0 if nothing is late.</param>
public sealed record CapitalDue(DateOnly On, Money Principal, Money Yield, Money Unpaid, int DaysLate);

/// <summary>Whether a project keeps its senior terms.</summary>
[JsonConverter(typeof(CodeEnumConverter<HealthState>))]
public enum HealthState
{
    /// <summary>It keeps them, or it has none.</summary>
    Good,

    /// <summary>It is in breach. It still lends, but pays nothing to junior capital and offers no senior
    /// contract.</summary>
    Curing,

    /// <summary>The time to recover is over, so it also approves no loans.</summary>
    Stopped,

    /// <summary>It is in breach, but the holders of most senior principal let lending go on.</summary>
    Waived,
}

/// <summary>Which of its senior terms a project breaks.</summary>
[JsonConverter(typeof(CodeEnumConverter<BreachReason>))]
public enum BreachReason
{
    /// <summary>A due is past its day.</summary>
    Overdue,

    /// <summary>The share at risk is above its limit. This alone never stops lending.</summary>
    AtRisk,

    /// <summary>The cover is below its limit.</summary>
    Cover,
}

/// <summary>What the ends of days have found.</summary>
/// <param name="Reasons">Those of the last day; empty if it kept the terms.</param>
/// <param name="Days">How many days have ended with OVERDUE or COVER since the count began.</param>
/// <param name="LastOn">The last of these days; null if the count has not begun.</param>
/// <param name="Voters">The senior principal under contract when the breach began.</param>
public sealed record Breach(
    ImmutableArray<BreachReason> Reasons, int Days, DateOnly? LastOn, ImmutableArray<SeniorHolding> Voters);

public sealed record SeniorHolding(string IntentId, Money Principal);

public sealed record BreachWaiver(string IntentId, DateOnly Until);

/// <summary>Principal that loans are planned to repay on a day.</summary>
public sealed record PlannedPrincipal(DateOnly On, Money Amount);

/// <summary>What the account must be told of its loans to judge its terms.</summary>
/// <param name="Sums">Their day is the first one that is not over.</param>
/// <param name="AtRiskPercent">The share at risk.</param>
/// <param name="Sound">Running principal that is not at risk.</param>
/// <param name="Planned">Future instalments of approved and running loans that are not at risk.</param>
public sealed record LoanOutlook(
    LoanSums Sums, int AtRiskPercent, Money Sound, ImmutableArray<PlannedPrincipal> Planned)
{
    /// <summary>What the loans had moved at the same point of the journal; null for what the account has.</summary>
    public LoanCash? Moved { get; init; }

    /// <summary>The intents whose contracts limit what a bounce excuses; null if none matters.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<string>? RevisedContracts { get; init; }
}

/// <summary>All money that has moved between a project and its loans.</summary>
/// <param name="PaidOut">Payouts.</param>
/// <param name="Collected">Principal, interest, fees and penalties, less cash-back that was paid.</param>
public sealed record LoanCash(Money PaidOut, Money Collected);

/// <summary>A project's senior terms, and how it keeps them. Lists of amounts have one for each due day.</summary>
/// <param name="Terms">The terms.</param>
/// <param name="SetAt">Senior capital from before had gone back by then, and has no dues.</param>
/// <param name="Today">The first business day whose end has not been judged.</param>
/// <param name="Means">Free cash, and principal that is planned to be back in time.</param>
/// <param name="Unpaid">What is unpaid of the dues of all senior capital.</param>
/// <param name="Holdings">The senior principal under contract.</param>
/// <param name="Breach">What the ends of days have found.</param>
/// <param name="Waivers">The latest of each investor.</param>
/// <param name="Bounced">Refunds that came back and were not sent again.</param>
/// <param name="State">The state today.</param>
/// <param name="Since">The first day of that state.</param>
public sealed record SeniorStanding(
    SeniorTerms Terms, DateTimeOffset SetAt, DateOnly Today, ImmutableArray<Money> Means, ImmutableArray<Money> Unpaid,
    ImmutableArray<SeniorHolding> Holdings, Breach Breach, ImmutableArray<BreachWaiver> Waivers,
    ImmutableArray<FundingKey> Bounced, HealthState State, DateOnly Since);

public interface ISeniorCommand : IFundingCommand;

public static class SeniorCommands
{
    /// <summary>ILLEGAL_STATE while senior capital is in place. The sender checks that no contract is open.</summary>
    public sealed record SetSeniorTerms(
        EntityId EntityId, CommandId CommandId, ActorId By, SeniorTerms Terms, LoanOutlook? Loans) : ISeniorCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with { Loans = null };
    }

    /// <summary>The day before that of the loans is over. A day that was judged before changes nothing.</summary>
    public sealed record EndDay(EntityId EntityId, CommandId CommandId, ActorId By, LoanOutlook? Loans) : ISeniorCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with { Loans = null };
    }

    /// <summary>An investor lets lending go on. ILLEGAL_STATE without a breach, or without a vote in it.</summary>
    public sealed record WaiveBreach(
        EntityId EntityId, CommandId CommandId, ActorId By, string IntentId, DateOnly Until) : ISeniorCommand;
}

public static class SeniorEvents
{
    public sealed record SeniorTermsSet(
        EventMeta Meta, ProjectKey ProjectKey, SeniorTerms Terms, DateOnly On, ImmutableArray<Money> Means)
        : IFundingEvent;

    public sealed record DayJudged(
        EventMeta Meta, ProjectKey ProjectKey, DateOnly On, Breach Breach, ImmutableArray<Money> Means) : IFundingEvent;

    public sealed record BreachWaived(EventMeta Meta, ProjectKey ProjectKey, string IntentId, DateOnly Until)
        : IFundingEvent;
}
