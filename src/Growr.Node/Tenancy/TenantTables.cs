using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Node.Hosting;

namespace Growr.Node.Tenancy;

/// <summary>Where the rows of organizations are: in three files of SQLite, or in one PostgreSQL.</summary>
internal sealed class TenantTables
{
    public const string AccountsFile = "accounts.db";

    public TenantTables(Database journal, string folder, IEnumerable<FeatureTable> ofFeatures)
    {
        OfFeatures = [.. ofFeatures];
        Events = Accounts = Checkpoints = journal;
        if (!journal.IsFile) return;
        var options = DatabaseOptions.Unpooled with { DeletesSecurely = true };
        Events = journal.With(options);
        Accounts = new SqliteDatabase(Path.Combine(folder, AccountsFile), options);
        Checkpoints = new SqliteDatabase(Path.Combine(folder, CheckpointTables.FileName), options);
    }

    /// <summary>Has the journal.</summary>
    public Database Events { get; }

    /// <summary>Has people, sessions, letters and the audit log.</summary>
    public Database Accounts { get; }

    /// <summary>Has what can be made again from the others.</summary>
    public Database Checkpoints { get; }

    /// <summary>The tables of <see cref="Accounts"/>.</summary>
    public IReadOnlyList<FeatureTable> OfFeatures { get; }

    public IEnumerable<Database> All => new[] { Events, Accounts, Checkpoints }.Distinct();

    /// <summary>The organization in a persistence ID, written as the journal's index has it.</summary>
    public string OwnerOf(string column = "persistence_id") => Events.OwnerOf(column);
}
