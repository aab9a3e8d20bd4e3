namespace Growr.Features.Core;

/// <summary>Hashes the audit log of a copy again. An entry that was changed keeps its hashes, and stays broken.
/// </summary>
internal static class CarriedAudit
{
    private const int RowsPerRead = 2_000;

    public static void Rehash(Carrying carrying)
    {
        var previous = (Seq: 0L, Before: "", After: "");
        while (RowsAfter(carrying, previous.Seq) is [_, ..] rows)
            foreach (var row in rows)
            {
                var isIntact = row.Seq == previous.Seq + 1 && row.PrevHash == previous.Before
                    && row.Hash == AuditLog.HashOf(carrying.Before, row, row.PrevHash);
                var hash = isIntact ? AuditLog.HashOf(carrying.After, row, previous.After) : row.Hash;
                if (isIntact)
                    carrying.Data.Tables.Run(
                        """UPDATE audit SET "PrevHash" = @p1, "Hash" = @p2 WHERE "TenantId" = @p3 AND "Seq" = @p4""",
                        previous.After, hash, row.TenantId, row.Seq);
                previous = (row.Seq, row.Hash, hash);
            }
    }

    private static List<AuditRow> RowsAfter(Carrying carrying, long seq)
    {
        var tenant = carrying.Tenant.Value;
        return [.. carrying.Rows<AuditRow>(rows => rows
            .Where(row => row.TenantId == tenant && row.Seq > seq).OrderBy(row => row.Seq).Take(RowsPerRead))];
    }
}
