using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>Where a guarantee stands.</summary>
[JsonConverter(typeof(CodeEnumConverter<GuaranteeStatus>))]
public enum GuaranteeStatus
{
    /// <summary>It waits for the guarantor's signature.</summary>
    Asked,

    /// <summary>It was signed with a card, and an admin must confirm it with the guarantor.</summary>
    Unconfirmed,

    /// <summary>It counts as cover. The guarantor can withdraw until the payout is ordered.</summary>
    Signed,

    /// <summary>The loan is paid out, and the guarantor is liable.</summary>
    Running,

    /// <summary>The loan is paid. The guarantee runs again if a payment is reversed within 30 days.</summary>
    Ended,

    /// <summary>Admins have freed the guarantor.</summary>
    Released,

    /// <summary>It ended before the payout.</summary>
    Withdrawn,

    /// <summary>An admin has proposed or imported it, and a second admin must confirm that.</summary>
    Listed,
}

/// <summary>What a guarantor is told.</summary>
[JsonConverter(typeof(CodeEnumConverter<GuarantorNews>))]
public enum GuarantorNews
{
    /// <summary>The loan was paid out.</summary>
    PaidOut,

    /// <summary>A guarantee on paper was imported, which the guarantor can confirm.</summary>
    Imported,

    /// <summary>The loan is late, or was written off.</summary>
    Late,

    /// <summary>The guarantor is asked to pay.</summary>
    Demanded,

    /// <summary>A new plan needs the guarantor's signature.</summary>
    NewPlan,

    /// <summary>A payment or a new plan was taken back, so the guarantee runs again.</summary>
    Revived,

    /// <summary>The guarantee has ended.</summary>
    Ended,

    /// <summary>The loan has taken this guarantee from the guarantor's pledge. Its payout waits until that is told.
    /// </summary>
    Pledged,

    /// <summary>The guarantor is no longer asked to pay. The guarantee runs on.</summary>
    Lapsed,
}

/// <summary>News that has not reached its guarantor.</summary>
/// <param name="News">What is to be told.</param>
/// <param name="At">Since when.</param>
public sealed record UntoldNews(GuarantorNews News, DateTimeOffset At);

/// <summary>The loan that a guarantor's signature covers.</summary>
/// <param name="LoanAmount">Amount of the loan.</param>
/// <param name="Duration">Number of instalment periods.</param>
/// <param name="EndsOn">Day of the last instalment. A later payout moves it.</param>
/// <param name="Proposal">Number of the proposal of a new plan; null for the loan's first plan.</param>
public sealed record GuaranteedPlan(Money LoanAmount, int Duration, DateOnly EndsOn, int? Proposal)
{
    /// <summary>For a new guarantor of a late loan: what is late. Otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? Overdue { get; init; }
}

/// <summary>A member's pledge, as one loan can use it.</summary>
/// <param name="Guarantor">The member, sealed.</param>
/// <param name="ContractHash">Of the pledge's paper.</param>
/// <param name="Room">The most that this loan can take.</param>
/// <param name="Number">Of the guarantee that it has taken from her before; null if there is none.</param>
public sealed record OfferedPledge(string Guarantor, string ContractHash, Money Room, int? Number);

/// <summary>As in <see cref="GuaranteeCommands.NameGuarantor"/>.</summary>
public sealed record PaperGuarantor(string? Guarantor, string Hint, Money Amount);

/// <summary>A command about one guarantee. Guarantees are numbered from 1 in each loan.</summary>
public interface IGuaranteeCommand : ILoanCommand;

public static class GuaranteeCommands
{
    /// <summary>
    /// The guarantor is sealed, and null for a number that is not a member's. The hint has its last digits.
    /// </summary>
    public sealed record NameGuarantor(
        EntityId EntityId, CommandId CommandId, ActorId By, string? Guarantor, string Hint, Money Amount)
        : IGuaranteeCommand
    {
        /// <summary>After the payout: the number of the guarantee whose place it takes.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public int? Replaces { get; init; }

        /// <summary>With a reason it is a proposal, and she is asked once that is confirmed.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? Reason { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { Guarantor = null };
    }

    /// <summary>Spreads the cover that a loan needs equally over pledges.</summary>
    public sealed record TakePledges(
        EntityId EntityId, CommandId CommandId, ActorId By, ImmutableArray<OfferedPledge> Pledges) : IGuaranteeCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with { Pledges = [] };
    }

    /// <summary>CONFLICT unless the plan is the one that waits for a signature.</summary>
    public sealed record SignGuarantee(
        EntityId EntityId, CommandId CommandId, ActorId By, int Number, string ContractHash, GuaranteedPlan? Plan,
        bool IsByCard) : IGuaranteeCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with { Plan = null, IsByCard = false };
    }

    /// <summary>An admin has heard from a guarantor without a phone that the signature is hers.</summary>
    public sealed record ConfirmGuarantee(EntityId EntityId, CommandId CommandId, ActorId By, int Number)
        : IGuaranteeCommand
    {
        /// <summary>The claim that she gives up, if that is what she has signed.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public Money? Claim { get; init; }
    }

    public sealed record WithdrawGuarantee(EntityId EntityId, CommandId CommandId, ActorId By, int Number)
        : IGuaranteeCommand;

    /// <summary>Changes nothing if this news no longer waits.</summary>
    public sealed record NoteGuarantorTold(
        EntityId EntityId, CommandId CommandId, ActorId By, int Number, UntoldNews? News, DateOnly On)
        : IGuaranteeCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with { News = null, On = default };
    }

    /// <summary>Proposes all guarantors of an imported loan. Changes nothing if it has some.</summary>
    public sealed record ListPaperGuarantors(
        EntityId EntityId, CommandId CommandId, ActorId By, DateOnly On, ImmutableArray<PaperGuarantor> Guarantors)
        : IGuaranteeCommand;

    /// <summary>Those of a list that is approved as a whole. CONFLICT unless the loan has so many guarantees.</summary>
    public sealed record ImportGuarantors(
        EntityId EntityId, CommandId CommandId, ActorId By, int Known, ImmutableArray<PaperGuarantor> Guarantors)
        : IGuaranteeCommand;

    /// <summary>Whether she is over 30 days late with a loan or a demand. Books cannot find that out.</summary>
    // A book cannot look up a guarantor's other loans, so a daily job notes this on the guaranteed loan.
    public sealed record NoteGuarantorLate(EntityId EntityId, CommandId CommandId, ActorId By, int Number, bool IsLate)
        : IGuaranteeCommand;

    /// <summary>Releases a guarantee that has ended, so that it cannot revive. ILLEGAL_STATE if it has revived.
    /// </summary>
    public sealed record EndRevival(EntityId EntityId, CommandId CommandId, ActorId By, int Number) : IGuaranteeCommand;

    /// <summary>The guarantor gives up what the borrower owes her. CONFLICT unless that is this amount.</summary>
    public sealed record EndClaim(EntityId EntityId, CommandId CommandId, ActorId By, int Number, Money Amount)
        : IGuaranteeCommand
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsByCard { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { IsByCard = false };
    }
}

public interface IGuaranteeEvent : ILoanEvent
{
    int Number { get; }
}

public static class GuaranteeEvents
{
    /// <summary>With a known number, a pledge is taken again for another amount.</summary>
    public sealed record GuarantorNamed(
        EventMeta Meta, LoanKey LoanKey, int Number, string? Guarantor, string Hint, Money Amount) : IGuaranteeEvent
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsPledged { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Replaces { get; init; }

        /// <summary>The loan is paid out, and a second admin must confirm that she is asked.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsProposed { get; init; }
    }

    /// <summary>No signature of hers covers the offer, the running loan, or the new plan of this proposal.</summary>
    public sealed record GuarantorAskedAgain(EventMeta Meta, LoanKey LoanKey, int Number, int? Proposal)
        : IGuaranteeEvent;

    public sealed record GuaranteeSigned(
        EventMeta Meta, LoanKey LoanKey, int Number, string ContractHash, GuaranteedPlan Plan, bool IsByCard)
        : IGuaranteeEvent
    {
        /// <summary>What her paper says; null if that is her exact part of the plan's loan, rounded down.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? Amount { get; init; }
    }

    public sealed record GuaranteeConfirmed(EventMeta Meta, LoanKey LoanKey, int Number) : IGuaranteeEvent;

    /// <summary>The payout fixes her share, as her amount divided by the base.</summary>
    public sealed record GuaranteeBegun(EventMeta Meta, LoanKey LoanKey, int Number, Money Base) : IGuaranteeEvent
    {
        /// <summary>The payout is entered again, so her notices and demands stay.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsResumed { get; init; }

        /// <summary>
        /// Only if she joins a running loan: what guarantors had paid until then. Smaller bases then rise to hers.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? PaidEarlier { get; init; }
    }

    public sealed record GuarantorWarned(EventMeta Meta, LoanKey LoanKey, int Number, DateOnly On) : IGuaranteeEvent;

    public sealed record GuarantorTold(EventMeta Meta, LoanKey LoanKey, int Number, DateOnly On) : IGuaranteeEvent
    {
        /// <summary>Two notices waited, and she was told the earlier one.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsEarlier { get; init; }
    }

    public sealed record GuaranteeDemanded(
        EventMeta Meta, LoanKey LoanKey, int Number, ActorId ProposedBy, DateOnly On, Money Amount, string Reason)
        : IGuaranteeEvent;

    /// <summary>She owes nothing now, without having paid it. The demand is back if its arrears are.</summary>
    public sealed record DemandLapsed(EventMeta Meta, LoanKey LoanKey, int Number) : IGuaranteeEvent;

    public sealed record GuaranteeEnded(EventMeta Meta, LoanKey LoanKey, int Number, GuaranteeStatus Status)
        : IGuaranteeEvent;

    /// <summary>The guarantor who was just named has signed on paper.</summary>
    public sealed record GuarantorListed(EventMeta Meta, LoanKey LoanKey, int Number) : IGuaranteeEvent;

    public sealed record GuarantorLateNoted(EventMeta Meta, LoanKey LoanKey, int Number, bool IsLate) : IGuaranteeEvent;

    public sealed record GuaranteeRevived(EventMeta Meta, LoanKey LoanKey, int Number) : IGuaranteeEvent;

    /// <summary>A card has given up this claim, which waits for an admin. Without an amount, that is taken back.
    /// </summary>
    public sealed record ClaimEndSigned(EventMeta Meta, LoanKey LoanKey, int Number, Money? Amount) : IGuaranteeEvent;

    public sealed record ClaimEnded(EventMeta Meta, LoanKey LoanKey, int Number, Money Amount) : IGuaranteeEvent;

    /// <summary>Two admins have given up a refund that the guarantor owes back.</summary>
    public sealed record RefundWrittenOff(
        EventMeta Meta, LoanKey LoanKey, int Number, ActorId ProposedBy, DateOnly On, Money Amount, string Reason)
        : IGuaranteeEvent;
}

/// <summary>Answered with <see cref="SecurityView"/>, or absent while there is only an application.</summary>
public sealed record GetSecurity(EntityId EntityId, DateOnly? On) : IEntityQuery;

/// <param name="Guarantees">By their numbers.</param>
/// <param name="Shortfall">Why the loan cannot be approved or paid out yet; null if its cover is enough.</param>
/// <param name="DemandObstacle">Why no demand is possible; null if one is.</param>
public sealed record SecurityView(ImmutableArray<GuaranteeView> Guarantees, Refusal? Shortfall, Refusal? DemandObstacle)
    : IWire
{
    /// <summary>The sealed identifiers of all collateral that was added, in the order of its numbers.</summary>
    public ImmutableArray<string> Identifiers { get; init; } = [];

    /// <summary>Why no list can add guarantors who have signed on paper; null if one can.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Refusal? PaperObstacle { get; init; }
}

/// <summary>One guarantee on a day.</summary>
public sealed record GuaranteeView(
    int Number, string? Guarantor, string Hint, GuaranteeStatus Status, GuaranteeFigures Figures)
{
    /// <summary>What waits for her signature.</summary>
    public GuaranteedPlan? ToSign { get; init; }

    public bool AwaitsConfirmation { get; init; }

    /// <summary>Of the last paper that she has signed.</summary>
    public string? ContractHash { get; init; }

    public UntoldNews? Untold { get; init; }

    /// <summary>Earlier news that waits too. A request to sign a new plan and other news do not replace each other.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public UntoldNews? AlsoUntold { get; init; }

    /// <summary>Its amount when she signed, if a lower offer has made it smaller since.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? GivenFor { get; init; }

    public DateTimeOffset? RevivesUntil { get; init; }

    public bool WasDemanded { get; init; }

    /// <summary>The most that she can still pay by her signature; null if she is free, and was never asked.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? Room { get; init; }

    /// <inheritdoc cref="GuaranteeCommands.NoteGuarantorLate"/>
    public bool IsLate { get; init; }

    /// <summary>It was imported, and she has not confirmed it.</summary>
    public bool IsOnPaper { get; init; }

    /// <summary>Before it begins: the last instalment of the loan, as it is planned.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public DateOnly? PlannedEnd { get; init; }

    /// <summary>When it has ended last; null if it never has.</summary>
    public DateTimeOffset? EndedAt { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsPledged { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public int? Replaces { get; init; }

    /// <inheritdoc cref="GuaranteeEvents.GuarantorNamed.IsProposed"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsProposed { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool CanBeReplaced { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool CanBeWithdrawn { get; init; }

    /// <summary>Her card has given up the claim, and that waits for an admin.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsGivingUp { get; init; }
}

/// <summary>The money of a guarantee, as of today.</summary>
/// <param name="Amount">The most that the guarantor ever pays.</param>
/// <param name="Exposure">What the guarantor could owe if the borrower paid nothing more.</param>
/// <param name="Overdue">The guarantor's part of what is late.</param>
/// <param name="Due">What the guarantor has been asked to pay, and has not paid.</param>
/// <param name="DueSince">Day of the oldest demand that is not paid; null if there is none.</param>
/// <param name="Paid">What the guarantor has paid.</param>
/// <param name="Claim">The part of that which has not come back. It bears no interest.</param>
/// <param name="Refund">The part of the claim that the organization holds, and pays with `addReturn`.</param>
public sealed record GuaranteeFigures(
    Money Amount, Money Exposure, Money Overdue, Money Due, DateOnly? DueSince, Money Paid, Money Claim, Money Refund)
{
    /// <summary>What a demand would ask this guarantor for today; zero if it would change nothing.</summary>
    public Money Demandable { get; init; } = Money.Zero(Amount.Currency);

    /// <summary>What the organization has paid back to the guarantor.</summary>
    public Money Refunded { get; init; } = Money.Zero(Amount.Currency);

    /// <summary>The part of `due` that returns a refund, because the guarantor's own payment was reversed.</summary>
    public Money OwedBack { get; init; } = Money.Zero(Amount.Currency);

    /// <summary>From this day on, the unpaid demand stops the guarantor's own loans; null without one.</summary>
    public DateOnly? PayBy { get; init; }

    /// <summary>What the guarantor can pay today: `due`, or voluntarily all that the loan is due.</summary>
    public Money Payable { get; init; } = Money.Zero(Amount.Currency);

    public bool IsUnpaidOn(DateOnly day) => PayBy <= day;
}
