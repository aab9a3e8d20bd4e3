using Growr.Features.Backups;

namespace Growr.Host.Tests.Backup.Leaving;

public sealed class LaterWriterTests
{
    private const string Ours = "aaaaaaaa", Theirs = "bbbbbbbb";

    private static readonly DateTimeOffset LastCopyAt = new(2026, 1, 12, 9, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(Theirs, 1, 60, true)]
    [InlineData(Theirs, -60, 60, false)]
    [InlineData(Theirs, -60, 0, false)]
    [InlineData(Ours, 1, 60, false)]
    public void Only_a_stranger_who_began_after_our_newest_copy_is_a_later_host(
        string writer, int firstMinute, int lastMinute, bool isLater)
    {
        string[] files = ["notes.txt", CopyAt(1, firstMinute).Archive, CopyAt(2, lastMinute).Keys];

        Assert.Equal(isLater ? writer : null, LaterWriters.FirstIn(files, LastCopyAt, [Ours]));

        BackupName CopyAt(int number, int minute) =>
            new(writer, number, LastCopyAt.AddMinutes(minute), "0123abcd", IsDamaged: false);
    }
}
