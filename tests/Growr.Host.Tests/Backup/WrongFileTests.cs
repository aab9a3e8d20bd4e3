using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Backup;

public sealed class WrongFileTests
{
    [Theory]
    [InlineData("letter", "is not a backup"), InlineData("missing", "There is no file")]
    public async Task A_restore_refuses_a_wrong_file_before_it_asks_for_a_passphrase(string name, string says)
    {
        using var folder = new TestFolder();
        folder.Write("letter", "Dear all, the meeting is on Monday.");

        var result = await InProcess.RunAsync(
            "restore", Path.Combine(folder.Path, name), "--data", Path.Combine(folder.Path, "restored"));

        result.Fails(says);
    }
}
