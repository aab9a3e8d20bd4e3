namespace Growr.Actors.Common;

/// <summary>What a user of a <see cref="Database"/> needs of its connections.</summary>
public sealed record DatabaseOptions
{
    public static readonly DatabaseOptions Unpooled = new() { Pooling = Pooling.None };

    public Pooling Pooling { get; init; }

    /// <summary>How many idle connections its own pool keeps. Each one to a file has a cache of pages.</summary>
    public int IdleMax { get; init; } = int.MaxValue;

    /// <summary>Whether a commit waits for the disk. If it does not, a crash can lose the newest commits.</summary>
    public bool IsDurable { get; init; } = true;

    /// <summary>Whether SQLite overwrites what it deletes. PostgreSQL has no such setting.</summary>
    public bool DeletesSecurely { get; init; }

    /// <summary>Whether a damaged file is replaced by an empty one, because its content can be made again.</summary>
    public bool ReplacesDamagedFile { get; init; }

    /// <summary>How long a statement waits for a server or a locked file: 0 for ever, null as configured.</summary>
    public int? TimeoutSeconds { get; init; }

    /// <summary>
    /// The name under which this process has claimed a PostgreSQL. Events and accounts are stored only while the claim
    /// holds. It is null for files and for members of a cluster.
    /// </summary>
    public string? Holder { get; init; }

    /// <summary>Further parts of the connection string.</summary>
    public string Parameters { get; init; } = "";

    /// <summary>Further statements for each new connection.</summary>
    public string Setup { get; init; } = "";
}

/// <summary>What becomes of a connection after its use.</summary>
public enum Pooling
{
    /// <summary>It returns to the driver's pool, which the whole process shares.</summary>
    Driver,

    /// <summary>It is closed, which frees its locks and its file.</summary>
    None,

    /// <summary>
    /// It stays open with its settings and prepared statements. Work that fails on a kept connection to a server runs
    /// again on a new one, so running it twice must do no harm.
    /// </summary>
    Own,
}
