using Growr.Features.Registers;
using Growr.Node.Lists;

namespace Growr.Host.Tests.Features.Registers;

public sealed class MatchesTests
{
    private readonly List<Row> _candidates = [.. Enumerable.Range(0, 100).Select(number => new Row(number))];
    private readonly List<Row> _tested = [];

    [Fact]
    public void Nothing_is_tested_before_it_is_needed_and_nothing_twice()
    {
        var matches = EvenOnes();
        var all = matches.Rows();
        Assert.Empty(_tested);

        Assert.Equal([4, 2], matches.Among([new(4), new(3), new(2)]).Select(one => one.Row.Number));
        Assert.Equal(3, _tested.Count);

        Assert.Equal(50, all.Count());
        Assert.Equal(_candidates, _tested.OrderBy(row => row.Number));
    }

    [Fact]
    public void One_match_shows_that_there_are_some()
    {
        Assert.False(EvenOnes().IsEmpty);
        Assert.InRange(_tested.Count, 1, 20);
        Assert.True(new Matches<Row>(new(), _ => _candidates, _ => []).IsEmpty);
    }

    private Matches<Row> EvenOnes() => new(new(), part => [.. _candidates.Take(part.Limit)], some =>
    {
        _tested.AddRange(some);
        return some.Where(row => row.Number % 2 == 0).Select(row => (row, (PersonEntry?)null));
    });

    private sealed record Row(int Number) : IListRow
    {
        public string Id => $"{Number}";

        public IEnumerable<Share> Shares() => [];
    }
}
