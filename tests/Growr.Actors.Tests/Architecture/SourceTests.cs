namespace Growr.Actors.Tests.Architecture;

/// <summary>What no compiler checks: file sizes and loose ends.</summary>
public sealed class SourceTests
{
    private const int LinesMax = 400;

    // Lower it when you shorten some.
    private const int LongLinesMax = 4487;

    // Kept in one place, and each row gives its reason.
    private const string TableOfLimits = "ProtocolLimits.cs";

    [Fact]
    public void No_source_file_is_a_hall() =>
        Assert.Empty(from path in Repository.Sources("src").Concat(Repository.Sources("tests"))
                     let lines = File.ReadLines(path).Count()
                     where lines > LinesMax && Path.GetFileName(path) != TableOfLimits
                     select $"{Path.GetRelativePath(Repository.Root, path)}: {lines} lines");

    [Fact]
    public void Lines_over_120_columns_do_not_become_more() => Assert.InRange(
        Repository.Sources("src").SelectMany(File.ReadLines).Count(line => line.Length > 120), 0, LongLinesMax);

    [Fact]
    public void These_tests_read_the_sources_of_all_projects() =>
        Assert.InRange(Repository.Sources("src").Count(), 1_400, 4_000);

    [Fact]
    public void Nobody_signs_a_book_but_its_feed_and_what_agrees_with_the_cluster()
    {
        string[] signing = ["PlanAppend(", "PlanTruncate(", "TreeSignature.Sign("];
        Assert.Equal(
            // The check of a backup signs its temporary copies with a key that it throws away.
            ["BookReplay.cs", "FeedActor.cs", "FencedCore.cs"],
            Repository
                .Sources("src")
                .Where(path => !path.Contains("Growr.Hypercore", StringComparison.Ordinal))
                .Where(path => signing.Any(call => File.ReadAllText(path).Contains(call, StringComparison.Ordinal)))
                .Select(path => Path.GetFileName(path))
                .Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void Only_the_journals_own_folder_has_SQL_for_its_table()
    {
        string[] statements = ["FROM journal", "JOIN journal", "INTO journal", "UPDATE journal"];
        var folders = from path in Repository.Sources("src")
                      let text = File.ReadAllText(path)
                      where statements.Any(statement => text.Contains(statement, StringComparison.Ordinal))
                      select Path.GetRelativePath(Repository.Root, Path.GetDirectoryName(path)!);
        Assert.Equal([Path.Combine("src", "Growr.Actors", "Common", "Journal")], folders.Distinct());
    }

    [Fact]
    public void Nothing_is_left_for_later_in_the_sources()
    {
        string[] marks = ["TO" + "DO", "FIX" + "ME", "NotImplemented" + "Exception", "#pragma warning " + "disable", "#reg" + "ion"];
        Assert.Empty(from path in Repository.Sources("src").Concat(Repository.Sources("tests"))
                     let text = File.ReadAllText(path)
                     from mark in marks
                     where text.Contains(mark, StringComparison.Ordinal)
                     select $"{Path.GetRelativePath(Repository.Root, path)}: {mark}");
    }
}
