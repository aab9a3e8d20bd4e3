using Growr.Node.Databases;
using Growr.Node.Telemetry;

namespace Growr.Host.Tests.Node.Databases;

public sealed class DatabaseWarningTests
{
    [Fact]
    public void The_warnings_of_a_failover_do_not_crowd_out_the_one_about_a_second_primary()
    {
        using var lines = new StringWriter();
        var log = new NodeLog(lines);
        for (var count = 0; count < 20; count++)
            DatabaseWatch.Warn(log, "db-1 does not answer.", primaries: 1);

        DatabaseWatch.Warn(log, "db-1 is a former primary.", primaries: 2);

        Assert.Contains("growr: db-1 is a former primary.", $"{lines}", StringComparison.Ordinal);
    }
}
