using System.Data;

namespace Growr.Features.Core.Store;

/// <summary>SQL that SQLite and PostgreSQL both take.</summary>
/// <param name="Text">A constant, because it stays prepared. Parameters are <c>@p1</c>, <c>@p2</c> and so on.</param>
/// <param name="Values">As they are stored: instants are milliseconds. Nothing that a data key has encrypted may be
/// written, since <see cref="SealingFence"/> would not see it.</param>
internal sealed record Sql(string Text, params object[] Values)
{
    public static object OrNull(string? text) => text ?? (object)DBNull.Value;
}

/// <summary>Runs prepared statements without EF Core, for what nearly every command reads and writes.</summary>
internal interface IPlainTables : IDisposable
{
    Task<List<T>> ReadAsync<T>(Sql query, Func<IDataRecord, T> read);

    /// <summary>Stores all or nothing, in one commit.</summary>
    Task WriteAsync(IEnumerable<Sql> statements);
}

/// <summary>Reads columns as <see cref="AccountsDb"/> stores them.</summary>
internal static class PlainColumns
{
    public static string? TextOrNull(this IDataRecord row, int at) => row.IsDBNull(at) ? null : row.GetString(at);

    public static byte[]? BytesOrNull(this IDataRecord row, int at) => row.GetValue(at) as byte[];

    public static DateTimeOffset? InstantOrNull(this IDataRecord row, int at) =>
        row.IsDBNull(at) ? null : DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(at));

    public static TEnum Named<TEnum>(this IDataRecord row, int at) where TEnum : struct, Enum =>
        Enum.Parse<TEnum>(row.GetString(at).Replace("_", "", StringComparison.Ordinal), ignoreCase: true);
}
