using Growr.Features.Core;

namespace Growr.Host.Tests.Features.Core;

public sealed class SpoolTests
{
    [Fact]
    public void More_than_its_memory_holds_comes_back_by_place_and_then_by_arrival()
    {
        string[] places = ["b", "a.1", "a", "a-1", "B", "a1"];
        var numbers = Enumerable.Range(0, 1_300).ToList();
        using var spool = new Spool();
        foreach (var number in numbers)
            spool.Add(places[number % places.Length], [.. BitConverter.GetBytes(number), .. new byte[4_000]]);
        Assert.Equal(
            numbers.OrderBy(number => places[number % places.Length], StringComparer.Ordinal),
            spool.Read().Select(value => BitConverter.ToInt32(value)));
    }

    [Fact]
    public void A_text_is_new_once_in_each_spool()
    {
        using Spool one = new(), other = new();
        Assert.Equal([true, true, false, true], [one.IsNew("a"), one.IsNew("A"), one.IsNew("a"), other.IsNew("a")]);
    }
}
