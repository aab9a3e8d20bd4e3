using Growr.Actors.Common;

namespace Growr.Node.Lists;

/// <summary>A row of a <see cref="ListTable{T}"/>.</summary>
public interface IListRow
{
    /// <summary>Unique in its organization. It orders rows that have the same place in a list.</summary>
    string Id { get; }

    /// <summary>Whose row it is.</summary>
    ActorId? Person { get; }

    /// <summary>What the row adds to the sums of its table.</summary>
    IEnumerable<Share> Shares();
}

/// <summary>The borrower of a row, as far as lists filter and sort by it.</summary>
/// <param name="Id">Of the account.</param>
/// <param name="Agent">Who visits the borrower.</param>
/// <param name="Rank">Sorts as the borrower's name does.</param>
public sealed record RowOwner(ActorId? Id, ActorId? Agent, long Rank)
{
    /// <summary>For rows whose borrower is erased, or has not been looked up yet.</summary>
    public static readonly RowOwner Nobody = new(null, null, 1L << 61);
}

/// <summary>A row that belongs to a borrower.</summary>
public abstract record OwnedRow : IListRow
{
    /// <summary>The key of its row in the book.</summary>
    public abstract string Id { get; }

    public RowOwner Owner { get; init; } = RowOwner.Nobody;

    public ActorId? Person => Owner.Id;

    public abstract IEnumerable<Share> Shares();
}

/// <summary>A row that names its borrower by a DID. The journal does not know whose that is.</summary>
/// <param name="UserDid">The borrower's name in the project.</param>
public abstract record LinkedRow(string UserDid) : OwnedRow
{
    /// <summary>False while the owner must be looked up: the row is new, or the person has changed.</summary>
    public bool IsLinked { get; init; }
}
