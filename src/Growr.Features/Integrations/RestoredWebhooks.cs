using System.Data.Common;

namespace Growr.Features.Integrations;

/// <summary>
/// Stops the webhooks of restored tables. A copy that somebody only looks at must not speak for the real node, and the
/// receivers of a real one have heard of changes that are lost.
/// </summary>
internal static class RestoredWebhooks
{
    /// <param name="tables">SQLite or PostgreSQL.</param>
    /// <param name="events">The journal's last offset. SQLite's accounts are copied a moment later.</param>
    public static void Stop(DbConnection tables, long events)
    {
        using var command = tables.CreateCommand();
        command.CommandText = """
            UPDATE webhooks SET "IsStopped" = true;
            UPDATE webhooks SET "Offset" = @events WHERE "Offset" > @events;
            DELETE FROM webhook_messages WHERE "Offset" > @events;
            """;
        var last = command.CreateParameter();
        (last.ParameterName, last.Value) = ("events", events);
        command.Parameters.Add(last);
        command.ExecuteNonQuery();
    }
}
