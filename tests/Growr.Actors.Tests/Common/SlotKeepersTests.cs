using Akka.Actor;
using Growr.Actors.Common;

namespace Growr.Actors.Tests.Common;

public sealed class SlotKeepersTests
{
    private static readonly int[] Slots = [.. Enumerable.Range(0, EntityExtractor.ShardsMax)];

    [Theory]
    [InlineData(3)]
    [InlineData(5)]
    [InlineData(9)]
    public void Whichever_member_fails_each_slot_goes_to_one_of_the_two_that_kept_its_books(int count)
    {
        var members = Members(count);
        foreach (var slot in Slots)
        {
            var keepers = members.Where(member => SlotKeepers.IsAmongFirstTwo(slot, member, members)).ToHashSet();
            Assert.Equal(2, keepers.Count);
            foreach (var failed in members)
                Assert.Subset(keepers, SlotKeepers.NextHomes(slot, members.Except([failed]), keepsAll: _ => false));
        }
    }

    [Fact]
    public void A_member_with_all_books_can_take_any_slot()
    {
        var members = Members(5);

        Assert.All(Slots, slot => Assert.Contains(members[2], SlotKeepers.NextHomes(slot, members, members[2].Equals)));
    }

    [Theory]
    [InlineData(3, 0)]
    [InlineData(3, 1)]
    [InlineData(5, 2)]
    public void Slots_spread_from_one_member_and_then_stay(int count, int withAllBooks)
    {
        var members = Members(count);
        var slots = members.ToDictionary(member => member, _ => new List<int>());
        slots[members[0]].AddRange(Slots);
        bool KeepsAll(Address member) => members.IndexOf(member) < withAllBooks;

        for (var round = 0; round < Slots.Length; round++)
            foreach (var slot in SlotKeepers.ToMove(slots, KeepsAll, countMax: 4))
            {
                members.ForEach(member => slots[member].Remove(slot));
                slots[SlotKeepers.NextHomes(slot, members, KeepsAll).MinBy(next => slots[next].Count)!].Add(slot);
            }

        Assert.Empty(SlotKeepers.ToMove(slots, KeepsAll, countMax: 4));
        Assert.All(slots.Values, own => Assert.InRange(own.Count, 32 / count, 96 / count));
    }

    private static List<Address> Members(int count) =>
        [.. Enumerable.Range(1, count).Select(number => new Address("akka.tcp", "growr", $"10.0.0.{number}", 4053))];
}
