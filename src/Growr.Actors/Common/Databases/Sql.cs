namespace Growr.Actors.Common;

/// <summary>SQL that SQLite and PostgreSQL both take.</summary>
/// <param name="Text">A constant, because it stays prepared. Parameters are <c>@p1</c>, <c>@p2</c> and so on.</param>
/// <param name="Values">As they are stored: instants are milliseconds.</param>
public sealed record Sql(string Text, params object[] Values)
{
    public static object OrNull(string? text) => text ?? (object)DBNull.Value;
}
