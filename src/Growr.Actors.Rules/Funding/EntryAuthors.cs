using System.Collections.Immutable;
using Growr.Actors.Common;
using static Growr.Actors.Funding.FundingEvents;

namespace Growr.Actors.Funding;

/// <summary>Who has entered or proposed each movement of capital.</summary>
public sealed record EntryAuthors(ImmutableDictionary<FundingKey, ActorId> ByKey)
{
    public static readonly EntryAuthors None = new(ImmutableDictionary<FundingKey, ActorId>.Empty);

    public EntryAuthors After(IFundingEvent happened) =>
        RowOf(happened) is { Key: var key } && !ByKey.ContainsKey(key) ? new(ByKey.Add(key, happened.Meta.By)) : this;

    /// <summary>Null unless an entry can begin with this event.</summary>
    private static FundingRow? RowOf(IFundingEvent happened) => happened switch
    {
        FundingAnnounced announced => announced.Row,
        FundingReceived received => received.Row,
        FundingUnmatched unmatched => unmatched.Row,
        FundingRepaid repaid => repaid.Row,
        FundingReverted reverted => reverted.Row,
        RefundProposed proposed => proposed.Row,
        HeldRefundEvents.RefundHeld held => held.Row,
        ProposedEntryEvents.EntryProposed proposed => proposed.Row,
        _ => null,
    };
}

/// <summary>Answered with <see cref="EntryAuthor"/> or <see cref="Replies.Absent"/>.</summary>
public sealed record GetEntryAuthor(EntityId EntityId, FundingKey FundingKey) : IEntityQuery;

public sealed record EntryAuthor(ActorId By) : IWire;
