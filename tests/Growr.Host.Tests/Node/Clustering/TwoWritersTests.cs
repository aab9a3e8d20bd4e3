using Growr.Host.Tests.Support;
using Growr.Hypercore.Log;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>Two members that both believe now and then that they write a book, in many orders.</summary>
public sealed class TwoWritersTests(PostgresServer server)
{
    private const int Steps = 150;

    [Theory, Requires(Need.PostgreSql)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Whatever_the_order_a_book_never_forks_and_has_all_that_was_answered(int seed)
    {
        var random = new Random(seed);
        var database = await server.NewDatabaseAsync();
        using var folder = new TestFolder();
        using var one = new BookMember("busia", database, folder.Path);
        using var other = new BookMember("kisumu", database, folder.Path);
        BookMember[] members = [one, other];
        var cores = members.Select(member => member.Open(BookMember.Book)).ToArray();
        var plans = new (CoreCommit Commit, string[] Blocks)?[2];
        var (answered, heads) = (new List<string>(), new List<LogHead>());
        for (var step = 0; step < Steps; step++)
        {
            var i = random.Next(2);
            switch (random.Next(8))
            {
                case 0:
                    members[i].TakeHome(BookMember.Book);
                    break;
                case 1:
                    members[i].Disk.RefusesNext = true;
                    break;
                case 2:
                    Survive(() => members[i].Open(BookMember.Book));
                    break;
                case 3 or 4:
                    string[] blocks = [.. Enumerable.Range(0, random.Next(1, 4)).Select(block => $"{step}.{block}")];
                    plans[i] = (members[i].Plan(cores[i], blocks), blocks);
                    break;
                default:
                    if (plans[i] is not { } plan)
                        break;
                    plans[i] = null;
                    Survive(() =>
                    {
                        if (cores[i].Commit(plan.Commit) != CommitOutcome.Committed)
                            return;
                        answered.AddRange(plan.Blocks);
                        heads.Add(cores[i].Head);
                    });
                    break;
            }
        }
        foreach (var member in members)
            member.Disk.RefusesNext = false;
        var written = one.Open(BookMember.Book);
        Assert.True(written.Head.IsSameAs(other.Open(BookMember.Book).Head));
        Assert.Empty(CoreInspection.Run(written).Findings);
        Assert.NotEmpty(answered);
        Assert.Equal(answered, written.Texts().Where(answered.ToHashSet().Contains));
        foreach (var head in heads)
        {
            Assert.True(MerkleTree.TryReadRoots(written, head.LengthBlocks, out var roots));
            Assert.Equal(head.TreeHash, MerkleTree.TreeHash(roots));
        }
    }

    // The disk refused, or another member is the home: whoever asked was not answered.
    private static void Survive(Action act)
    {
        try
        {
            act();
        }
        catch (IOException) { }
    }
}
