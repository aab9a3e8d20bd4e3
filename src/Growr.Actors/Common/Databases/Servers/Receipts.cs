using System.Data.Common;
using System.Diagnostics;

namespace Growr.Actors.Common;

/// <summary>
/// Lets a process prove that a server has everything that it stored, in whichever table. Each transaction also raises
/// a number in the database, and the process remembers the numbers of those that were confirmed. A server with a lower
/// one has lost a change. Transactions that run side by side use different rows, called lanes, so that none waits for
/// another.
/// </summary>
/// <remarks>
/// A timeline does not show whether a promoted standby was behind. Log positions and transaction IDs do not either,
/// because the new primary gives them out again. A heartbeat would miss the last second, or report a loss of nothing.
/// </remarks>
public sealed class Receipts
{
    public const string Table = "growr_receipt";

    private readonly List<Lane> _lanes = [];
    private readonly Stack<Lane> _free = [];

    /// <summary>Makes the table where there is none, and removes the lanes of processes that ended long ago.</summary>
    public static void MakeTable(DbConnection connection) => connection.Run($"""
        CREATE TABLE IF NOT EXISTS {Table} (lane text PRIMARY KEY, number bigint NOT NULL, used timestamptz NOT NULL);
        DELETE FROM {Table} WHERE used < now() - interval '{DaysKept + 30} days'
        """);

    /// <summary>The statement that raises a lane, with SQL for its name and its number.</summary>
    public static string Raising(string lane, string number) =>
        $"INSERT INTO {Table} VALUES ({lane}, {number}, now()) "
        + "ON CONFLICT (lane) DO UPDATE SET number = excluded.number, used = excluded.used";

    /// <summary>Whether a database that has the table also has these numbers, or higher ones.</summary>
    public static bool AreIn(DbConnection connection, IReadOnlyDictionary<string, long> confirmed)
    {
        var stored = connection.Rows(
            $"SELECT lane, number FROM {Table} WHERE lane = ANY (string_to_array(@p1, ' '))",
            row => (row.GetString(0), row.GetInt64(1)), string.Join(' ', confirmed.Keys)).ToDictionary();
        return confirmed.All(lane => stored.GetValueOrDefault(lane.Key) >= lane.Value);
    }

    /// <summary>The newest confirmed number of each lane.</summary>
    public Dictionary<string, long> Confirmed()
    {
        lock (_lanes)
            return _lanes.Where(lane => lane.Confirmed > 0 && Stopwatch.GetElapsedTime(lane.UsedAt).Days < DaysKept)
                .ToDictionary(lane => lane.Name, lane => lane.Confirmed);
    }

    internal Lane Take()
    {
        lock (_lanes)
        {
            if (!_free.TryPop(out var lane)) _lanes.Add(lane = new Lane());
            lane.Given++;
            return lane;
        }
    }

    internal void Confirm(Lane lane)
    {
        lock (_lanes)
        {
            lane.Confirmed = lane.Given;
            lane.UsedAt = Stopwatch.GetTimestamp();
        }
    }

    /// <param name="lane">One that was taken.</param>
    /// <param name="mayBeLocked">Whether the server may still run its transaction. Then it is not used again.</param>
    internal void GiveBack(Lane lane, bool mayBeLocked)
    {
        lock (_lanes)
            if (!mayBeLocked) _free.Push(lane);
            else if (lane.Confirmed == 0) _lanes.Remove(lane);
    }

    private const int DaysKept = 365;

    internal sealed class Lane
    {
        public string Name { get; } = Ids.NewRandom();

        public long Given { get; set; }

        public long Confirmed { get; set; }

        public long UsedAt { get; set; }
    }
}
