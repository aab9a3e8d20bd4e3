using Growr.Actors.Common;

namespace Growr.Actors.Rails;

/// <summary>What money is for: a loan, or else capital through a source.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="LoanKey">Key of the loan; null for capital.</param>
/// <param name="SourceId">ID of the source; null for a repayment.</param>
/// <param name="IntentId">ID of the intent; null if there is none.</param>
/// <param name="IsGift">True for a donation, such as a zap.</param>
public sealed record PlacePurpose(
    ProjectKey ProjectKey, LoanKey? LoanKey, string? SourceId, IntentId? IntentId, bool IsGift)
{
    public static PlacePurpose OfLoan(ProjectKey project, LoanKey loan) => new(project, loan, null, null, false);

    public static PlacePurpose OfSource(ProjectKey project, string source) => new(project, null, source, null, false);

    public static PlacePurpose OfZap(ProjectKey project, string source) => new(project, null, source, null, true);

    public static PlacePurpose OfIntent(ProjectKey project, string source, IntentId intent) =>
        new(project, null, source, intent, false);
}

/// <summary>An address or invoice that a payer was given. Money to it counts also after its quote has ended.</summary>
/// <param name="Code">Of its <see cref="Expected"/>.</param>
/// <param name="Provider">Name of the rail.</param>
/// <param name="Purpose">What money to it is for.</param>
/// <param name="Place">The address, or the hash of the invoice.</param>
/// <param name="Token">What is to be sent.</param>
/// <param name="At">When it was given.</param>
/// <param name="Until">The end of its quote and invoice.</param>
public sealed record GivenPlace(
    string Code, string Provider, PlacePurpose Purpose, string Place, string Token, DateTimeOffset At,
    DateTimeOffset Until) : IWire
{
    /// <summary>The number of the wallet that has made it; 0 for an address that was named.</summary>
    public int Wallet { get; init; }

    /// <summary>Of an address of a wallet.</summary>
    public int Number { get; init; }

    /// <summary>The end of the invoice.</summary>
    public DateTimeOffset? ExpiresAt { get; init; }

    public string? Invoice { get; init; }

    /// <summary>What the payer was asked for; null for any amount.</summary>
    public string? Units { get; init; }

    /// <summary>What these units count as; null where nothing was promised.</summary>
    public ArrivalValue? Quote { get; init; }
}

/// <summary>To an <see cref="Expected"/>, which keeps the first place that it is given.</summary>
public sealed record GivePlace(EntityId EntityId, CommandId CommandId, ActorId By, GivenPlace Place) : IExpectedCommand;

public sealed record PlaceGiven(EventMeta Meta, GivenPlace Place) : IExpectedEvent;

/// <summary>Answered with <see cref="GivenPlace"/> or <see cref="Replies.Absent"/>.</summary>
public sealed record GetPlace(EntityId EntityId) : IEntityQuery;

/// <summary>Entity: <c>tenant/addresses/hash</c>. DUPLICATE unless the number is above all that were taken.</summary>
public sealed record TakeAddress(EntityId EntityId, CommandId CommandId, ActorId By, int Number) : IEntityCommand;

public sealed record AddressTaken(EventMeta Meta, int Number) : IDomainEvent;

/// <summary>Answered with <see cref="NextAddress"/>.</summary>
public sealed record GetNextAddress(EntityId EntityId) : IEntityQuery;

public sealed record NextAddress(int Number) : IWire;
