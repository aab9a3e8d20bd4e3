using System.Text.Json.Serialization;

namespace Growr.Actors.Common;

/// <summary>How principal and interest are spread over the instalments.</summary>
[JsonConverter(typeof(CodeEnumConverter<LoanType>))]
public enum LoanType
{
    /// <summary>Interest on the original amount for the whole term, in equal parts.</summary>
    Flat,

    /// <summary>Interest on the balance, in equal instalments.</summary>
    Declining,

    /// <summary>Interest on the balance, with the same principal in each instalment.</summary>
    EqualPrincipal,

    /// <summary>The whole principal at the end. `bulletInterest` sets when interest is due.</summary>
    Bullet,
}

/// <summary>How a loan is repaid.</summary>
[JsonConverter(typeof(CodeEnumConverter<RepaymentModel>))]
public enum RepaymentModel
{
    /// <summary>In instalments.</summary>
    Fixed,

    /// <summary>
    /// Without instalments: interest is counted by days on one balance, and everything is due on the end date.
    /// </summary>
    AdHoc,
}

/// <summary>How interest counts the days of a year.</summary>
[JsonConverter(typeof(CodeEnumConverter<DayCount>))]
public enum DayCount
{
    /// <summary>30/360: every month has 30 days and every year 360.</summary>
    [JsonStringEnumMemberName("30/360")] Thirty360,

    /// <summary>ACT/360: the actual days, in years of 360 days.</summary>
    [JsonStringEnumMemberName("ACT/360")] Actual360,

    /// <summary>ACT/365: the actual days, in years of 365 days.</summary>
    [JsonStringEnumMemberName("ACT/365")] Actual365,

    /// <summary>ACT/ACT: the actual days, in years of their actual length.</summary>
    [JsonStringEnumMemberName("ACT/ACT")] ActualActual,

    /// <summary>
    /// ACT/364: the actual days, in years of 364 days, so that a week is exactly 1/52 of a year. Not for loans that are
    /// repaid by months.
    /// </summary>
    [JsonStringEnumMemberName("ACT/364")] Actual364,
}

/// <summary>Unit in which instalment periods are counted.</summary>
[JsonConverter(typeof(CodeEnumConverter<PeriodUnit>))]
public enum PeriodUnit
{
    /// <summary>Calendar months.</summary>
    Month,

    /// <summary>Weeks of seven days.</summary>
    Week,

    /// <summary>Days.</summary>
    Day,
}

/// <summary>What happens to the interest of the first periods while no principal is due.</summary>
[JsonConverter(typeof(CodeEnumConverter<GraceMode>))]
public enum GraceMode
{
    /// <summary>It is paid as it falls due.</summary>
    InterestPaid,

    /// <summary>It is collected with the first instalment after the grace period, without interest on it.</summary>
    Defer,

    /// <summary>It is added to the balance.</summary>
    Capitalise,

    /// <summary>No interest is charged for these periods.</summary>
    Waive,
}

/// <summary>How the disbursement fee is paid.</summary>
[JsonConverter(typeof(CodeEnumConverter<FeeMode>))]
public enum FeeMode
{
    /// <summary>It is kept back from the payout.</summary>
    Deduct,

    /// <summary>It is due with the first instalment.</summary>
    Add,

    /// <summary>It is added to the principal.</summary>
    Finance,
}

/// <summary>When interest is due if the whole principal is paid at the end (type BULLET).</summary>
[JsonConverter(typeof(CodeEnumConverter<BulletInterest>))]
public enum BulletInterest
{
    /// <summary>At the end, with the principal.</summary>
    AtEnd,

    /// <summary>At the end of each period.</summary>
    EachPeriod,
}

/// <summary>What changes in the plan of a loan with interest on the balance when more is paid than is due.</summary>
[JsonConverter(typeof(CodeEnumConverter<PrepaymentMode>))]
public enum PrepaymentMode
{
    /// <summary>The money pays the next instalments, in order.</summary>
    NextInstalment,

    /// <summary>The instalments stay the same, and there are fewer of them.</summary>
    ReduceTerm,

    /// <summary>The due dates stay the same, and the instalments become smaller.</summary>
    ReduceInstalment,
}

/// <summary>Which part of the interest is waived when a loan of type FLAT is settled early.</summary>
[JsonConverter(typeof(CodeEnumConverter<EarlySettlementRebate>))]
public enum EarlySettlementRebate
{
    /// <summary>None.</summary>
    None,

    /// <summary>The interest of periods that have not begun.</summary>
    ProRata,

    /// <summary>All interest above what the contract's own rate of return earns on the declining balance.</summary>
    Actuarial,
}
