using System.Data.Common;
using Growr.Node.Hosting;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// Numbers the events of a copy one by one after those of its new host. Adding a constant would keep the gaps that
/// former neighbours have left, and would let a stranger's file use up the host's offsets.
/// </summary>
internal static class NewOffsets
{
    /// <summary>Passes the events on. After the last one, each <see cref="OffsetColumn"/> names the same events.
    /// </summary>
    public static IEnumerable<RowBatch> Renumber(
        NodeFeatures features, IEnumerable<RowBatch> events, DbConnection tables, long last,
        Queue<long>? reserved = null)
    {
        var cells = new Queue<(OffsetColumn Column, long Row, long Offset)>(features.All<OffsetColumn>()
            .SelectMany(column => tables.Rows(
                $"""SELECT rowid, "{column.Column}" FROM {column.Table} WHERE {column.Where}""",
                row => (column, Row: row.GetInt64(0), Offset: row.GetInt64(1))))
            .Where(cell => cell.Offset > 0).OrderBy(cell => cell.Offset));
        foreach (var batch in events)
        {
            var place = Array.IndexOf(batch.Columns, "ordering");
            foreach (var row in batch.Rows)
            {
                RewriteUpTo((long)row[place]! - 1);
                last = reserved?.Dequeue() ?? last + 1;
                row[place] = last;
            }
            yield return batch;
        }
        RewriteUpTo(long.MaxValue);

        void RewriteUpTo(long oldOffset)
        {
            while (cells.TryPeek(out var next) && next.Offset <= oldOffset)
            {
                var (column, row, _) = cells.Dequeue();
                tables.Run($"""UPDATE {column.Table} SET "{column.Column}" = @p1 WHERE rowid = @p2""", last, row);
            }
        }
    }
}
