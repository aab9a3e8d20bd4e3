using System.Data.Common;

namespace Growr.Node.Hosting;

/// <summary>A table of a feature in the database of the accounts.</summary>
internal sealed record FeatureTable(string Name, TableOwner Owner);

/// <summary>
/// Says which organization a row belongs to. When it is deleted, the node removes its rows and refuses new ones.
/// </summary>
internal sealed record TableOwner
{
    /// <summary>The organization in the column <c>TenantId</c>.</summary>
    public static TableOwner Organization { get; } = new() { Column = "TenantId" };

    /// <summary>For rows that say nothing of an organization or a person, and expire by themselves.</summary>
    public static TableOwner Nobody { get; } = new();

    /// <summary>The column with the ID of the organization; null where there is none.</summary>
    public string? Column { get; init; }

    /// <summary>SQL that finds the rows of the organization <c>@p1</c> through other tables.</summary>
    public string? Where { get; init; }

    /// <summary>SQL that is run in place of refusing a new row of a deleted organization.</summary>
    public string? InsteadOfRefusal { get; init; }

    public string? Condition => Where ?? (Column is null ? null : $"\"{Column}\" = @p1");
}

/// <summary>What a feature changes in its tables when they are restored from a backup.</summary>
/// <param name="Table">For a copy, nothing is done unless this table travels.</param>
/// <param name="Prepare">Gets the migrated tables, SQLite or PostgreSQL, and the last offset of the journal.</param>
internal sealed record RestoreStep(string Table, Action<DbConnection, long> Prepare);
