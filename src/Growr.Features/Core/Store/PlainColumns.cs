using System.Data;

namespace Growr.Features.Core.Store;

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
