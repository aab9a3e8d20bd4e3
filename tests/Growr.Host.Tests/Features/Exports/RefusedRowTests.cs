using System.Text.Json.Nodes;
using Growr.Features.Accounting;

namespace Growr.Host.Tests.Features.Exports;

public sealed class RefusedRowTests
{
    [Fact]
    public void Capital_that_is_taken_back_without_a_reversal_was_refused()
    {
        List<JsonObject> rows =
        [
            new() { ["key"] = "counts", ["status"] = "CONFIRMED" },
            new() { ["key"] = "mistyped", ["status"] = "REVERTED" },
            new() { ["key"] = "reversal", ["status"] = "CONFIRMED", ["reverts"] = "mistyped" },
            new() { ["key"] = "refused", ["status"] = "REVERTED" },
        ];

        Assert.Equal([rows[3]], LedgerRows.Refused(rows));
    }
}
