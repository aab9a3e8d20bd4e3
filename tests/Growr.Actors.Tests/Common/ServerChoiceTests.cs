using Growr.Actors.Common;

namespace Growr.Actors.Tests.Common;

/// <summary>
/// A server is written as its installation and timeline, such as <c>x2</c>. A standby has the timeline 0, and a
/// service that hides both is <c>?</c>. After it, <c>-</c> lacks receipts, <c>!</c> has no table for them, <c>r</c> is
/// read-only, and <c>=</c> is the first host's server under another address.
/// </summary>
public sealed class ServerChoiceTests
{
    [Theory]
    [InlineData("x1 x0", null, "Primary Standby")]
    [InlineData("x1 x2", null, "FormerPrimary Primary")]
    [InlineData("x1 x2", "x1", "FormerPrimary Primary")]
    [InlineData("x1 down", "x2", "FormerPrimary Unanswered")]
    [InlineData("x2 x2", "x1", "Rival Rival")]
    [InlineData("x2 x2=", "x1", "Primary Primary")]
    [InlineData("x2- x2", "x1", "FormerPrimary Primary")]
    [InlineData("x1 x2-", "x1", "FormerPrimary WentBack")]
    [InlineData("x1r x0", "x1", "ReadOnly Standby")]
    [InlineData("x1 y9", null, "Rival Rival")]
    [InlineData("x1 y9", "x1", "Primary OtherInstallation")]
    [InlineData("x1 y0", "x1", "Primary OtherInstallation")]
    [InlineData("down y1", "x7", "Unanswered Primary")]
    [InlineData("down y1!", "x7", "Unanswered OtherInstallation")]
    [InlineData("down y1-", "x7", "Unanswered OtherInstallation")]
    [InlineData("y1!", "x7", "Primary")]
    [InlineData("?- ?", "?", "FormerPrimary Primary")]
    [InlineData("?-", "?", "WentBack")]
    public void Hosts_are_judged_by_their_histories_and_receipts(string hosts, string? known, string states) =>
        Assert.Equal(states, string.Join(' ', Judge(hosts, known).Hosts.Select(host => host.State)));

    [Theory]
    [InlineData("x1 x0", false)]
    [InlineData("x1 x1", false)]
    [InlineData("down x0", false)]
    [InlineData("down x1", false)]
    [InlineData("gone x0", true)]
    [InlineData("down x2", true)]
    [InlineData("x1 x2", true)]
    [InlineData("x1r x0", true)]
    [InlineData("x0 x0", true)]
    public void A_server_is_left_only_for_a_reason(string hosts, bool isLeft)
    {
        var used = Sight("x1", 0);
        Assert.Equal(isLeft, Judge(hosts, "x1", used.Facts!.Run).Ends(used.Host, used.Facts));
    }

    [Theory]
    [InlineData("x1 x2", 2)]
    [InlineData("x1 y9", 1)]
    public void Another_installation_is_no_second_primary(string hosts, int primaries) =>
        Assert.Equal(primaries, Judge(hosts, "x1").Primaries);

    [Fact]
    public void A_server_that_was_restarted_is_checked_like_another_one()
    {
        var used = Sight("x1", 0);
        Assert.True(Judge("x1", "x1").Ends(used.Host, used.Facts! with { Run = "before the restart" }));
    }

    [Theory]
    [InlineData("Host=a, b:6432;Target Session Attributes=primary", "a:5432 b:6432")]
    [InlineData("Host=[::1]:1,[::2],::3;Port=7", "[::1]:1 [::2]:7 [::3]:7")]
    [InlineData("Host=a,b;Target Session Attributes=prefer-standby", "a,b")]
    public void A_connection_string_is_divided_into_its_hosts(string text, string names) =>
        Assert.Equal(names, string.Join(' ', DatabaseHost.In($"{text};Password=secret")));

    private static ServerReport Judge(string hosts, string? known, string? runInUse = null) => ServerChoice.Judge(
        [.. hosts.Split(' ').Select(Sight)], known is null ? null : HistoryOf(known), runInUse, takesStandby: false);

    private static HostSight Sight(string server, int place) => new(new DatabaseHost($"host{place}", ""))
    {
        IsGone = server == "gone",
        Facts = server is "down" or "gone" ? null : new ServerFacts
        {
            Run = $"run{(server.EndsWith('=') ? 0 : place)}",
            History = HistoryOf(server),
            IsStandby = server.EndsWith('0'),
            IsWritable = server[^1] is not ('0' or 'r'),
            LacksReceipts = server.EndsWith('-'),
            HasReceiptTable = !server.EndsWith('!'),
        },
    };

    private static ServerHistory HistoryOf(string server) =>
        server[0] == '?' ? ServerHistory.Hidden : new(server[..1], server[1] - '0');
}
