using Growr.Actors.Common;

namespace Growr.Node.Lists;

/// <summary>A row of a <see cref="ListTable{T}"/>.</summary>
public interface IListRow
{
    /// <summary>Unique in its organization. It orders rows that have the same place in a list.</summary>
    string Id { get; }

    /// <summary>What the row adds to the sums of its table.</summary>
    IEnumerable<Share> Shares();
}

/// <summary>The borrower of a row, as <see cref="OwnerKey"/> hides it.</summary>
/// <param name="Sealed">The account.</param>
/// <param name="Agent">The alias of who visits the borrower.</param>
public sealed record RowOwner(string? Sealed, ActorId? Agent)
{
    /// <summary>For rows whose borrower is erased, or has not been looked up yet.</summary>
    public static readonly RowOwner Nobody = new(null, null);
}

/// <summary>A row that belongs to a borrower.</summary>
public abstract record OwnedRow(ProjectKey ProjectKey) : IListRow
{
    /// <summary>The key of its row in the book.</summary>
    public abstract string Id { get; }

    public RowOwner Owner { get; init; } = RowOwner.Nobody;

    public abstract IEnumerable<Share> Shares();
}

/// <summary>A row that names its borrower by a DID. The journal does not know whose that is.</summary>
/// <param name="ProjectKey">Of the row.</param>
/// <param name="UserDid">The borrower's name in the project.</param>
public abstract record LinkedRow(ProjectKey ProjectKey, string UserDid) : OwnedRow(ProjectKey)
{
    /// <summary>False while the owner must be looked up: the row is new, or was forgotten.</summary>
    public bool IsLinked { get; init; }
}
